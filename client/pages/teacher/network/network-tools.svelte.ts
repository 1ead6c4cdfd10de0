import type { NodeId } from '#src/node/vocabulary.ts';
import { classWallOf, faultLookupOf } from '#src/room/class-faults.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import type { RoomState } from '#src/room/room-state.ts';
import type { PartitionStyle } from '../../../session/teacher/teacher-snapshot.ts';
import { groupsOf, withWallAround } from '../../../views/stage/class-groups.ts';
import type { Selection } from '../../../views/stage/stage-state.svelte.ts';
import { type ChangeOrOrder, type RoomActions, type RuleLookup, sendInOrder } from './network-changes.ts';
import type { Preset, PresetTarget } from './presets.ts';

/** Long enough to read which faults a heal has left. The sentence keeps the tools on the projector, so it mustn't stay. */
const REMAINING_FAULTS_SHOWN_MS = 5_000;

/** Gives the selected nodes or link their faults, and takes those away again. A wall is a partition. */
export class NetworkTools {
  /** Why the latest change has failed. It's shown next to the tools. */
  problem = $state<string | null>(null);
  readonly selection: Selection;
  readonly #roomState: () => RoomState;
  readonly #actions: () => RoomActions;

  /** The ids of all nodes, sorted by the nodes' names. */
  readonly nodeIds: readonly NodeId[] = $derived.by(() => this.#nodes().map(({ id }) => id));
  readonly #nodes: () => readonly { readonly id: NodeId }[];
  /** Each snapshot has a new state, but these two stay the same objects until they change. */
  readonly #rules = $derived.by(() => this.#roomState().rules);
  readonly #wall = $derived.by(() => this.#roomState().wall);
  /** Looks up the rules that the teacher has set, without those of an open lab. */
  readonly ruleOf: RuleLookup = $derived.by(() => {
    const { between } = faultLookupOf(this.#rules, [this.#wall]);
    return ({ from, to }) => between(from, to);
  });

  constructor(
    selection: Selection,
    nodes: () => readonly { readonly id: NodeId }[],
    roomState: () => RoomState,
    actions: () => RoomActions,
  ) {
    this.selection = selection;
    this.#nodes = nodes;
    this.#roomState = roomState;
    this.#actions = actions;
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

  /** Puts a wall between the selected nodes and all others, on top of any that the class already has. */
  async wallOffSelection(style: PartitionStyle): Promise<void> {
    const groups = withWallAround(
      groupsOf(this.nodeIds, this.#rules, this.#wall ? [this.#wall] : []),
      this.selection.nodes,
    );
    // If the wall is rejected, the teacher can retry without selecting its nodes again.
    if ((await this.sendAndReport([{ do: 'partition', groups, style }])) === null) this.selection.clear();
  }

  cancel(): void {
    this.selection.clear();
    this.problem = null;
  }
}

/** Healing only clears the teacher's and the students' faults. Null if the activity has none of its own. */
function remainingFaultsText(roomState: RoomState): string | null {
  if (classWallOf(roomState)) return 'The board’s own wall stays until ‘Next’ heals it.';
  return teamLabOf(roomState.lesson)?.links.length ? 'The lab’s own faults stay until its round ends.' : null;
}
