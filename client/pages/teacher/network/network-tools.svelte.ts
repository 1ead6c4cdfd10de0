// The teacher's tools for breaking the network. They turn clicks and strokes in the picture of the mesh into changes
// for the server. A wall is a partition: the teacher draws it as a line between nodes, or as a lasso around some.

import type { NodeId } from '#src/node/vocabulary.ts';
import { LinkRules } from '#src/node/network/link-rule.ts';
import { classWallOf, teacherRulesOf } from '#src/room/faults.ts';
import { labOf } from '#src/room/lesson.ts';
import type { RoomState } from '#src/room/room-state.ts';
import type { PartitionStyle } from '../../../session/teacher/teacher-snapshot.ts';
import { groupsOf } from '../../../views/mesh/drawn-mesh.ts';
import type { Box, Point } from '../../../views/mesh/layout/geometry.ts';
import { splitByStroke, splitGroups } from '../../../views/mesh/wall.ts';
import {
  bothDirections,
  sendInOrder,
  changeToSetCut,
  changeToAddRule,
  type RoomActions,
  type RuleLookup,
  type ChangeOrOrder,
  directionsTouching,
} from './network-changes.ts';
import type { LinkDirection, Selection } from '../../../views/stage/stage-state.svelte.ts';
import { type Preset, SLOW_RULE, type PresetTarget } from './presets.ts';
import type { StageTools } from '../../../views/stage/stage-tools.ts';

export const TOOLS = [
  { tool: 'select', name: 'Select', key: 'V', hint: '' },
  {
    tool: 'wall',
    name: 'Wall',
    key: 'W',
    hint: 'Draw a line between nodes. Or choose nodes with Space, then press Enter.',
  },
  {
    tool: 'lasso',
    name: 'Lasso',
    key: 'L',
    hint: 'Draw around some nodes. Or choose nodes with Space, then press Enter.',
  },
  { tool: 'cut', name: 'Cut', key: 'X', hint: 'Click a link, or a node for all of its links.' },
  { tool: 'slow', name: 'Slow', key: 'S', hint: 'Click a link or a node: 200 ± 50 ms more.' },
  { tool: 'pause', name: 'Pause', key: 'F', hint: 'Click a node to pause it for 4 seconds.' },
] as const;
export type Tool = (typeof TOOLS)[number]['tool'];
type Sides = ReadonlyMap<NodeId, 'one' | 'other'>;

/** During a pause of this length, the others suspect a node, but don't declare it dead yet. */
const PAUSE_MS = 4_000;

/** Long enough to read which faults a heal has left. The sentence keeps the tools on the projector, so it mustn't stay. */
const REMAINING_FAULTS_SHOWN_MS = 5_000;

export class NetworkTools implements StageTools {
  tool = $state<Tool>('select');
  /** Whether the next partition closes the connections (`cut`) or silently drops their frames (`blackhole`). */
  partitionStyle = $state<PartitionStyle>('cut');
  /** The side that each node would be on, while the teacher prepares a split. */
  sides = $state.raw<Sides | null>(null);
  stroke = $state.raw<readonly Point[]>([]);
  /** Why the latest change has failed. It's shown next to the tools. */
  problem = $state<string | null>(null);
  readonly selection: Selection;
  readonly #roomState: () => RoomState;
  readonly #actions: () => RoomActions;
  /** Called when the server has accepted a partition that the teacher has drawn. */
  readonly #onSplit: () => void;

  /** The ids of all nodes, sorted by the nodes' names. */
  readonly nodeIds: readonly NodeId[] = $derived.by(() => this.#nodes().map(({ id }) => id));
  readonly #nodes: () => readonly { readonly id: NodeId }[];
  readonly #teacherRules = $derived.by(() => teacherRulesOf(this.#roomState()));
  /** Looks up the rules that the teacher has set, without those of an open lab. */
  readonly ruleOf: RuleLookup = $derived.by(() => {
    const rules = new LinkRules({ version: 0, rules: this.#teacherRules });
    return ({ from, to }) => rules.rule(from, to) ?? {};
  });
  readonly sideCounts = $derived.by(() => {
    const sides = [...(this.sides?.values() ?? [])];
    const one = sides.filter((side) => side === 'one').length;
    return this.sides === null ? null : { one, other: sides.length - one };
  });

  constructor(
    selection: Selection,
    nodes: () => readonly { readonly id: NodeId }[],
    roomState: () => RoomState,
    actions: () => RoomActions,
    onSplit: () => void = () => {},
  ) {
    this.#onSplit = onSplit;
    this.selection = selection;
    this.#nodes = nodes;
    this.#roomState = roomState;
    this.#actions = actions;
  }

  get isDrawing(): boolean {
    return this.tool === 'wall' || this.tool === 'lasso';
  }

  get changesLinks(): boolean {
    return this.tool === 'cut' || this.tool === 'slow';
  }

  get presetTarget(): PresetTarget {
    const { nodes, direction } = this.selection;
    return { allIds: this.nodeIds, selectedIds: nodes, direction, ruleOf: this.ruleOf };
  }

  /** Sends the changes to the server. Returns why one was rejected, or null. The caller has to show that reason. */
  send(changes: readonly ChangeOrOrder[]): Promise<string | null> {
    return sendInOrder(changes, this.#actions());
  }

  /** Like `send`, but the reason for a rejection appears next to the tools. */
  async sendAndReport(changes: readonly ChangeOrOrder[]): Promise<string | null> {
    this.problem = await this.send(changes);
    return this.problem;
  }

  async heal(): Promise<void> {
    const refusal = await this.#actions().change({ do: 'heal' });
    const remaining = remainingFaultsText(this.#roomState());
    this.problem = refusal ?? remaining;
    if (remaining === null) return;
    setTimeout(() => {
      if (this.problem === remaining) this.problem = null;
    }, REMAINING_FAULTS_SHOWN_MS);
  }

  async undo(): Promise<void> {
    this.problem = await this.#actions().undo();
  }

  applyPreset(preset: Preset): void {
    void this.sendAndReport(preset.changesFor(this.presetTarget));
  }

  selectTool(tool: Tool): void {
    this.tool = tool;
    this.#clearSplit();
    this.problem = null;
  }

  clickNode(id: NodeId, extendsSelection: boolean): void {
    const directions = directionsTouching([id], this.nodeIds);
    switch (this.tool) {
      case 'cut':
        return void this.sendAndReport([changeToSetCut(directions, this.ruleOf, !this.#areAllCut(directions))]);
      case 'slow':
        return void this.sendAndReport([changeToAddRule(directions, this.ruleOf, SLOW_RULE)]);
      case 'pause':
        return void this.sendAndReport([{ do: 'act', act: { do: 'pause', id, ms: PAUSE_MS } }]);
      default:
        this.selection.selectNode(id, extendsSelection);
    }
  }

  clickLink(a: NodeId, b: NodeId): void {
    const directions = bothDirections(a, b);
    if (this.tool === 'cut')
      void this.sendAndReport([changeToSetCut(directions, this.ruleOf, !this.#areAllCut(directions))]);
    else if (this.tool === 'slow') void this.sendAndReport([changeToAddRule(directions, this.ruleOf, SLOW_RULE)]);
    else this.selection.selectLink({ from: a, to: b });
  }

  /** Previews the partition while the teacher draws, and requests it once `isFinished`. `box` is the picture's area. */
  draw(stroke: readonly Point[], nodePositions: ReadonlyMap<string, Point>, box: Box, isFinished: boolean): void {
    const isLasso = this.tool === 'lasso';
    const split = splitByStroke(stroke, nodePositions, box, isLasso);
    const firstSideIds = new Set(split?.one);
    this.stroke = stroke;
    this.sides =
      split === null ? null : new Map(this.nodeIds.map((id) => [id, firstSideIds.has(id) ? 'one' : 'other']));
    if (!isFinished) return;
    this.stroke = [];
    if (split === null) this.sides = null;
    else void this.split();
  }

  /** Moves a node to the other side. With the keyboard, `toggleSide` and `split` replace drawing a line. */
  toggleSide(id: NodeId): void {
    const sides = this.sides ?? new Map(this.nodeIds.map((nodeId) => [nodeId, 'other' as const]));
    this.sides = new Map([...sides, [id, sides.get(id) === 'one' ? 'other' : 'one']]);
  }

  /** Asks the server to partition the class into `sides`, on top of any partition that it already has. */
  async split(): Promise<void> {
    const { sides } = this;
    if (sides === null) return;
    const idsOn = (side: 'one' | 'other'): NodeId[] =>
      [...sides].filter(([, ownSide]) => ownSide === side).map(([id]) => id);
    const [one, other] = [idsOn('one'), idsOn('other')];
    this.sides = null;
    if (one.length === 0 || other.length === 0) {
      this.problem = 'All nodes are on one side. Draw the line between nodes.';
      return;
    }
    const groups = splitGroups(groupsOf(this.nodeIds, this.#teacherRules), {
      one,
      other,
    }) as NodeId[][];
    const problem = await this.sendAndReport([{ do: 'partition', groups, style: this.partitionStyle }]);
    // If the partition was rejected, the teacher can retry without drawing the line again.
    if (problem !== null && this.sides === null) this.sides = sides;
    if (problem === null) this.#onSplit();
  }

  /** Handles a key press on a focused node. Returns false if the key does nothing there. */
  pressKeyOnNode(key: string, id: NodeId): boolean {
    if (this.tool !== 'wall' && this.tool !== 'lasso') return false;
    if (key === ' ') this.toggleSide(id);
    else if (key === 'Enter') void this.split();
    else return false;
    return true;
  }

  /** Goes back to the tool `select` or, if that is active already, clears the selection. */
  cancel(): void {
    if (this.tool !== 'select') this.selectTool('select');
    else this.selection.clear();
    this.problem = null;
  }

  #clearSplit(): void {
    this.sides = null;
    this.stroke = [];
  }

  #areAllCut(directions: readonly LinkDirection[]): boolean {
    return directions.every((direction) => this.ruleOf(direction).cut === true);
  }
}

/** Healing only clears the teacher's and the students' faults. Null if the activity has none of its own. */
function remainingFaultsText(roomState: RoomState): string | null {
  if (classWallOf(roomState)) return 'The board’s own wall stays until ‘Next’ heals it.';
  return labOf(roomState.lesson)?.links.length ? 'The lab’s own faults stay until its round ends.' : null;
}
