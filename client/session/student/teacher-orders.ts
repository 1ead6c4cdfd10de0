import { withSceneFaults } from '#src/room/shown-scene.ts';
import { type RoomState, withLessonRules, UNTOUCHED } from '#src/room/room-state.ts';
import type { NodeOrder, NodeCondition } from '#src/node/network/node-condition.ts';
import type { RoomChoices } from '#src/room/choices.ts';
import type { RuledTransport } from '#src/node/network/ruled-transport.ts';
import { faultsOf, titleOfAct } from '#src/room/titles/node-titles.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { ActiveFaults } from '#src/node/trace/event.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Mesh } from '../../platform/webrtc/mesh.ts';
import type { Timers } from '../../platform/time/timers.ts';
import type { NodeLifecycle } from './node-lifecycle.ts';
import type { StudentFaults } from './student-faults.ts';
import type { TabLesson } from './tab-lesson.ts';

interface OrderedTab {
  readonly transport: RuledTransport;
  readonly roomConnection: { readonly mesh: Pick<Mesh, 'applyRules'>; readonly timers: Pick<Timers, 'after'> };
  readonly lifecycle: NodeLifecycle<unknown>;
  readonly lesson: TabLesson | null;
  readonly studentFaults: Pick<StudentFaults, 'applyRoomState' | 'addTo'>;
  readonly nameOf: (id: NodeId) => string;
  updatePlug(): void;
  choose(choices: RoomChoices): void;
  edit(actions: readonly unknown[]): string | Promise<string | null>;
  startRumour(text: string): string | null;
  sendNote(text: string, to: NodeId): string | null;
}

/** How long to wait before a crash that follows a send: a tab that dies at once loses what it hasn't sent yet. */
const SENT_WITHIN_MS: Milliseconds = 1_000;

const NO_FAULTS = JSON.stringify(faultsOf('' as NodeId, UNTOUCHED));

/** Carries out the teacher's orders for this tab. Each is an event of the node. */
export class TeacherOrders {
  roomState: RoomState = UNTOUCHED;
  /** The sum of all jumps of the wall clock that the teacher has ordered. */
  jumpedMs: Milliseconds = 0;
  stoppedByTeacher = false;

  readonly #tab: OrderedTab;
  /** The faults for this node, as the current incarnation has recorded them. */
  #recordedFaults = NO_FAULTS;

  constructor(tab: OrderedTab) {
    this.#tab = tab;
  }

  get condition(): Omit<NodeCondition, 'id'> {
    const { self } = this.#tab.transport;
    return this.roomState.conditions.find(({ id }) => id === self) ?? {};
  }

  applyRoomState(ofRoom: RoomState): void {
    const { transport, lifecycle } = this.#tab;
    const roomState = withSceneFaults(ofRoom, transport.self);
    if (!transport.take(withLessonRules(roomState))) return;
    this.roomState = roomState;
    const { wallOffsetMs = 0, driftPpm = 0 } = this.condition;
    lifecycle.wall.setOffset(wallOffsetMs);
    if (driftPpm !== lifecycle.wall.driftPpm) lifecycle.drift(driftPpm);
    this.#tab.updatePlug();
    this.#tab.roomConnection.mesh.applyRules(transport.rules);
    this.#tab.studentFaults.applyRoomState(roomState);
    this.#tab.choose(roomState.choices);
    this.#record(lifecycle.node, roomState.title, roomState.version);
  }

  /** An incarnation starts with the faults that applied before. */
  onNodeStarted(node: Node): void {
    this.stoppedByTeacher = false;
    this.#recordedFaults = NO_FAULTS;
    const { title, version } = this.roomState;
    if (version > 0) this.#record(node, title, version);
    else if (JSON.stringify(this.#faults()) !== NO_FAULTS) this.#record(node, 'its own faults stay', null);
  }

  /** Records what a student has changed at this node alone. */
  record(title: string): void {
    this.#record(this.#tab.lifecycle.node, title, null);
  }

  /** Returns null when it's done, or a sentence that says why it failed. */
  act(act: NodeOrder): string | null | Promise<string | null> {
    const { lifecycle, lesson, nameOf } = this.#tab;
    const refusal = refusalOf(act, lifecycle.state);
    if (refusal !== null) return refusal;
    const order = { title: titleOfAct(act, nameOf), version: null, under: null };
    const { node } = lifecycle;
    const isEmptyEdit = act.do === 'edit' && act.actions.length === 0;
    if (!isEmptyEdit) node?.recordOrder(order);
    switch (act.do) {
      case 'edit':
        return this.#tab.edit(act.actions);
      case 'rumour':
        return this.#tab.startRumour(act.text);
      case 'note':
        return this.#tab.sendNote(act.text, act.to);
      case 'jump':
        lifecycle.wall.jump(act.byMs);
        this.jumpedMs += act.byMs;
        break;
      case 'pause':
        this.stoppedByTeacher = true;
        lifecycle.pause(act.ms);
        break;
      case 'decide':
        return lesson?.decide(act.question, act.choice as Json) ? null : 'This is not asked now.';
      case 'crash':
        if (act.onceSent === undefined) this.#crash(act);
        else lesson?.onceSent(act.onceSent, () => this.#after(SENT_WITHIN_MS, () => this.#crash(act)));
        break;
      case 'restart':
        // A crashed node can only record the order after its restart.
        void lifecycle.restart(act.keepDisk).then(() => node ?? lifecycle.node?.recordOrder(order));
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
    return this.#tab.studentFaults.addTo(faultsOf(this.#tab.transport.self, this.roomState));
  }

  #record(node: Node | null, title: string, version: number | null): void {
    const activeFaults = this.#faults();
    const serialised = JSON.stringify(activeFaults);
    node?.recordOrder({ title, version, under: serialised === this.#recordedFaults ? null : activeFaults });
    if (node !== null) this.#recordedFaults = serialised;
  }
}

function refusalOf(act: NodeOrder, state: NodeLifecycle<unknown>['state']): string | null {
  switch (state) {
    case 'starting':
      return 'This tab is not a node yet.';
    case 'stopped':
      return 'This tab is closing.';
    case 'crashed':
      return act.do === 'jump' || act.do === 'restart' ? null : 'This node has crashed already.';
    case 'paused':
      return ['edit', 'rumour', 'note'].includes(act.do) ? 'This node is paused.' : null;
    case 'up':
      return null;
  }
}
