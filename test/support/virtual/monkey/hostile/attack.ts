import { TEAM_LABS } from '#src/course/contents.ts';
import { pickRandom } from '#src/lesson/lab-kit/choice.ts';
import { Random } from '#src/node/runtime/random.ts';
import { type MoveKind, MOVES } from './moves.ts';

/** What the hostile student does in one run. It's plain data, so it can be made shorter, printed and played again. */

/** The start is ‘Play’ or a split, and the end is a round's last step or a heal. */
export const MOMENTS = ['early', 'just before the start', 'just after the start', 'just before the end'] as const;
export type Moment = (typeof MOMENTS)[number];

interface HostileMove {
  readonly kind: MoveKind;
  readonly moment: Moment;
  /** Decides the move's protocol, its values and its pace. */
  readonly pick: number;
}

export interface Attack {
  readonly seed: string;
  /** With the hostile one. */
  readonly students: number;
  /** A lab's name, or one of `OTHER_ACTIVITIES`. */
  readonly activity: string;
  readonly moves: readonly HostileMove[];
}

const OTHER_ACTIVITIES = ['class lab', 'board', 'broadcasts'];

/** Enough for every lab, so that no simulated student has to join. */
const STUDENTS = 7;

/** With many more, one of them would nearly always get the student ignored before the others could do harm. */
const MOVES_PER_ATTACK = 4;

/** These have by far the most cases, so each is drawn three times as often as another kind. */
const RICH_KINDS: readonly MoveKind[] = [
  'sends the extremes of one type',
  'repeats one extreme',
  'falsifies its annotations',
];
const KINDS = [...(Object.keys(MOVES) as MoveKind[]), ...RICH_KINDS, ...RICH_KINDS];

const PICKS = 1_000_000;

export function attackOf(seed: string, given: Partial<Pick<Attack, 'activity' | 'students'>> = {}): Attack {
  const random = new Random(`attack ${seed}`);
  const activities = random.next() < 0.5 ? TEAM_LABS.map(({ name }) => name) : OTHER_ACTIVITIES;
  return {
    seed,
    students: STUDENTS,
    activity: pickRandom(activities, random.next),
    moves: Array.from({ length: MOVES_PER_ATTACK }, () => ({
      kind: pickRandom(KINDS, random.next),
      moment: pickRandom(MOMENTS, random.next),
      pick: random.below(PICKS),
    })),
    ...given,
  };
}

/** Takes away each move without which the attack still breaks something. */
export async function shrinkAttack(attack: Attack, stillFails: (shorter: Attack) => Promise<boolean>): Promise<Attack> {
  let { moves } = attack;
  for (const move of attack.moves) {
    const fewer = moves.filter((other) => other !== move);
    if (await stillFails({ ...attack, moves: fewer })) moves = fewer;
  }
  return { ...attack, moves };
}
