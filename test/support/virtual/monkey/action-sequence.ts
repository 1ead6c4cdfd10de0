import { LESSONS, TOPICS } from '#src/course/bundled-plans.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** What the monkey does in one run. It's plain data, so it can be made shorter, printed and played again. */

/** How often each kind of action is drawn, beside the others. */
const WEIGHTS = {
  next: 30,
  'next twice': 3,
  insist: 2,
  back: 5,
  look: 3,
  'go to step': 1,
  'another button': 2,
  'list or text': 1,
  'heal all': 1,
  'reload window': 3,
  'second window': 3,
  'take the lead': 2,
  'window offline': 2,
  'laptop sleeps': 1,
  tap: 3,
  plug: 3,
  sleep: 3,
  wake: 2,
  'reload phone': 3,
  leave: 1,
  'flat battery': 1,
  join: 2,
  server: 3,
};

export type ActionKind = keyof typeof WEIGHTS;

export interface Action {
  readonly kind: ActionKind;
  /** Chooses the window, the student, the view or the item, modulo their number. */
  readonly pick: number;
  /** Until the next action. */
  readonly waitMs: Milliseconds;
}

export interface ActionSequence {
  readonly seed: string;
  readonly students: number;
  /** A bundled plan's name, and the index of the item at which the class begins. */
  readonly plan: string;
  readonly itemIndex: number;
  readonly actions: readonly Action[];
}

export const PLANS = [...LESSONS, ...TOPICS];

const ACTIONS = 40;
const [MIN_STUDENTS, MAX_STUDENTS] = [2, 7];

/** From a nervous thumb to a teacher who talks. */
const USUAL_WAITS_MS: readonly Milliseconds[] = [50, 300, 1_000, 1_000, 3_000, 8_000];

/** Divisible by every small number of things to pick from. */
const PICKS = 840;

/** Each run leaves out some kinds of action, so that the others meet more often (swarm testing, Groce et al. 2012). */
const KEPT_SHARE = 0.6;

export function sequenceOf(seed: string): ActionSequence {
  const random = new Random(`monkey ${seed}`);
  const oneOf = <Item>(items: readonly Item[]): Item => items[random.below(items.length)]!;
  const kinds = (Object.keys(WEIGHTS) as ActionKind[])
    .filter((kind) => kind === 'next' || random.next() < KEPT_SHARE)
    .flatMap((kind) => Array<ActionKind>(WEIGHTS[kind]).fill(kind));
  // Half of the runs are about the first lesson, which most classes see.
  const { name, plan } = random.next() < 0.5 ? PLANS[0]! : oneOf(PLANS);
  return {
    seed,
    students: MIN_STUDENTS + random.below(MAX_STUDENTS - MIN_STUDENTS + 1),
    plan: name,
    itemIndex: random.below(plan.steps.length),
    actions: Array.from({ length: ACTIONS }, () => ({
      kind: oneOf(kinds),
      pick: random.below(PICKS),
      waitMs: Math.round(oneOf(USUAL_WAITS_MS) * (0.5 + random.next())),
    })),
  };
}

/** Every run takes seconds, so the search for a shorter sequence stops after this many. */
const MAX_SHRINKING_RUNS = 60;

/** Takes actions away for as long as the sequence still fails: first whole kinds, then ever shorter stretches. */
export async function shrink(
  sequence: ActionSequence,
  stillFails: (shorter: ActionSequence) => Promise<boolean>,
): Promise<ActionSequence> {
  let shortest = sequence;
  let runs = 0;
  async function tryWithout(isCut: (action: Action, index: number) => boolean): Promise<boolean> {
    if (runs >= MAX_SHRINKING_RUNS || !shortest.actions.some(isCut)) return false;
    runs += 1;
    const shorter = { ...shortest, actions: without(shortest.actions, isCut) };
    const fails = await stillFails(shorter);
    // eslint-disable-next-line require-atomic-updates -- reason: attempts are made one after the other
    if (fails) shortest = shorter;
    return fails;
  }
  for (const kind of new Set(sequence.actions.map((action) => action.kind)))
    await tryWithout((action) => action.kind === kind);
  for (let length = Math.ceil(shortest.actions.length / 2); length >= 1; length = Math.floor(length / 2))
    for (let end = shortest.actions.length; end > 0; end -= length)
      await tryWithout((_, index) => index >= end - length && index < end);
  return shortest;
}

/** The others stay at their moments, on which a race may depend */
function without(actions: readonly Action[], isCut: (action: Action, index: number) => boolean): Action[] {
  const kept: Action[] = [];
  for (const [index, action] of actions.entries()) {
    const last = kept.at(-1);
    if (!isCut(action, index)) kept.push(action);
    else if (last) kept[kept.length - 1] = { ...last, waitMs: last.waitMs + action.waitMs };
  }
  return kept;
}
