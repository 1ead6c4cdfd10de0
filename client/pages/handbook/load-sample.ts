import type { SampleRound } from '#src/course/handbook/sample-round.ts';
import { COMPARED_CRDTS } from '#src/lesson/lab-kit/class-play.ts';
import type { Lab } from '#src/lesson/lab-kit/kinds.ts';
import { OUR_ENGINES_BY_NAME } from '#src/protocols/merge/engines.ts';
import { timeToTheSecond } from '../../platform/time-words.ts';
import { runInSlices } from '../../platform/time/slices.ts';
import { EngineCache } from '../../session/loading/engine-cache.ts';
import { playSample } from '../../session/loading/simulator.ts';

/** A class lab is played in the page, because the simulator's worker lacks the libraries that it compares. */
export async function loadSample(lab: Lab): Promise<SampleRound> {
  if (lab.kind === 'teams') return (await playSample(lab.name))!;
  const engines = new EngineCache(OUR_ENGINES_BY_NAME);
  await Promise.all(COMPARED_CRDTS.map((name) => engines.load(name)));
  // As in class, the slides go without a library that can't be loaded.
  const loaded = COMPARED_CRDTS.filter((name) => engines.get(name));
  const { sampleClassRound } = await import('#src/course/handbook/sample-round.ts');
  return runInSlices(sampleClassRound(lab, new Map(loaded.map((name) => [name, engines.get(name)!])), timeToTheSecond));
}
