// The teacher's tools for breaking the network: turns clicks and strokes in the picture into changes for the server.

import type { NodeId } from '#src/node/vocabulary.ts';
import type { VersionedRules } from '#src/node/network/link-rule.ts';
import { rulesOf } from '#src/lesson/observer/class-moment.ts';
import type { PartitionStyle } from '../../../session/teacher/teacher-snapshot.ts';
import { groupsOf } from '../../../views/mesh/drawn-mesh.ts';
import type { Box, Point } from '../../../views/mesh/layout/geometry.ts';
import { splitByStroke, splitGroups } from '../../../views/mesh/wall.ts';
import {
  bothDirections,
  carryOut,
  cutLinks,
  applyRule,
  type NetworkActions,
  type RuleOf,
  type NetworkStep,
  directionsOf,
} from './network-steps.ts';
import type { LinkDirection, Selection } from '../../../views/stage/stage-state.svelte.ts';
import { type Preset, SLOW, type PresetTarget } from './presets.ts';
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

/** How long the tool pauses a node: others suspect it, but don't declare it dead yet. */
const PAUSE_MS = 4_000;

export class NetworkTools implements StageTools {
  tool = $state<Tool>('select');
  style = $state<PartitionStyle>('cut');
  /** The side that each node would be on, while the teacher prepares a split. */
  sides = $state.raw<Sides | null>(null);
  stroke = $state.raw<readonly Point[]>([]);
  problem = $state<string | null>(null);
  readonly selection: Selection;
  readonly #network: () => VersionedRules;
  readonly #actions: () => NetworkActions;
  /** Called when the server has accepted a wall that the teacher has drawn. */
  readonly #onSplit: () => void;

  /** Sorted by name. */
  readonly ids: readonly NodeId[] = $derived.by(() => this.#nodes().map(({ id }) => id));
  readonly #nodes: () => readonly { readonly id: NodeId }[];
  /** The teacher's own rules, without the lab's. */
  readonly ruleOf: RuleOf = $derived.by(() => {
    const rules = rulesOf(this.#network());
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
    network: () => VersionedRules,
    actions: () => NetworkActions,
    onSplit: () => void = () => {},
  ) {
    this.#onSplit = onSplit;
    this.selection = selection;
    this.#nodes = nodes;
    this.#network = network;
    this.#actions = actions;
  }

  get isDrawing(): boolean {
    return this.tool === 'wall' || this.tool === 'lasso';
  }

  get target(): PresetTarget {
    const { nodes, direction } = this.selection;
    return { ids: this.ids, nodes, direction, ruleOf: this.ruleOf };
  }

  /** Sends the steps to the server. Returns why one was rejected, or null. The caller has to show that reason. */
  send(steps: readonly NetworkStep[]): Promise<string | null> {
    return carryOut(steps, this.#actions());
  }

  /** Like `send`, but the reason for a rejection appears next to the tools. */
  async perform(steps: readonly NetworkStep[]): Promise<string | null> {
    this.problem = await this.send(steps);
    return this.problem;
  }

  async heal(): Promise<void> {
    this.problem = await this.#actions().change({ do: 'heal' });
  }

  async undo(): Promise<void> {
    this.problem = await this.#actions().undo();
  }

  apply(preset: Preset): void {
    void this.perform(preset.steps(this.target));
  }

  selectTool(tool: Tool): void {
    this.tool = tool;
    this.#clearSplit();
    this.problem = null;
  }

  clickNode(id: NodeId, extendsSelection: boolean): void {
    const directions = directionsOf([id], this.ids);
    switch (this.tool) {
      case 'cut':
        return void this.perform([cutLinks(directions, this.ruleOf, !this.#allCut(directions))]);
      case 'slow':
        return void this.perform([applyRule(directions, this.ruleOf, SLOW)]);
      case 'pause':
        return void this.perform([{ do: 'act', act: { do: 'pause', id, ms: PAUSE_MS } }]);
      default:
        this.selection.selectNode(id, extendsSelection);
    }
  }

  clickLink(a: NodeId, b: NodeId): void {
    const directions = bothDirections(a, b);
    if (this.tool === 'cut') void this.perform([cutLinks(directions, this.ruleOf, !this.#allCut(directions))]);
    else if (this.tool === 'slow') void this.perform([applyRule(directions, this.ruleOf, SLOW)]);
    else this.selection.selectLink({ from: a, to: b });
  }

  draw(stroke: readonly Point[], places: ReadonlyMap<string, Point>, box: Box, done: boolean): void {
    const split = splitByStroke(stroke, places, box, this.tool === 'lasso');
    const one = new Set(split?.one);
    this.stroke = stroke;
    this.sides = split === null ? null : new Map(this.ids.map((id) => [id, one.has(id) ? 'one' : 'other']));
    if (!done) return;
    this.stroke = [];
    if (split === null) this.sides = null;
    else void this.split();
  }

  /** With the keyboard, `toggle` and `split` replace drawing a line. */
  toggle(id: NodeId): void {
    const sides = this.sides ?? new Map(this.ids.map((each) => [each, 'other' as const]));
    this.sides = new Map([...sides, [id, sides.get(id) === 'one' ? 'other' : 'one']]);
  }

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
    const groups = splitGroups(groupsOf(this.ids, this.#network().rules), {
      one,
      other,
    }) as NodeId[][];
    const problem = await this.perform([{ do: 'partition', groups, style: this.style }]);
    // If it was rejected, the teacher can retry without drawing the line again.
    if (problem !== null && this.sides === null) this.sides = sides;
    if (problem === null) this.#onSplit();
  }

  /** Handles a key press on a focused node. Returns false if the key does nothing there. */
  nodeKey(key: string, id: NodeId): boolean {
    if (this.tool !== 'wall' && this.tool !== 'lasso') return false;
    if (key === ' ') this.toggle(id);
    else if (key === 'Enter') void this.split();
    else return false;
    return true;
  }

  cancel(): void {
    if (this.tool !== 'select') this.selectTool('select');
    else this.selection.clear();
    this.problem = null;
  }

  #clearSplit(): void {
    this.sides = null;
    this.stroke = [];
  }

  #allCut(directions: readonly LinkDirection[]): boolean {
    return directions.every((direction) => this.ruleOf(direction).cut === true);
  }
}
