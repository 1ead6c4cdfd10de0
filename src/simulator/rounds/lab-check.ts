import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import { meanOf } from '../../lesson/lab-kit/measure.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { describeHang } from './hang.ts';
import { absenceFor, playClass, type SamplingOptions } from './lab-statistics.ts';

/** Whether a teacher can rely on a lab: it plays many classes with people's habits, and says what went wrong. */

/** The class sizes in which every lab should work: a seminar, and a class that is large enough to play in teams. */
export const CLASS_SIZES = [7, 28] as const;

/** The share of classes whose round should show the right answer, with its cause. */
export const MIN_RIGHT_ANSWER_SHARE = 0.95;

/** Longer than a teacher waits for a student who doesn't choose. */
const MAX_STILLNESS_MS: Milliseconds = 30_000;

export interface ClassesResult {
  /** How many classes saw the right answer together with its cause. */
  readonly rightCount: number;
  /** Means over the classes: see `SimulatedClassResult`. */
  readonly choiceShare: number;
  readonly opinionShare: number;
  /** Of the rounds that ended, the shortest first. */
  readonly durationsMs: readonly Milliseconds[];
  /** One for each kind. Empty if the lab passes. */
  readonly problems: readonly Problem[];
}

export interface Problem {
  /** Whole sentences, perhaps in several lines. */
  readonly text: string;
  /** That of the first class in which it happened. */
  readonly seed: number;
  readonly tellEvents: () => string[];
}

/** The classes in which nobody was away play again with a student who sleeps. Those rounds mustn't break or hang either. */
export function playClasses(
  lab: TeamLab,
  settings: object,
  { nodes, firstSeed, seeds }: SamplingOptions,
): ClassesResult {
  const allSeeds = Array.from({ length: seeds }, (_, i) => firstSeed + i);
  const classes = allSeeds.map((seed) => ({ seed, ...playClass(lab, settings, nodes, seed) }));
  const withSleepers = allSeeds
    .filter((seed) => absenceFor(seed) === null)
    .map((seed) => ({ seed, ...playClass(lab, settings, nodes, seed, 'sleep') }));
  const ended = classes.flatMap((played) => ('hang' in played ? [] : played));
  const wrong = ended.filter(({ isRight, isExplained }) => !isRight || !isExplained);

  const problems = new Map<string, Problem>();
  const note = (kind: string, { seed, tellEvents }: Omit<Problem, 'text'>, text: string) =>
    problems.has(kind) || problems.set(kind, { seed, text, tellEvents });
  for (const played of [...classes, ...withSleepers]) {
    for (const { name, how } of played.breaches.filter(({ isOnPurpose }) => !isOnPurpose))
      note(name, played, `The property ‘${name}’ broke, and it isn’t marked ‘breaksOnPurpose’. ${how}`.trim());
    if ('hang' in played) note(`hang ${played.hang.step}`, played, describeHang(played.hang));
    else if (played.longestStillnessMs > MAX_STILLNESS_MS) {
      const seconds = Math.round(played.longestStillnessMs / 1_000);
      note(
        'stall',
        played,
        `The round stood still for ${seconds} seconds, in which no node reported or chose anything.`,
      );
    }
  }
  const rightCount = ended.length - wrong.length;
  for (const played of rightCount < MIN_RIGHT_ANSWER_SHARE * seeds ? wrong : []) {
    const { breaches, isRight, outcome, result } = played;
    // An unwanted breach has been told already.
    if (breaches.some(({ isOnPurpose }) => !isOnPurpose)) continue;
    const isUnbroken = ({ name, breaksOnPurpose }: { name: string; breaksOnPurpose?: unknown }) =>
      breaksOnPurpose === true && !breaches.some((breach) => breach.name === name);
    const unbroken = lab.properties(settings).find(isUnbroken);
    if (unbroken)
      note('held', played, `The property ‘${unbroken.name}’ held too often, although it’s marked ‘breaksOnPurpose’.`);
    else if (isRight) note('no cause', played, `Too many rounds had no cause to show. ${result}`);
    else
      note(
        `answer ${outcome}`,
        played,
        `Too many rounds showed ${outcome ? `the answer ‘${outcome}’` : 'none of the answers'}. ${result}`,
      );
  }
  return {
    rightCount,
    choiceShare: meanOf(ended.map(({ choiceShare }) => choiceShare)),
    opinionShare: meanOf(ended.map(({ opinionShare }) => opinionShare)),
    durationsMs: ended.map(({ durationMs }) => durationMs).sort((a, b) => a - b),
    problems: [...problems.values()],
  };
}
