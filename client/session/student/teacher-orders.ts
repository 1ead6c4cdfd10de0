import { faultsOf } from '#src/room/faults.ts';
import { teamLabOf, liveOf } from '#src/room/lesson.ts';
import { hopsOf } from '#src/room/live/hops.ts';
import type { OrderRefusal } from '#src/room/order-refusals.ts';
import { type StudentRoomState, INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import type { NodeOrder, NodeCondition } from '#src/node/network/node-condition.ts';
import type { NodeOptions } from '#src/room/protocol-options.ts';
import type { RuledTransport } from '#src/node/network/ruled-transport.ts';
import { activeFaultsOf, titleOfOrder } from '#src/room/titles/node-titles.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { ActiveFaults } from '#src/node/trace/event.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Mesh } from '../../platform/webrtc/mesh.ts';
import type { Timers } from '../../platform/time/timers.ts';
import type { NodeLifecycle } from './node-lifecycle.ts';
import type { StudentFaults } from './student-faults.ts';
import type { TabActivity } from './tab-activity.ts';

/** The parts of `StudentNode` that orders act on. */
interface OrderedTab {
  readonly transport: RuledTransport;
  readonly roomConnection: { readonly mesh: Pick<Mesh, 'applyRules'>; readonly timers: Pick<Timers, 'after'> };
  readonly lifecycle: NodeLifecycle<unknown>;
  readonly activity: TabActivity | null;
  readonly studentFaults: Pick<StudentFaults, 'applyRoomState' | 'addTo'>;
  /** Keeps the node off the network for as long as anybody has unplugged it, and then puts it back. */
  updatePlug(): void;
  setOptions(choices: NodeOptions): void;
  /** Edits the shared board, as the student would. */
  editBoard(actions: readonly unknown[]): Promise<string | null>;
}

/** How long to wait before a crash that follows a send: a tab that dies at once loses what it hasn't sent yet. */
const SEND_FLUSH_MS: Milliseconds = 1_000;

const NO_FAULTS_JSON = JSON.stringify(activeFaultsOf('' as NodeId, INITIAL_ROOM_STATE));

/**
 * Carries out the teacher's orders in a student's tab. Lasting faults, such as cut links or a skewed clock, come with
 * the room's state. Single orders, such as to crash, come one by one. Both are recorded in the node's trace.
 */
export class TeacherOrders {
  /** Its `rules` and `conditions` include this node's share of the walls. */
  roomState: StudentRoomState = INITIAL_ROOM_STATE;
  options: NodeOptions = INITIAL_ROOM_STATE.choices;
  /** The sum of all jumps of the wall clock that the teacher has ordered. */
  jumpedMs: Milliseconds = 0;
  /** Whether the latest pause or crash was the teacher's doing, not the student's. */
  stoppedByTeacher = false;

  readonly #tab: OrderedTab;
  /** This node's faults in JSON, as the current incarnation has last recorded them. */
  #recordedFaultsJson = NO_FAULTS_JSON;

  constructor(tab: OrderedTab) {
    this.#tab = tab;
  }

  /** The lasting faults that the teacher has set for this node itself, rather than for its links. */
  get condition(): Omit<NodeCondition, 'id'> {
    const { self } = this.#tab.transport;
    return this.roomState.conditions.find(({ id }) => id === self) ?? {};
  }

  applyRoomState(sharedState: StudentRoomState): void {
    const { transport, lifecycle } = this.#tab;
    const roomState = { ...sharedState, ...faultsOf(sharedState, transport.self) };
    const { version, rules, lesson, title, at } = roomState;
    const [lab, live] = [teamLabOf(lesson), liveOf(lesson)];
    // The transport refuses a state that isn't newer than the one it has.
    if (!transport.apply({ ...roomState, rules: [...rules, ...(lab?.links ?? [])] })) return;
    const isNoticeable = title !== this.roomState.title || at !== this.roomState.at;
    this.roomState = roomState;
    const hops = live && hopsOf(live, transport.self);
    const labTeams = lab && !lab.playsOverOverlay ? [...lab.groups, ...lab.teams] : [];
    this.options = {
      ...roomState.choices,
      live,
      teams: hops ? [[transport.self, ...hops.keys()]] : labTeams,
      keepsLinks: lab?.phase === 'play' && lab.playsOverOverlay,
    };
    transport.restrictTo(hops);
    const { wallOffsetMs = 0, driftPpm = 0 } = this.condition;
    lifecycle.wallClock.setOffset(wallOffsetMs);
    if (driftPpm !== lifecycle.wallClock.driftPpm) lifecycle.drift(driftPpm);
    this.#tab.updatePlug();
    this.#tab.roomConnection.mesh.applyRules(transport.rules);
    this.#tab.studentFaults.applyRoomState(roomState);
    this.#tab.setOptions(this.options);
    if (isNoticeable || JSON.stringify(this.#faults()) !== this.#recordedFaultsJson)
      this.#record(lifecycle.node, title, version);
  }

  /** Records the faults that still apply in a new incarnation's trace. A room that was never changed has no title. */
  onNodeStarted(node: Node): void {
    this.stoppedByTeacher = false;
    this.#recordedFaultsJson = NO_FAULTS_JSON;
    const { title, version } = this.roomState;
    if (title !== '') this.#record(node, title, version);
    else if (JSON.stringify(this.#faults()) !== NO_FAULTS_JSON) this.#record(node, 'its own faults stay', null);
  }

  /** Records a fault that a student has made or undone at this node. */
  record(title: string): void {
    this.#record(this.#tab.lifecycle.node, title, null);
  }

  /**
   * Carries out a single order. Returns null when it's done, or a sentence that says why it failed. The teacher only
   * gets that sentence if it's an `OrderRefusal`.
   */
  carryOut(order: NodeOrder): string | null | Promise<string | null> {
    const { lifecycle, activity } = this.#tab;
    const refusal = refusalOf(order, lifecycle.state);
    if (refusal !== null) return refusal;
    // `under` would list the node's lasting faults. It's null because a single order doesn't change them.
    const orderEvent = { title: titleOfOrder(order), version: null, under: null };
    const { node } = lifecycle;
    const isEmptyEdit = order.do === 'edit' && order.actions.length === 0;
    if (!isEmptyEdit) node?.recordOrder(orderEvent);
    switch (order.do) {
      case 'edit':
        return this.#tab.editBoard(order.actions);
      case 'jump':
        lifecycle.wallClock.jump(order.byMs);
        this.jumpedMs += order.byMs;
        break;
      case 'pause':
        this.stoppedByTeacher = true;
        lifecycle.pause(order.ms);
        break;
      case 'decide':
        activity?.decideWhenAsked(order.question, order.choice as Json);
        break;
      case 'crash':
        // `onceSent` is a kind of message. With it, the crash waits until the node has sent one.
        if (order.onceSent === undefined) this.#crash(order);
        else activity?.onceSent(order.onceSent, () => this.#after(SEND_FLUSH_MS, () => this.#crash(order)));
        break;
      case 'restart':
        // A crashed node can only record the order after its restart.
        void lifecycle.restart(order.keepDisk).then(() => node ?? lifecycle.node?.recordOrder(orderEvent));
    }
    return null;
  }

  #crash({ forMs, keepDisk = true }: Extract<NodeOrder, { do: 'crash' }>): void {
    const { lifecycle } = this.#tab;
    this.stoppedByTeacher = true;
    lifecycle.crash();
    if (forMs === undefined) return;
    this.#after(forMs, () => {
      // Its student may have restarted it earlier.
      if (lifecycle.state === 'crashed') void lifecycle.restart(keepDisk);
    });
  }

  #after(ms: Milliseconds, callback: () => void): void {
    this.#tab.roomConnection.timers.after(ms, callback);
  }

  #faults(): ActiveFaults {
    return this.#tab.studentFaults.addTo(activeFaultsOf(this.#tab.transport.self, this.roomState));
  }

  /**
   * Records a change in the node's trace, with all faults that now apply if they differ from the last record.
   *
   * @param version that of the room's state, or null if the change isn't part of that state
   */
  #record(node: Node | null, title: string, version: number | null): void {
    const activeFaults = this.#faults();
    const faultsJson = JSON.stringify(activeFaults);
    node?.recordOrder({ title, version, under: faultsJson === this.#recordedFaultsJson ? null : activeFaults });
    if (node !== null) this.#recordedFaultsJson = faultsJson;
  }
}

/** A sentence that says why a node in this state can't carry out the order. Null if it can. */
function refusalOf(order: NodeOrder, state: NodeLifecycle<unknown>['state']): OrderRefusal | null {
  switch (state) {
    case 'starting':
      return 'This tab is not a node yet.';
    case 'stopped':
      return 'This tab is closing.';
    case 'crashed':
      return ['jump', 'restart', 'decide'].includes(order.do) ? null : 'This node has crashed already.';
    case 'paused':
      return order.do === 'edit' ? 'This node is paused.' : null;
    case 'up':
      return null;
  }
}
