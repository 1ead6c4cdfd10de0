import * as v from 'valibot';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import { refusalOf } from '#src/room/bad-change.ts';
import { someOptionsSchema } from '#src/room/protocol-options-schema.ts';
import type { Hidden } from '#src/room/hidden.ts';
import type { HiddenChange } from '#src/room/hiding.ts';
import { type RoomChange, type RoomState, INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { REFUSALS } from '#src/node/wire/refusals.ts';
import type { Refusal, SettingsUpdate } from '#src/node/wire/signaling-messages.ts';
import type { RoomConnection } from '../connection/room-connection.ts';
import type { Observer } from '../observer/observer.ts';
import { type LessonWriter, requestChange, sendDirectly } from './lesson-writer.ts';
import { UndoStack } from './undo-stack.ts';

/**
 * The server owns the room's state: the lesson, the faults of links and nodes, and the protocols' options (`choices`).
 * Every change raises the state's `version`. Its `editedIn` is the version of the teacher's last undoable change.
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

export const NO_LEAD: Refusal = { code: 'no-lead', message: REFUSALS['no-lead'] };

/** While the server is down, only the leading page is obeyed, so other pages ask that one. */
export type OfflineCommand =
  { readonly do: 'set hidden'; readonly hidden: Hidden } | { readonly do: 'order'; readonly order: NodeOrder };

/**
 * Everything but the lesson that a teacher's page can change in its room. Commands go through the server. While it's
 * down, what is hidden and orders to nodes go over the leading page's own links.
 */
export class RoomCommands {
  /** Called when the teacher has changed the room's state or told a node to do something. */
  onTeacherChange: () => void = () => {};
  /** Passes a command on to the leading page. */
  forwardToLead: (command: OfflineCommand) => Promise<Refusal | null> = () => Promise.resolve(NO_LEAD);
  readonly #connection: RoomConnection<RoomState>;
  readonly #writer: LessonWriter;
  readonly #undoStack = new UndoStack();
  /** The newest state, and the last one before the teacher's latest change. Steps of a lab don't count as changes. */
  #roomStates = { newest: INITIAL_ROOM_STATE, beforeEdit: INITIAL_ROOM_STATE };
  readonly #hideQueue = new TaskQueue();

  constructor(observer: Observer, writer: LessonWriter) {
    this.#writer = writer;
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
    const answer = await this.#connection.signaling.request('settings', { ...settings, listed: this.#listedNodes() });
    // The method `room` applies the new settings, as if the server had announced them.
    if (answer.ok) this.#connection.room(answer.room);
    return answer.ok ? null : answer.refusal.message;
  }

  async removeNodes(ids: readonly NodeId[]): Promise<string | null> {
    const answer = await this.#connection.signaling.request('remove', { ids: [...ids], listed: this.#listedNodes() });
    return answer.ok ? null : answer.refusal.message;
  }

  /** The nodes that the teacher's page shows. If the room is locked, the server lets only these return. */
  #listedNodes(): NodeId[] {
    return this.#connection.mesh.members().flatMap(({ id, role }) => (role === 'node' ? id : []));
  }

  async endRoom(): Promise<string | null> {
    const answer = await this.#connection.signaling.request('end');
    return answer.ok ? null : answer.refusal.message;
  }

  async changeRoom(change: RoomChange): Promise<Refusal | null> {
    // From a console, `rules` may not be a list. The server rejects that.
    if (change.do === 'links' && Array.isArray(change.rules) && change.rules.length === 0) return null;
    // A fault that the teacher makes just after opening a lab mustn't be healed by that opening.
    await this.#writer.settled();
    // The nodes are ahead of a server that refuses the lesson, so they would ignore its next version.
    if (this.#writer.problem !== null) return { code: 'not-saved', message: this.#writer.problem };
    const { editedIn } = this.#connection.roomState;
    const refusal = await requestChange(this.#connection, change);
    const { roomState } = this.#connection;
    if (refusal !== null || roomState.editedIn === editedIn) return refusal;
    this.#undoStack.push(this.#roomStates.beforeEdit, roomState);
    this.onTeacherChange();
    return null;
  }

  /** Makes this page the one that leads the lesson. With `isOffer`, it only does so if no other page leads. */
  async takeLead({ isOffer = false } = {}): Promise<Refusal | null> {
    const unconfirmed = this.#writer.inheritedWrites();
    const answer = await this.#connection.signaling.request('take-lead', { isOffer, unconfirmed });
    return answer.ok ? null : answer.refusal;
  }

  /**
   * Changes which of the students' names and texts are hidden from the class. Each change replaces the whole list, so
   * it waits for the one before. It also works while the server is down.
   */
  changeHidden(hiding: HiddenChange): Promise<Refusal | null> {
    return this.#hideQueue.add(async () => {
      const before = this.#writer.withOwnWrites(this.#connection.roomState).choices.hidden;
      const choices = { hidden: hiding(before) };
      const { issues } = v.safeParse(someOptionsSchema, choices);
      if (issues) return refusalOf(issues[0]);
      if (this.#writer.isLeading) return this.carryOutAsLead({ do: 'set hidden', ...choices });
      const { connected } = this.#connection.signaling;
      return connected
        ? this.changeRoom({ do: 'choose', choices })
        : this.forwardToLead({ do: 'set hidden', ...choices });
    });
  }

  async carryOutAsLead(command: OfflineCommand): Promise<Refusal | null> {
    if (command.do === 'order') return this.sendLabOrder(command.order);
    this.#writer.write({ choices: { hidden: command.hidden } });
    await this.#writer.settled();
    return null;
  }

  async undo(): Promise<Refusal | null> {
    const change = this.#undoStack.nextUndo(this.#connection.roomState);
    const refusal = change ? await requestChange(this.#connection, change) : NOTHING_TO_UNDO;
    if (refusal !== null) return refusal;
    this.#undoStack.pop(this.#connection.roomState);
    this.onTeacherChange();
    return null;
  }

  /** Tells a node to do something once, such as to crash, on the teacher's behalf. */
  async sendTeacherOrder(order: NodeOrder): Promise<Refusal | null> {
    const refusal = await this.sendLabOrder(order);
    if (refusal === null) this.onTeacherChange();
    return refusal;
  }

  /** Sends an order that's part of an activity, so it doesn't count as the teacher's own change. */
  async sendLabOrder(order: NodeOrder): Promise<Refusal | null> {
    // The node must have the step that the order belongs to.
    await this.#writer.settled();
    const { signaling } = this.#connection;
    if (signaling.connected) {
      const answer = await signaling.request('act', order);
      return answer.ok ? null : answer.refusal;
    }
    if (!this.#writer.isLeading) return this.forwardToLead({ do: 'order', order });
    sendDirectly(this.#connection, order.id, { act: order });
    return SENT_WITHOUT_SERVER;
  }
}
