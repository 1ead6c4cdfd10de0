import * as v from 'valibot';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import { refusalOf } from '#src/room/bad-change.ts';
import { someOptionsSchema, type ProtocolOptions } from '#src/room/protocol-options.ts';
import type { HiddenChange } from '#src/room/hiding.ts';
import type { Activity } from '#src/room/activity/activity.ts';
import { type RoomChange, type RoomState, roomStateFor, INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { RefusalCode } from '#src/node/wire/refusals.ts';
import type { Refusal, SettingsUpdate } from '#src/node/wire/signaling-messages.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import type { RoomConnection, TeacherMessage } from '../connection/room-connection.ts';
import type { Observer } from '../observer/observer.ts';
import { UndoStack } from './undo-stack.ts';

/**
 * The server owns the room's state: the faults of links and nodes, the protocols' options (`choices`), and the
 * activity, which is the open lab or question (`choices.lesson`). Every change raises the state's `version`. Its
 * `editedIn` is the version of the teacher's last undoable change.
 */

const NOTHING_TO_UNDO: Refusal = {
  code: 'changed-meanwhile',
  message: 'There is nothing that this page could take back.',
};

/** The server is down, so the page has sent the order over its own link, and can't know whether it worked. */
const SENT_WITHOUT_SERVER: Refusal = {
  code: 'closing',
  message: 'The server does not answer. The node was told by this page.',
};

/** After these refusals, this page and the server may have different activities. */
const OUT_OF_SYNC_CODES: ReadonlySet<RefusalCode> = new Set(['changed-meanwhile', 'closing', 'too-fast', 'not-saved']);

/** After such a refusal, the page waits this long for a newer state that may be on its way, and then resyncs. */
const RESYNC_AFTER_MS: Milliseconds = 1_000;

/**
 * Everything that a teacher's page can change in its room. Commands go through the server. While it's down, changes of
 * the activity and of what is hidden, and orders to nodes, go over this page's own links.
 */
export class RoomCommands {
  /** Called when the teacher has changed the room's state or told a node to do something. */
  onTeacherChange: () => void = () => {};
  readonly #observer: Observer;
  readonly #connection: RoomConnection;
  readonly #undoStack = new UndoStack();
  /** The newest state, and the last one before the teacher's latest change. Steps of a lab don't count as changes. */
  #roomStates = { newest: INITIAL_ROOM_STATE, beforeEdit: INITIAL_ROOM_STATE };
  /** The state that this page had when the server last refused its activity. Null if no resync is due. */
  #stateAtRefusal: RoomState | null = null;
  readonly #hideQueue = new TaskQueue();

  constructor(observer: Observer) {
    this.#observer = observer;
    this.#connection = observer.roomConnection;
  }

  /** Must be called with each new state of the room, so that a change can be undone. */
  onRoomState(roomState: RoomState): void {
    const { newest, beforeEdit } = this.#roomStates;
    this.#roomStates = { newest: roomState, beforeEdit: roomState.editedIn === newest.editedIn ? beforeEdit : newest };
  }

  get canUndo(): boolean {
    return this.#undoStack.nextUndo(this.#connection.roomState) !== null;
  }

  async changeSettings(settings: SettingsUpdate): Promise<string | null> {
    const answer = await this.#connection.signaling.settings({ ...settings, listed: this.#listedNodes() });
    // The method `room` applies the new settings, as if the server had announced them.
    if (answer.ok) this.#connection.room(answer.room);
    return answer.ok ? null : answer.refusal.message;
  }

  async removeNodes(ids: readonly NodeId[]): Promise<string | null> {
    const answer = await this.#connection.signaling.remove(ids, this.#listedNodes());
    return answer.ok ? null : answer.refusal.message;
  }

  /** The nodes that the teacher's page shows. If the room is locked, the server lets only these return. */
  #listedNodes(): NodeId[] {
    return this.#connection.mesh.members().flatMap(({ id, role }) => (role === 'node' ? id : []));
  }

  async endRoom(): Promise<string | null> {
    const answer = await this.#connection.signaling.end();
    return answer.ok ? null : answer.refusal.message;
  }

  async changeRoom(change: RoomChange): Promise<Refusal | null> {
    // From a console, `rules` may not be a list. The server rejects that.
    if (change.do === 'links' && Array.isArray(change.rules) && change.rules.length === 0) return null;
    const { editedIn } = this.#connection.roomState;
    const answer = await this.#connection.signaling.changeRoom(change);
    if (!answer.ok) return answer.refusal;
    // The server also broadcasts the new state, so this page may have it already.
    this.#connection.receiveRoomState(answer.roomState);
    if (answer.roomState.editedIn === editedIn) return null;
    this.#undoStack.push(this.#roomStates.beforeEdit, answer.roomState);
    this.onTeacherChange();
    return null;
  }

  /**
   * Advances the activity, which can't be undone. While the server is down, this page tells all nodes itself.
   * @param boardEdition a higher number begins an empty shared board. Without the server, the round uses the old board
   */
  async advanceActivity(activity: Activity, boardEdition?: number): Promise<Refusal | null> {
    if (!this.#connection.signaling.connected) return this.#setOptionsOffline({ lesson: activity });
    return this.#sendActivity({ do: 'choose', choices: { lesson: activity, ...(boardEdition && { boardEdition }) } });
  }

  /**
   * Changes which of the students' names and texts are hidden from the class. Each change replaces the whole list, so
   * it waits for the one before. It also works while the server is down.
   */
  changeHidden(hiding: HiddenChange): Promise<Refusal | null> {
    return this.#hideQueue.add(() => {
      const choices = { hidden: hiding(this.#connection.roomState.choices.hidden) };
      const { issues } = v.safeParse(someOptionsSchema, choices);
      if (issues) return refusalOf(issues[0]);
      const { connected } = this.#connection.signaling;
      return connected ? this.changeRoom({ do: 'choose', choices }) : this.#setOptionsOffline(choices);
    });
  }

  #setOptionsOffline(changedOptions: Partial<ProtocolOptions>): null {
    const roomState = this.#connection.roomState;
    const choices = { ...roomState.choices, ...changedOptions };
    this.#connection.receiveRoomState({ ...roomState, version: roomState.version + 1, choices, at: trueTime() });
    for (const id of this.#observer.linkedNodes()) this.sendStateDirectly(id);
    return null;
  }

  async #sendActivity(change: RoomChange): Promise<Refusal | null> {
    const roomConnection = this.#connection;
    const roomState = roomConnection.roomState;
    const answer = await roomConnection.signaling.changeRoom(change);
    if (answer.ok) roomConnection.receiveRoomState(answer.roomState);
    else if (OUT_OF_SYNC_CODES.has(answer.refusal.code)) this.#resyncUnlessReplaced(roomState);
    return answer.ok ? null : answer.refusal;
  }

  /**
   * Joins the room again, unless a newer state arrives soon. That fetches the server's state, and
   * `updateServerAfterOutage` then sends this page's if it's the newer one.
   */
  #resyncUnlessReplaced(roomState: RoomState): void {
    const isScheduled = this.#stateAtRefusal !== null;
    this.#stateAtRefusal = roomState;
    if (isScheduled) return;
    this.#connection.timers.after(RESYNC_AFTER_MS, () => {
      if (this.#connection.roomState === this.#stateAtRefusal) void this.#connection.join();
      this.#stateAtRefusal = null;
    });
  }

  /** Sends a node its part of the room's state, unless the server is up and does so itself. */
  sendStateDirectly(id: NodeId): void {
    if (this.#connection.signaling.connected) return;
    this.#sendDirectly(id, { roomState: roomStateFor(id, this.#connection.roomState) });
  }

  #sendDirectly(id: NodeId, message: TeacherMessage): void {
    this.#connection.mesh.link(id)?.sendManagement({ type: 'teach', body: message as Json });
  }

  /**
   * After an outage, brings the server up to date if the class has advanced without it. The page and the server may
   * have reached the same version with different states, so the activity and the hidden texts are compared instead.
   */
  async updateServerAfterOutage(): Promise<void> {
    const roomConnection = this.#connection;
    const roomState = roomConnection.roomState;
    const { lesson: localActivity, hidden } = roomState.choices;
    const serverOptions = roomConnection.admission?.roomState.choices;
    const differ = (a: unknown, b: unknown) => JSON.stringify(a) !== JSON.stringify(b);
    const choices = {
      ...(localActivity !== null &&
        differ(localActivity, serverOptions?.lesson) && {
          // `turn` is the activity's own version number, which must exceed the server's.
          lesson: { ...localActivity, turn: Math.max(localActivity.turn, (serverOptions?.lesson?.turn ?? 0) + 1) },
        }),
      ...(serverOptions && differ(hidden, serverOptions.hidden) && { hidden }),
    };
    // `since` tells the server the version that the tabs have reached without it.
    if (Object.keys(choices).length > 0) await this.#sendActivity({ do: 'choose', choices, since: roomState.version });
  }

  async undo(): Promise<Refusal | null> {
    const change = this.#undoStack.nextUndo(this.#connection.roomState);
    if (!change) return NOTHING_TO_UNDO;
    const answer = await this.#connection.signaling.changeRoom(change);
    if (!answer.ok) return answer.refusal;
    this.#undoStack.pop(answer.roomState);
    this.#connection.receiveRoomState(answer.roomState);
    this.onTeacherChange();
    return null;
  }

  /** Tells a node to do something once, such as to crash, on the teacher's behalf. */
  async sendTeacherOrder(order: NodeOrder): Promise<Refusal | null> {
    const refusal = await this.sendLabOrder(order);
    if (refusal === null) this.onTeacherChange();
    return refusal;
  }

  /** Sends an order that's part of a lab or a guided exercise, so it doesn't count as the teacher's own change. */
  async sendLabOrder(order: NodeOrder): Promise<Refusal | null> {
    if (!this.#connection.signaling.connected) {
      this.#sendDirectly(order.id, { act: order });
      return SENT_WITHOUT_SERVER;
    }
    const answer = await this.#connection.signaling.act(order);
    return answer.ok ? null : answer.refusal;
  }
}
