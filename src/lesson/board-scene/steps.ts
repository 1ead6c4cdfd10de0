import { MAX_SCENE_LIST_LENGTH } from '../../room/board-scene-schema.ts';
import type { BoardScene, Side } from '../../room/board-scene.ts';
import type { AuthoredText } from '../../room/hidden.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/**
 * The board's scene is a guided exercise: students add short texts (‘things’) to a shared list, are split into a blue
 * and a pink side, and see what is left when the sides are merged. This file has its steps, and how the class goes
 * through them.
 */

export const DEFAULT_TASK = 'What shall we take on the trip? Add one thing.';

/** How far ahead the blue side's clocks are in the last act: longer than a teacher talks between the two turns. */
export const CLOCK_AHEAD_MS: Milliseconds = 10 * 60_000;

/**
 * An act is a few steps that make one point. Each act but the first splits the class, lets it write, and heals it:
 * with plain additions, with conflicting edits, and with a wrong clock.
 */
export type SceneAct = 'together' | 'split' | 'dispute' | 'clock';

/**
 * `isApart` says whether the class is split. `label` is the text of the button that leads to the step: the class may
 * read it, so it gives nothing away.
 */
export const STEPS = [
  { name: 'together', act: 'together', isApart: false, label: '' },
  { name: 'split', act: 'split', isApart: true, label: 'Split in two' },
  { name: 'predict', act: 'split', isApart: true, label: 'What will be left?' },
  { name: 'last write wins', act: 'split', isApart: false, label: 'Heal' },
  { name: 'crdt', act: 'split', isApart: false, label: 'The same edits in a CRDT' },
  { name: 'disagree', act: 'dispute', isApart: true, label: 'What if you disagree?' },
  { name: 'predict again', act: 'dispute', isApart: true, label: 'What will a CRDT do?' },
  { name: 'decided', act: 'dispute', isApart: false, label: 'Heal' },
  { name: 'blue first', act: 'clock', isApart: true, label: 'What if a clock is wrong?' },
  { name: 'pink last', act: 'clock', isApart: true, label: 'The pink side’s turn' },
  { name: 'clock wins', act: 'clock', isApart: false, label: 'Heal' },
] as const satisfies readonly { name: string; act: SceneAct; isApart: boolean; label: string }[];

const FIRST_SPLIT_INDEX = 1;

export type SceneStep = (typeof STEPS)[number];
export type SceneStepName = SceneStep['name'];

export const stepOf = ({ step }: Pick<BoardScene, 'step'>): SceneStep => STEPS[step]!;

/** What `forward` needs to know of the class. */
export interface SceneClass {
  /** All nodes of the room, sorted by name. */
  readonly nodes: readonly NodeId[];
  /** A thing that the sides can disagree about. Null if nobody has added any. */
  readonly disputable: AuthoredText | null;
}

/** `edition` is how often the board has been wiped. */
export function newScene(edition: number, task: string): BoardScene {
  return { edition, task, step: 0, sides: { blue: [], pink: [] }, wall: null, disputed: null, outcomes: {} };
}

export const isOver = ({ step }: Pick<BoardScene, 'step'>): boolean => step === STEPS.length - 1;

/** Null after the last step. */
export const nextLabel = ({ step }: Pick<BoardScene, 'step'>): string | null => STEPS[step + 1]?.label ?? null;

/** Whether students can still write or answer. Once an act's sides have merged, they can't. */
export const isOpen = (scene: BoardScene): boolean => stepOf(scene).isApart || stepOf(scene).act === 'together';

/** The act whose split has just been healed, if its outcome hasn't been worked out yet. */
export function actToJudge(scene: BoardScene): Exclude<SceneAct, 'together'> | null {
  const { act, isApart } = stepOf(scene);
  return act === 'together' || isApart || scene.outcomes[act] ? null : act;
}

export function sideOf({ sides }: Pick<BoardScene, 'sides'>, id: NodeId): Side | null {
  if (sides.blue.includes(id)) return 'blue';
  return sides.pink.includes(id) ? 'pink' : null;
}

export function forward(scene: BoardScene, { nodes, disputable }: SceneClass): BoardScene {
  if (isOver(scene) || actToJudge(scene) !== null) return scene;
  // The dispute follows the step `crdt`, so that's when its thing is chosen.
  const disputed = stepOf(scene).name === 'crdt' ? disputable : scene.disputed;
  const step = STEPS.findIndex((each, index) => index > scene.step && isPlayed(each, disputed));
  const beginsSplit = scene.wall === null && STEPS[step]!.isApart;
  return reach({ ...scene, disputed, sides: beginsSplit ? sidesFor(nodes, scene.sides) : scene.sides }, step);
}

/** Skips to the step at which the sides have met again. A scene that isn't split stays where it is. */
export function healed(scene: BoardScene): BoardScene {
  const step = STEPS.findIndex(({ isApart }, index) => index >= scene.step && !isApart);
  return reach(scene, step);
}

/** The indexes of the steps that the class has been through before this one. */
export function stepsUpTo({ step, disputed }: Pick<BoardScene, 'step' | 'disputed'>): number[] {
  return STEPS.slice(0, step).flatMap((each, index) => (isPlayed(each, disputed) ? index : []));
}

/** Enters the first split with the teacher's own sides, if they split the class by hand instead of with ‘Next’. */
export function splitInto(scene: BoardScene, [blue, pink]: readonly [NodeId[], NodeId[]]): BoardScene {
  return reach({ ...scene, sides: { blue, pink } }, FIRST_SPLIT_INDEX);
}

/** Gives each latecomer a place on the smaller side. Returns the same scene if there's none. */
export function withLatecomers(scene: BoardScene, nodes: readonly NodeId[]): BoardScene {
  const sides = scene.wall === null ? scene.sides : assignSides(nodes, scene.sides);
  return sides === scene.sides ? scene : { ...scene, sides };
}

/** If the class has no thing to disagree about, the dispute is skipped. */
const isPlayed = ({ act }: SceneStep, disputed: AuthoredText | null) => act !== 'dispute' || disputed !== null;

/** Goes to this step, and splits or heals the class to match. */
function reach(scene: BoardScene, step: number): BoardScene {
  const { act, isApart } = STEPS[step]!;
  const wall = isApart ? { blueAheadMs: act === 'clock' ? CLOCK_AHEAD_MS : 0 } : null;
  return { ...scene, step, wall };
}

/** Everybody stays on their side, unless one side has nobody left. */
function sidesFor(nodes: readonly NodeId[], sides: BoardScene['sides']): BoardScene['sides'] {
  const [blue, pink] = [sides.blue, sides.pink].map((side) => side.filter((id) => nodes.includes(id)));
  return assignSides(
    nodes,
    blue!.length > 0 && pink!.length > 0 ? { blue: blue!, pink: pink! } : { blue: [], pink: [] },
  );
}

/** Puts each node without a side on the smaller one. Nodes that have left stay listed, as their things still count. */
function assignSides(nodes: readonly NodeId[], sides: BoardScene['sides']): BoardScene['sides'] {
  const presentCount = (side: readonly NodeId[]) => side.filter((id) => nodes.includes(id)).length;
  return nodes.reduce((before, id) => {
    if (sideOf({ sides: before }, id) !== null) return before;
    const smaller = presentCount(before.pink) < presentCount(before.blue) ? 'pink' : 'blue';
    return before[smaller].length < MAX_SCENE_LIST_LENGTH ? { ...before, [smaller]: [...before[smaller], id] } : before;
  }, sides);
}
