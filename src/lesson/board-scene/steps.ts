import { MAX_IN_SCENE } from '../../room/board-scene-schema.ts';
import type { BoardScene, Side } from '../../room/board-scene.ts';
import type { Phrase } from '../../room/hidden.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/** The steps of the board's scene, and how ‘Next’ and ‘Back’ move through them. README.md has SCENE-1 to SCENE-3. */

export const DEFAULT_TASK = 'What shall we take on the trip? Add one thing.';

/** Longer than a teacher talks between the two sides' turns. */
export const CLOCK_AHEAD_MS: Milliseconds = 10 * 60_000;

/** After the first, each act splits the class, lets it write, and heals it. */
export type Act = 'together' | 'split' | 'dispute' | 'clock';

/** `label` is what the button says that leads to a step. The class may read it, so it gives nothing away. */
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
] as const satisfies readonly { name: string; act: Act; isApart: boolean; label: string }[];

export type Step = (typeof STEPS)[number];
export type StepName = Step['name'];

export const stepOf = ({ step }: BoardScene): Step => STEPS[step]!;

/** What a move needs to know of the class. */
export interface Cast {
  /** All nodes of the room, by name. */
  readonly nodes: readonly NodeId[];
  /** A thing that the sides can disagree about. Null if nobody has added any. */
  readonly disputable: Phrase | null;
}

export function newScene(edition: number, task: string): Omit<BoardScene, 'turn'> {
  const sides = { blue: [], pink: [] };
  return { edition, task, isShown: true, step: 0, reached: 0, sides, wall: null, disputed: null, outcomes: {} };
}

export const isOver = ({ step }: BoardScene): boolean => step === STEPS.length - 1;

/** Null after the last step. */
export function nextLabel(scene: BoardScene): string | null {
  if (isOver(scene)) return null;
  return scene.step < scene.reached ? 'Go on' : STEPS[scene.step + 1]!.label;
}

/** Whether students can still write or answer in the shown step. Once the sides have met, an act stands still. */
export function isOpen(scene: BoardScene): boolean {
  const furthest = STEPS[scene.reached]!;
  return stepOf(scene).act === furthest.act && (furthest.isApart || furthest.act === 'together');
}

/** The act whose sides have just been healed, until its outcome is written. */
export function actToJudge({ reached, outcomes }: BoardScene): Exclude<Act, 'together'> | null {
  const { act, isApart } = STEPS[reached]!;
  return act === 'together' || isApart || outcomes[act] ? null : act;
}

export function sideOf({ sides }: Pick<BoardScene, 'sides'>, id: NodeId): Side | null {
  if (sides.blue.includes(id)) return 'blue';
  return sides.pink.includes(id) ? 'pink' : null;
}

export function forward(scene: BoardScene, { nodes, disputable }: Cast): BoardScene {
  if (isOver(scene) || actToJudge(scene) !== null) return scene;
  const isNew = scene.step === scene.reached;
  const disputed = isNew && stepOf(scene).name === 'crdt' ? disputable : scene.disputed;
  const step = neighbouringStep({ ...scene, disputed }, 1);
  if (!isNew) return { ...scene, step };
  const raisesWall = scene.wall === null && STEPS[step]!.isApart;
  return reach({ ...scene, disputed, sides: raisesWall ? sidesFor(nodes, scene.sides) : scene.sides }, step);
}

/** @param hasWritten whether anybody has written in the furthest act. If not, a click too many is simply taken back */
export function backward(scene: BoardScene, hasWritten: boolean): BoardScene {
  if (scene.step === 0) return scene;
  const step = neighbouringStep(scene, -1);
  const takesBack = scene.step === scene.reached && stepOf(scene).isApart && !hasWritten;
  return takesBack ? reach(scene, step) : { ...scene, step };
}

/** The teacher has drawn a wall instead of pressing ‘Next’. */
export function splitInto(scene: BoardScene, [blue, pink]: readonly [NodeId[], NodeId[]]): BoardScene {
  return reach({ ...scene, sides: { blue, pink } }, 1);
}

/** Gives each latecomer a place on the smaller side. Returns the same scene if there's none. */
export function withLatecomers(scene: BoardScene, nodes: readonly NodeId[]): BoardScene {
  const sides = scene.wall === null ? scene.sides : seated(nodes, scene.sides);
  return sides === scene.sides ? scene : { ...scene, sides };
}

/** A class that has nothing to disagree about skips that act. */
function neighbouringStep({ step, disputed }: BoardScene, direction: 1 | -1): number {
  let found = step + direction;
  if (disputed === null) while (STEPS[found]!.act === 'dispute') found += direction;
  return found;
}

function reach(scene: BoardScene, step: number): BoardScene {
  const { act, isApart } = STEPS[step]!;
  const wall = isApart ? { blueAheadMs: act === 'clock' ? CLOCK_AHEAD_MS : 0 } : null;
  return { ...scene, step, reached: step, wall };
}

/** Everybody stays on their side, unless one side has nobody left. */
function sidesFor(nodes: readonly NodeId[], sides: BoardScene['sides']): BoardScene['sides'] {
  const [blue, pink] = [sides.blue, sides.pink].map((side) => side.filter((id) => nodes.includes(id)));
  return seated(nodes, blue!.length > 0 && pink!.length > 0 ? { blue: blue!, pink: pink! } : { blue: [], pink: [] });
}

/** Those who have left keep their place, because their things still count for that side. */
function seated(nodes: readonly NodeId[], sides: BoardScene['sides']): BoardScene['sides'] {
  const present = (side: readonly NodeId[]) => side.filter((id) => nodes.includes(id)).length;
  return nodes.reduce((before, id) => {
    if (sideOf({ sides: before }, id) !== null) return before;
    const smaller = present(before.pink) < present(before.blue) ? 'pink' : 'blue';
    return before[smaller].length < MAX_IN_SCENE ? { ...before, [smaller]: [...before[smaller], id] } : before;
  }, sides);
}
