import { expect, test } from 'vitest';
import { Random } from '#src/node/runtime/random.ts';
import { LINK_DELAYS_MS } from '#src/simulator/rounds/lab-round.ts';
import { ClassLabTeacher } from '../../support/merge/class-lab-teacher.ts';
import { keptByLibraries } from '../../support/merge/listed-things.ts';
import { courseClassLab } from '../../support/simulated/course-lab.ts';
import { indexesOf } from '../../support/simulated/clusters.ts';

const TURN_MS = 15_000;

/** One student in five never taps, or only after their turn. Half of the others tap at the same moment. */
function playTurn(teacher: ClassLabTeacher, random: Random): void {
  const taps = indexesOf(teacher.cluster)
    .filter(() => random.next() >= 0.2)
    .map((index) => ({ index, atMs: random.next() < 0.5 ? 5_000 : random.below(TURN_MS) }));
  let nowMs = 0;
  for (const { index, atMs } of taps.sort((a, b) => a.atMs - b.atMs)) {
    teacher.cluster.time.runFor(atMs - nowMs);
    nowMs = atMs;
    if (random.next() < 0.05) teacher.setPlug(index, false);
    teacher.add(index, `thing ${index}`);
    teacher.write(index, ...(teacher.offers(index).buttons ?? []).map(({ edit }) => edit));
  }
  teacher.cluster.time.runFor(TURN_MS - nowMs);
}

/** Whether a result, of a round with this many edits, shows what the lab is for. */
const POINTS: Record<string, (result: ReturnType<ClassLabTeacher['conclude']>, editCount: number) => boolean> = {
  'one-list-two-sides': ({ outcome, slides }, editCount) =>
    outcome !== null && keptByLibraries(slides).every((count) => count === editCount),
  'the-sides-disagree': ({ outcome }) => outcome === 'Libraries differ',
  'a-wrong-clock': ({ outcome }) => outcome === 'The blue list',
};

/** A class of 28 takes seconds, so only the first lesson's lab plays a hundred of those. */
const classCountOf = (name: string, size: number) => (size < 28 || name === 'one-list-two-sides' ? 100 : 20);

const CASES = Object.keys(POINTS).flatMap((name) =>
  [7, 28].flatMap((size) =>
    (['lan', 'distant'] as const).map((network) => ({ name, size, network, classCount: classCountOf(name, size) })),
  ),
);

test.for(CASES)(
  '$name makes its point in 95% of $classCount classes of $size, on the network $network',
  { timeout: 900_000 },
  async ({ name, size, network, classCount }, { annotate }) => {
    const lab = await courseClassLab(name);
    let pointCount = 0;
    for (let seed = 0; seed < classCount; seed++) {
      const [random, delays] = [new Random(`class ${seed}`), new Random(`delays ${seed}`)];
      const { min, jitter } = LINK_DELAYS_MS[network];
      const teacher = new ClassLabTeacher(size, seed, { delay: () => min + jitter * delays.next() }).open(lab);
      for (const step of lab.steps.keys()) {
        if (step > 0) teacher.next();
        playTurn(teacher, random);
      }
      if (POINTS[name]!(teacher.conclude(), teacher.made.size)) pointCount += 1;
    }
    await annotate(`${pointCount} of ${classCount}`);
    expect(pointCount).toBeGreaterThanOrEqual(0.95 * classCount);
  },
);
