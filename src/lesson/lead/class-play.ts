import { sidesOf } from '../../node/network/connected-components.ts';
import { faultLookupOf } from '../../room/class-faults.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { writeActivity } from './class.ts';
import { replaceActivity } from './opening.ts';
import { canPhonesRunAutomerge } from './presence.ts';
import { type BoardReports, type LeadState, type Transition, transition, openClassLabOf } from './state.ts';
import type { ClassLabActivity } from '../../room/activity/activity.ts';
import type { ClassRound } from '../../room/activity/class-round.ts';
import { isHidden } from '../../room/hidden.ts';
import { type ClassPlay, type ClassStep, sideOf } from '../lab-kit/class-play.ts';
import { sidesFor, withLatecomers } from './sides.ts';

/** What the lead does from the first step of a class lab (`../lab-kit/class-play.ts`) to its result. */

/**
 * The same edits give every node the same board. So the result only waits for the healed sides to exchange theirs if
 * that could bring more to light, and then for this long at most.
 */
const CONVERGE_TIMEOUT_MS: Milliseconds = 6_000;

/** An edit that was made just before the heal takes this long to be reported. */
const LAST_EDITS_MS: Milliseconds = 800;

/** How long a page that has just been reloaded may take to fetch the edits again. */
const ALL_EDITS_TIMEOUT_MS: Milliseconds = 15_000;

/**
 * Once the sides have merged, a student who was unplugged gets this much longer to pass their edits on. Somebody who
 * holds an edit back looks the same, so it's short.
 */
export const LONE_EDITS_TIMEOUT_MS: Milliseconds = 2_000;

/** How many simulated students of each side are told to write in one step. */
const MAX_PROMPTED_PER_SIDE = 4;
/** Simulated students are told to write one after the other, so that their writes don't collide. */
const PROMPT_EVERY_MS: Milliseconds = 400;

/** A class lab whose round is running. `step` is undefined after the last one, while the sides merge. */
interface RunningClassLab {
  readonly activity: ClassLabActivity;
  readonly round: ClassRound;
  readonly steps: readonly ClassStep[];
  readonly step: ClassStep | undefined;
}

export function runningClassLabOf(state: LeadState): RunningClassLab | null {
  const open = openClassLabOf(state);
  if (open?.activity.phase !== 'play') return null;
  const {
    activity,
    lab: { steps },
  } = open;
  return { activity, round: activity.classRound, steps, step: steps[activity.step] };
}

export function beginClassRound(state: LeadState, activity: ClassLabActivity, { steps }: ClassPlay): Transition {
  const round = {
    ...activity.classRound,
    number: activity.number,
    edition: state.room.choices.boardEdition,
    wall: null,
    given: null,
    phonesRunAutomerge: canPhonesRunAutomerge(state.attendance),
  };
  return goToStep(state, { activity: { ...activity, phase: 'play', briefedCount: 0 }, round, steps }, 0);
}

/** When the round begins, and when its wall comes down, the teacher's own faults of links go, and unplugged nodes reconnect. */
export function goToStep(
  state: LeadState,
  { activity, round, steps }: Omit<RunningClassLab, 'step'>,
  index: number,
): Transition {
  const { room, attendance } = state;
  const step = steps[index];
  const wall = step?.wall ?? null;
  const sides = wall && !round.wall ? sidesFor(attendance.nodes, round.sides) : round.sides;
  const given = step?.gives ? thingToGive(state, round, step) : round.given;
  return writeActivity(
    state,
    { ...activity, step: index, classRound: { ...round, wall, sides, given } },
    step && index > 0 ? {} : { heals: room.heals + 1 },
  );
}

function thingToGive({ room, board }: LeadState, round: ClassRound, step: ClassStep): ClassRound['given'] {
  const things = (board && step.gives?.(round, board.countedIn(round))) ?? [];
  return things.find(({ by, text }) => !isHidden(room.choices.hidden, by, text)) ?? null;
}

/** Does what needs no button. */
export function continueClassRound(state: LeadState, running: RunningClassLab): Transition {
  const { room, board, attendance } = state;
  const { activity, round, steps, step } = running;
  // Wiping the board ends its round.
  if (round.edition !== room.choices.boardEdition) return replaceActivity(state, null);
  const sides = round.wall ? withLatecomers(attendance.nodes, round.sides) : round.sides;
  if (sides !== round.sides) return writeActivity(state, { ...activity, classRound: { ...round, sides } });
  if (board === null) return transition(state);
  if (step === undefined) return concludeOnceMerged(state, round, board);
  if (round.given && isHidden(room.choices.hidden, round.given.by, round.given.text))
    return writeActivity(state, { ...activity, classRound: { ...round, given: thingToGive(state, round, step) } });
  // A partition that the teacher makes just before the lab's own counts as that.
  const wall = steps[activity.step + 1]?.wall;
  const drawnSides = wall && !round.wall && teachersSidesOf(state);
  if (drawnSides)
    return goToStep(state, { ...running, round: { ...round, wall, sides: drawnSides } }, activity.step + 1);
  return promptOneStudent(state, round, step, board);
}

function teachersSidesOf({ room, attendance }: LeadState): ClassRound['sides'] | null {
  if (room.rules.length === 0 && room.wall === null) return null;
  const [blue, pink, third] = sidesOf(
    attendance.nodes.map(({ id }) => id),
    faultLookupOf(room.rules, [room.wall]).isCut,
  );
  return blue && pink && !third ? { blue, pink } : null;
}

function concludeOnceMerged(state: LeadState, round: ClassRound, board: BoardReports): Transition {
  const { task, now } = state;
  if (task === null) return transition({ ...state, task: { kind: 'merging', startedAt: now } });
  if (task.kind !== 'merging') return transition(state);
  if (task.mergedAt === undefined && isStillMerging(round, board, now - task.startedAt)) return transition(state);
  const { mergedAt = now } = task;
  if (now - mergedAt < LONE_EDITS_TIMEOUT_MS && board.hasLoneEdits(round))
    return transition({ ...state, task: { ...task, mergedAt } });
  return transition({ ...state, task: { kind: 'ending' } }, { type: 'conclude', round: round.number, isEarly: false });
}

function isStillMerging(round: ClassRound, board: BoardReports, waitedMs: Milliseconds): boolean {
  const dueAgoMs = waitedMs - LAST_EDITS_MS;
  return (
    dueAgoMs < 0 ||
    (waitedMs < CONVERGE_TIMEOUT_MS && board.mayLackEdits(round) && !board.haveMerged(round, dueAgoMs)) ||
    (waitedMs < ALL_EDITS_TIMEOUT_MS && !board.hasAllEdits(round, dueAgoMs))
  );
}

/** Simulated students who do nothing by themselves are told to write, so that there's something to merge. */
function promptOneStudent(state: LeadState, round: ClassRound, step: ClassStep, board: BoardReports): Transition {
  const { attendance, prompted, now } = state;
  if (now - prompted.at < PROMPT_EVERY_MS) return transition(state);
  const stepKey = `${round.number} ${step.label}`;
  const ids = prompted.stepKey === stepKey ? prompted.ids : [];
  const isDue = (id: NodeId) =>
    !ids.includes(id) &&
    ids.filter((other) => sideOf(round, other) === sideOf(round, id)).length < MAX_PROMPTED_PER_SIDE;
  for (const { id, isSimulated } of attendance.nodes) {
    const actions = isSimulated && isDue(id) ? board.editsFor(round, step, id, prompted.count) : [];
    if (actions.length > 0)
      return transition(
        { ...state, prompted: { stepKey, ids: [...ids, id], at: now, count: prompted.count + 1 } },
        { type: 'order', key: null, order: { do: 'edit', id, actions } },
      );
  }
  return transition({ ...state, prompted: { ...prompted, at: now } });
}
