import type { TimeFormat } from '../../lesson/lab-kit/class-play.ts';
import type { TeamLab, ClassLab } from '../../lesson/lab-kit/kinds.ts';
import { defaultSettings } from '../../lesson/lab-kit/question.ts';
import { hasGroups } from '../../lesson/lab-kit/players.ts';
import { showsItsCase, slidesOf, factsOf } from '../../lesson/lab-kit/telling.ts';
import { type Crdts, KeptReplays } from '../../lesson/observer/kept-replays.ts';
import { FACES } from '../../node/faces.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { Slide } from '../../room/slides/slide.ts';
import type { Cast } from '../../room/slides/words.ts';
import { playClassRound } from '../../simulator/rounds/class-lab-round.ts';
import { playRound } from '../../simulator/rounds/lab-round.ts';
import { imagineIn } from '../../simulator/what-if/imagine.ts';
import { questionOf, sampleSizeOf } from './sample-question.ts';

/** The simulated round whose slides a lab's page shows. It's the same one every time. */
export interface SampleRound {
  readonly slides: readonly Slide[];
  readonly cast: Cast;
}

/** Even in ‘Rumours’, three rounds of four make their point. */
const MAX_SEEDS = 10;

const THINGS = 'tent map rope tea torch boots cards stove soap apples guitar hat knife radio'.split(' ');

const castOf = (players: readonly NodeId[]): Cast => players.map((id, i) => ({ id, name: FACES[i]!, face: FACES[i] }));

/** The first round that makes the lab's point. A lecturer's own lab may never do that, and then it's the last. */
export function sampleTeamRound(lab: TeamLab): SampleRound {
  const settings = defaultSettings(lab);
  const conditions = { nodes: sampleSizeOf(lab), reportLossShare: 0, keepsTrace: true };
  for (let seed = 1; seed <= MAX_SEEDS; seed++) {
    const { groups, players, seenOf } = playRound(lab, settings, seed, conditions);
    if (!hasGroups(groups)) continue;
    const [seen, outcome] = [seenOf(groups), factsOf(lab, groups, settings).outcome];
    const makesPoint = questionOf(lab).right.includes(outcome) && showsItsCase(lab.slides, seen);
    if (makesPoint || seed === MAX_SEEDS) return { slides: slidesOf(lab, seen, imagineIn(lab)), cast: castOf(players) };
  }
  throw new Error(`None of ${MAX_SEEDS} simulated rounds of ‘${lab.title}’ had a result.`);
}

/** It pauses after each edit that it merges. */
export function* sampleClassRound(lab: ClassLab, crdts: Crdts, timeOf: TimeFormat): Generator<void, SampleRound> {
  const { round, seen, players } = playClassRound(lab, sampleSizeOf(lab), THINGS);
  const merged = yield* new KeptReplays().merge(crdts, lab.comparedEdits(round, seen.edits));
  const facts = yield* lab.analyse(round, seen, merged);
  return { slides: lab.tell(facts, timeOf), cast: castOf(players) };
}
