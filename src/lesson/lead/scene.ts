import { actToJudge, forward, sideOf, splitInto, stepOf, withLatecomers } from '../board-scene/steps.ts';
import { sidesOf } from '../../node/network/connected-components.ts';
import { LinkRules } from '../../node/network/link-rule.ts';
import type { BoardScene } from '../../room/board-scene.ts';
import { teacherRulesOf } from '../../room/faults.ts';
import { type LessonChange, sceneActivityOf, sceneOf } from '../../room/lesson.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { moveOn } from './class.ts';
import { nextActivityId, replaceActivity } from './opening.ts';
import { type BoardReports, type LeadState, type Transition, transition, write } from './state.ts';

/**
 * Leads the board's scene. Students add short texts to a list, are split into two sides by a wall, and see what is left
 * when the sides meet. Each such split is an act, and to judge it is to work out what the merge has kept.
 * `../board-scene/steps.ts` has the steps.
 */

/** How long healed sides get to exchange their edits. The outcome doesn't depend on that, so it's then shown anyway. */
const CONVERGE_TIMEOUT_MS: Milliseconds = 6_000;

/** An edit that was made just before the heal takes this long to be reported. */
const LAST_EDITS_MS: Milliseconds = 400;

/** How long a page that has just been reloaded may take to fetch the edits again. */
const ALL_EDITS_TIMEOUT_MS: Milliseconds = 15_000;

/**
 * Once the sides have merged, a student who was unplugged gets this much longer to pass their edits on. Somebody who
 * holds an edit back looks the same, so it's short.
 */
export const LONE_EDITS_TIMEOUT_MS: Milliseconds = 2_000;

/**
 * How many simulated students of each side are told to add a thing in one step. One is enough in the act `dispute`,
 * where one side removes a thing and the other adds it again.
 */
const MAX_PROMPTED_PER_SIDE = 3;

/** Simulated students are told to write one after the other, so that their writes don't collide. */
const PROMPT_EVERY_MS: Milliseconds = 400;

/** When the scene's wall comes down, the teacher's own faults of links go too, and unplugged nodes reconnect. */
export function nextInScene(state: LeadState): Transition {
  const { room, board } = state;
  const scene = sceneOf(room);
  if (scene === null || board === null) return transition(state);
  const next = forward(scene, board.sceneClassOf(scene));
  return writeScene(state, next, scene.wall && !next.wall ? { heals: room.heals + 1 } : {});
}

function writeScene(state: LeadState, scene: BoardScene, others?: LessonChange): Transition {
  return moveOn(state, sceneActivityOf(scene, state.room.lesson.activity!.id), others);
}

/** Does what needs no button. */
export function continueScene(state: LeadState, scene: BoardScene): Transition {
  const { room, board, attendance } = state;
  // Wiping the board ends its scene.
  if (scene.edition !== room.choices.boardEdition)
    return replaceActivity(state, { kind: 'free play', id: nextActivityId(state), service: 'board' });
  const nodes = attendance.nodes.map(({ id }) => id);
  // A partition that the teacher makes before the first split counts as that split.
  if (scene.step === 0 && teacherRulesOf(room).length > 0) {
    const rules = new LinkRules({ version: room.version, rules: teacherRulesOf(room) });
    const [blue, pink, third] = sidesOf(nodes, (a, b) => rules.isCut(a, b));
    if (blue && pink && !third) return writeScene(state, splitInto(scene, [blue, pink]));
  }
  const withAllNodes = withLatecomers(scene, nodes);
  if (withAllNodes !== scene) return writeScene(state, withAllNodes);
  if (board === null) return transition(state);
  return actToJudge(scene) ? judgeOnceMerged(state, scene, board) : promptOneStudent(state, scene, board);
}

function judgeOnceMerged(state: LeadState, scene: BoardScene, board: BoardReports): Transition {
  const { task, now, room } = state;
  if (task === null) return transition({ ...state, task: { kind: 'merging', startedAt: now } });
  if (task.kind !== 'merging') return transition(state);
  if (task.mergedAt === undefined && isStillMerging(scene, board, now - task.startedAt)) return transition(state);
  const { mergedAt = now } = task;
  if (now - mergedAt < LONE_EDITS_TIMEOUT_MS && board.hasLoneEdits(scene))
    return transition({ ...state, task: { ...task, mergedAt } });
  return transition(
    { ...state, task: { kind: 'judging' } },
    { type: 'judge', activityId: room.lesson.activity!.id, scene, act: actToJudge(scene)! },
  );
}

function isStillMerging(scene: BoardScene, board: BoardReports, waitedMs: Milliseconds): boolean {
  const dueAgoMs = waitedMs - LAST_EDITS_MS;
  return (
    dueAgoMs < 0 ||
    (waitedMs < CONVERGE_TIMEOUT_MS && !board.haveMerged(scene, dueAgoMs)) ||
    (waitedMs < ALL_EDITS_TIMEOUT_MS && !board.hasAllEdits(scene, dueAgoMs))
  );
}

/** @param outcomes null if judging has failed. It's then tried again */
export function onJudged(state: LeadState, activityId: number, outcomes: BoardScene['outcomes'] | null): Transition {
  const scene = sceneOf(state.room);
  if (scene === null || state.room.lesson.activity?.id !== activityId) return transition(state);
  const idle = { ...state, task: null };
  if (outcomes === null) return transition(idle);
  return write(idle, {}, { sceneResult: { ...scene, outcomes: { ...scene.outcomes, ...outcomes } } });
}

/** In a plan, simulated students who do nothing by themselves are told to write, so that there's something to merge. */
function promptOneStudent(state: LeadState, scene: BoardScene, board: BoardReports): Transition {
  const { room, attendance, prompted, now } = state;
  if (room.plan === null || now - prompted.at < PROMPT_EVERY_MS) return transition(state);
  const stepKey = `${scene.edition} ${scene.step}`;
  const ids = prompted.stepKey === stepKey ? prompted.ids : [];
  const promptsPerSide = stepOf(scene).act === 'dispute' ? 1 : MAX_PROMPTED_PER_SIDE;
  const isDue = (id: NodeId) =>
    !ids.includes(id) && ids.filter((other) => sideOf(scene, other) === sideOf(scene, id)).length < promptsPerSide;
  for (const { id, isSimulated } of attendance.nodes) {
    const actions = isSimulated && isDue(id) ? board.editsFor(scene, id, prompted.count) : [];
    if (actions.length > 0)
      return transition(
        { ...state, prompted: { stepKey, ids: [...ids, id], at: now, count: prompted.count + 1 } },
        { type: 'order', key: null, order: { do: 'edit', id, actions } },
      );
  }
  return transition({ ...state, prompted: { ...prompted, at: now } });
}
