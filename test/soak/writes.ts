import { Classroom, fullMesh, withoutFrames } from '../support/tabs/classroom.ts';
import { percentile } from '../support/percentile.ts';
import { put } from '../support/tabs/store-tabs.ts';
import { told, type Soak } from './soak.ts';

const TABS = 24;
const FOR_MS = 10_000;

/** All tabs of a class write at once, each its next value as soon as the last one is confirmed. */
export const writes: Soak = async ({ trials, tell }) => {
  const classroom = await Classroom.open();
  try {
    const { students } = classroom;
    while (students.length < TABS) {
      await classroom.join(1, undefined, withoutFrames);
      await fullMesh(students);
    }
    await put(students[0]!, 'begun', true);
    const rates: number[] = [];
    for (let trial = 0; trial < trials; trial++) {
      const written = await Promise.all(
        students.map((student, place) =>
          student.run(
            async (net, [key, forMs]) => {
              const end = performance.now() + forMs;
              let confirmed = 0;
              while (performance.now() < end) {
                const outcome = await net.kv.put(key, confirmed);
                if ('ok' in outcome && outcome.ok) confirmed += 1;
              }
              return confirmed;
            },
            [`tab ${place}`, FOR_MS] as [string, number],
          ),
        ),
      );
      const rate = written.reduce((sum, each) => sum + each, 0) / (FOR_MS / 1_000);
      rates.push(rate);
      tell(`trial ${trial + 1}: ${Math.round(rate)} writes a second, ${Math.min(...written)} by the slowest tab`);
    }
    return [told(`writes a second by ${TABS} tabs`, percentile(rates, 0.5))];
  } finally {
    await classroom.close();
  }
};
