import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { Classroom, fullMesh, idsOf, type Student } from '../support/tabs/classroom.ts';
import { none, type Soak, timed } from './soak.ts';

const SIZE = 8;

/** WebRTC itself takes 5 s to notice a killed tab, and 15 s to give up on it. */
const DEAD_WITHIN_MS = 1_500;

/** Kills one tab after another, and measures how long it takes until all others have declared it dead. */
export const kill: Soak = async ({ trials, tell }) => {
  const classroom = await Classroom.open();
  try {
    const students = await classroom.join(SIZE);
    const ids = await idsOf(students);
    const tookMs: Milliseconds[] = [];
    let wrongDeaths = 0;
    for (let trial = 0; trial < trials; trial++) {
      await fullMesh(students);
      for (const student of students)
        await student.until('a living class', (net) => net.peers().every(({ verdict }) => verdict === 'alive'));
      const place = trial % SIZE;
      const [victim, victimId, others] = [students[place]!, ids[place]!, students.toSpliced(place, 1)];
      const [session, strike] = [await victim.session(), await classroom.prepareKill(victim)];
      const killedAt = Date.now();
      await strike();
      const deaths = (await Promise.all(others.map((other) => deathsUpTo(other, victimId, killedAt)))).flat();
      tookMs.push(Math.max(...deaths.filter(({ peer }) => peer === victimId).map(({ at }) => at)) - killedAt);
      wrongDeaths += deaths.filter(({ peer }) => peer !== victimId).length;
      tell(`trial ${trial + 1}: dead for all ${others.length} others after ${Math.round(tookMs.at(-1)!)} ms`);
      students[place] = await classroom.reopen(victim, session);
    }
    const figure = 'killed, dead for all others';
    return [
      timed(figure, tookMs, 0.5, null),
      timed(figure, tookMs, 0.99, DEAD_WITHIN_MS),
      none('living nodes that were declared dead', wrongDeaths),
    ];
  } finally {
    await classroom.close();
  }
};

/** Waits until this student's node has declared the victim dead, and returns all its verdicts of death since then. */
async function deathsUpTo(student: Student, victim: NodeId, since: Milliseconds) {
  await student.until('a death', (net, id) => net.peers().find((peer) => peer.id === id)?.verdict === 'dead', victim);
  const trace = await student.call('trace', { limit: 100_000 });
  return trace.flatMap((event) =>
    event.type === 'note' && event.kind === 'verdict' && event.detail['verdict'] === 'dead' && event.at >= since
      ? [{ peer: event.detail['peer'], at: event.at }]
      : [],
  );
}
