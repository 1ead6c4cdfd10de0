import * as v from 'valibot';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import { refusalOf } from '#src/room/bad-change.ts';
import { someChoicesSchema, type RoomChoices } from '#src/room/choices.ts';
import type { Hiding } from '#src/room/hiding.ts';
import type { Lesson } from '#src/room/lesson/lesson.ts';
import { type NetworkChange, type RoomState, seenBy, UNTOUCHED } from '#src/room/room-state.ts';
import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { RefusalCode } from '#src/node/wire/refusals.ts';
import type { Refusal, Settings } from '#src/node/wire/signaling-messages.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import type { RoomConnection, TeacherMessage } from '../connection/room-connection.ts';
import type { Observer } from '../observer/observer.ts';
import { UndoStack } from './undo-stack.ts';

const NOTHING_TO_UNDO: Refusal = {
  code: 'changed-meanwhile',
  message: 'There is nothing that this page could take back.',
};

/** The server is away, so the page has sent the command itself, and can't know whether it worked. */
const SENT_WITHOUT_SERVER: Refusal = {
  code: 'closing',
  message: 'The server does not answer. The node was told by this page.',
};

/** After these refusals, this page and the server may have different lessons. */
const OUT_OF_STEP: ReadonlySet<RefusalCode> = new Set(['changed-meanwhile', 'closing', 'too-fast', 'not-saved']);

/** After such a refusal, the page waits this long for a newer state that may be on its way, and then resyncs. */
const RESYNC_AFTER_MS: Milliseconds = 1_000;

/** Everything that a teacher's page can change in its room. It goes through the server, or over the links without one. */
export class RoomCommands {
  /** Called when the teacher has changed the network or told a node to do something. */
  onChange: () => void = () => {};
  readonly #observer: Observer;
  readonly #connection: RoomConnection;
  readonly #undo = new UndoStack();
  /** The newest state, and the last one before the teacher's latest change. Steps of a lab don't count as changes. */
  #roomStates = { newest: UNTOUCHED, beforeEdit: UNTOUCHED };
  /** The state that this page had when the server last refused its lesson. Null if no resync is due. */
  #stateAtRefusal: RoomState | null = null;
  readonly #hidings = new TaskQueue();

  constructor(observer: Observer) {
    this.#observer = observer;
    this.#connection = observer.roomConnection;
  }

  /** Takes each new state of the room. */
  follow(roomState: RoomState): void {
    const { newest, beforeEdit } = this.#roomStates;
    this.#roomStates = { newest: roomState, beforeEdit: roomState.editedIn === newest.editedIn ? beforeEdit : newest };
  }

  get canUndo(): boolean {
    return this.#undo.next(this.#connection.roomState) !== null;
  }

  async changeRoom(settings: Settings): Promise<string | null> {
    const answer = await this.#connection.signaling.settings({ ...settings, listed: this.#listed() });
    if (answer.ok) this.#connection.room(answer.room);
    return answer.ok ? null : answer.refusal.message;
  }

  async remove(ids: readonly NodeId[]): Promise<string | null> {
    const answer = await this.#connection.signaling.remove(ids, this.#listed());
    return answer.ok ? null : answer.refusal.message;
  }

  /** The nodes that the teacher can see. A locked room lets no others return. */
  #listed(): NodeId[] {
    return this.#connection.mesh.members().flatMap(({ id, role }) => (role === 'node' ? id : []));
  }

  async end(): Promise<string | null> {
    const answer = await this.#connection.signaling.end();
    return answer.ok ? null : answer.refusal.message;
  }

  async changeNetwork(change: NetworkChange): Promise<Refusal | null> {
    // From a console, `rules` may not be a list. The server rejects that.
    if (change.do === 'links' && Array.isArray(change.rules) && change.rules.length === 0) return null;
    const { editedIn } = this.#connection.roomState;
    const answer = await this.#connection.signaling.network(change);
    if (!answer.ok) return answer.refusal;
    // The server also tells this page like any other, so the state may be here already.
    this.#connection.network(answer.roomState);
    if (answer.roomState.editedIn === editedIn) return null;
    this.#undo.push(this.#roomStates.beforeEdit, answer.roomState);
    this.onChange();
    return null;
  }

  /**
   * Advances the lesson, which can't be undone. While the server is away, this page tells all nodes itself.
   * @param boardEdition begins a new board. Without the server, the round adds to the old one
   */
  async advanceLesson(lesson: Lesson, boardEdition?: number): Promise<Refusal | null> {
    if (!this.#connection.signaling.connected) return this.#chooseWithoutServer({ lesson });
    return this.#sendLesson({ do: 'choose', choices: { lesson, ...(boardEdition && { boardEdition }) } });
  }

  /** Each change replaces all that is hidden, so it waits for the one before. It also works while the server is away. */
  hide(hiding: Hiding): Promise<Refusal | null> {
    return this.#hidings.add(() => {
      const choices = { hidden: hiding(this.#connection.roomState.choices.hidden) };
      const { issues } = v.safeParse(someChoicesSchema, choices);
      if (issues) return refusalOf(issues[0]);
      const { connected } = this.#connection.signaling;
      return connected ? this.changeNetwork({ do: 'choose', choices }) : this.#chooseWithoutServer(choices);
    });
  }

  #chooseWithoutServer(changed: Partial<RoomChoices>): null {
    const network = this.#connection.roomState;
    const choices = { ...network.choices, ...changed };
    this.#connection.network({ ...network, version: network.version + 1, choices, at: trueTime() });
    for (const id of this.#observer.linkedNodes()) this.sendStateDirectly(id);
    return null;
  }

  async #sendLesson(change: NetworkChange): Promise<Refusal | null> {
    const roomConnection = this.#connection;
    const network = roomConnection.roomState;
    const answer = await roomConnection.signaling.network(change);
    if (answer.ok) roomConnection.network(answer.roomState);
    else if (OUT_OF_STEP.has(answer.refusal.code)) this.#resyncUnlessReplaced(network);
    return answer.ok ? null : answer.refusal;
  }

  /** Entering the room again brings the server's state, and `catchUp` sends this page's if that one is newer. */
  #resyncUnlessReplaced(roomState: RoomState): void {
    const isDue = this.#stateAtRefusal !== null;
    this.#stateAtRefusal = roomState;
    if (isDue) return;
    this.#connection.timers.after(RESYNC_AFTER_MS, () => {
      if (this.#connection.roomState === this.#stateAtRefusal) void this.#connection.enter();
      this.#stateAtRefusal = null;
    });
  }

  /** Does nothing while there is a server, which sends the state itself. */
  sendStateDirectly(id: NodeId): void {
    if (this.#connection.signaling.connected) return;
    this.#sendDirectly(id, { roomState: seenBy(id, this.#connection.roomState) });
  }

  #sendDirectly(id: NodeId, message: TeacherMessage): void {
    this.#connection.mesh.link(id)?.sendManagement({ type: 'teach', what: message as Json });
  }

  /**
   * After an outage, brings the server up to date if the class has advanced without it. Both may have counted up to the
   * same version with different lessons, so it's the lessons that are compared, and what is hidden.
   */
  async catchUp(): Promise<void> {
    const roomConnection = this.#connection;
    const network = roomConnection.roomState;
    const { lesson: own, hidden } = network.choices;
    const onServer = roomConnection.admission?.network.choices;
    const differ = (a: unknown, b: unknown) => JSON.stringify(a) !== JSON.stringify(b);
    const choices = {
      ...(own !== null &&
        differ(own, onServer?.lesson) && {
          lesson: { ...own, turn: Math.max(own.turn, (onServer?.lesson?.turn ?? 0) + 1) },
        }),
      ...(onServer && differ(hidden, onServer.hidden) && { hidden }),
    };
    if (Object.keys(choices).length > 0) await this.#sendLesson({ do: 'choose', choices, since: network.version });
  }

  async undo(): Promise<Refusal | null> {
    const change = this.#undo.next(this.#connection.roomState);
    if (!change) return NOTHING_TO_UNDO;
    const answer = await this.#connection.signaling.network(change);
    if (!answer.ok) return answer.refusal;
    this.#undo.pop(answer.roomState);
    this.#connection.network(answer.roomState);
    this.onChange();
    return null;
  }

  async act(act: NodeOrder): Promise<Refusal | null> {
    const refusal = await this.order(act);
    if (refusal === null) this.onChange();
    return refusal;
  }

  /** Sends a command that's a step of a lab, so it doesn't count as the teacher's own change. */
  async order(act: NodeOrder): Promise<Refusal | null> {
    if (!this.#connection.signaling.connected) {
      this.#sendDirectly(act.id, { act });
      return SENT_WITHOUT_SERVER;
    }
    const answer = await this.#connection.signaling.act(act);
    return answer.ok ? null : answer.refusal;
  }
}
