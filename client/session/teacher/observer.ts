import type { Lesson } from '#src/room/lesson/lesson.ts';
import { type NetworkChange, type RoomState, seenBy, UNTOUCHED } from '#src/room/room-state.ts';
import type { NodeOrder } from '#src/network/node-condition.ts';
import { isFullMesh } from '#src/room/choices.ts';
import type { TraceEvent } from '#src/trace/event.ts';
import type { Json, Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import type { Report } from '#src/wire/link-messages.ts';
import type { RefusalCode } from '#src/wire/refusals.ts';
import type { Refusal, Settings } from '#src/wire/signaling-messages.ts';
import { pageNetwork } from '../../platform/in-page/this-page.ts';
import { openRecordingStore } from '../../platform/storage/recording-store.ts';
import { fileName, saveFile } from '../../platform/save-file.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import { beliefsOf, type ClassBeliefs } from '../observing/beliefs.ts';
import { byName } from '../by-name.ts';
import { Classmates } from '../classmates/classmates.ts';
import { tabDevice } from '../device.ts';
import { Recording } from './trace/recording.ts';
import { RoomConnection, type TeacherMessage } from '../room-connection.ts';
import type { Observed } from '../observing/scene.ts';
import type { ObservedLink, ObservedNode, LinkQueue } from '../observing/observed.ts';
import { EventCollector } from './trace/event-collector.ts';
import { UnlinkedNodes } from './unlinked-nodes.ts';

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

export interface ObserverOptions {
  readonly room: RoomCode;
  readonly key?: string;
  readonly name: string;
  /** False for a class that only lasts as long as this page. Then nothing about it is stored. */
  readonly keepsRecords?: boolean;
  readonly changed: () => void;
}

/** Watches the whole mesh from outside. It's linked to every node, but isn't one itself. */
export class Observer {
  readonly roomConnection: RoomConnection;
  readonly collector = new EventCollector({
    trueTime,
    linked: () => this.#linkedNodes(),
    subscribe: (node, watch) => this.roomConnection.mesh.link(node)?.sendManagement(watch),
    onEvent: (event) => {
      this.recording?.event(event);
      this.#listener?.(event);
    },
    onSummary: (node, summary) => this.recording?.account(node, summary),
  });
  readonly unlinked: UnlinkedNodes;
  readonly keepsRecords: boolean;
  /** Null if the page only watches, or keeps no records. */
  readonly recording: Recording | null;
  #reports = new Map<NodeId, Report>();
  /** What each node has reported about its link to each other one. */
  #linkReports = new Map<NodeId, ReadonlyMap<NodeId, Report['links'][number]>>();
  readonly room: RoomCode;
  readonly classmates: Classmates;
  #listener: ((event: TraceEvent) => void) | null = null;
  /** Called when the teacher has changed the network or told a node to do something. */
  onChange: () => void = () => {};
  #undo = new UndoStack();
  /** The newest state, and the last one before the teacher's latest change. Steps of a lab don't count as changes. */
  #roomStates = { newest: UNTOUCHED, beforeEdit: UNTOUCHED };
  /** The state that this page had when the server last refused its lesson. Null if no resync is due. */
  #stateAtRefusal: RoomState | null = null;

  constructor({ room, key, name, keepsRecords = key !== undefined, changed }: ObserverOptions) {
    this.room = room;
    this.keepsRecords = keepsRecords;
    this.roomConnection = new RoomConnection({
      room,
      ...(key === undefined ? {} : { key }),
      kind: 'observer',
      device: tabDevice(room, 'observer', pageNetwork()),
      name: () => name,
      ready: () => {
        void this.recording?.start(room, this.roomConnection.mesh.self);
        if (key === undefined) return;
        this.classmates.restore();
        this.unlinked.start();
      },
      changed: () => {
        this.collector.rebalance();
        changed();
      },
      network: (roomState) => {
        const { newest, beforeEdit } = this.#roomStates;
        this.#roomStates = {
          newest: roomState,
          beforeEdit: roomState.editedIn === newest.editedIn ? beforeEdit : newest,
        };
      },
      admitted: () => {
        this.#reportUnlinked();
        void this.#catchUp();
      },
      telemetry: {
        linked: (to) => {
          this.collector.linked(to);
          this.#sendStateDirectly(to);
        },
        eventsReceived: (node, batch) => this.collector.receiveBatch(node, batch),
      },
      reported: (from, report) => {
        this.#reports.set(from, report);
        this.#linkReports.set(from, new Map(report.links.map((link) => [link.id, link])));
        changed();
      },
      // The link to a killed tab looks open for another 15 seconds. A living node reports again.
      memberDisconnected: (id) => this.#reports.delete(id),
    });
    const { timers, mesh } = this.roomConnection;
    this.classmates = new Classmates({ room, owner: () => mesh.self, changed });
    this.recording = keepsRecords ? new Recording({ timers, trueTime, openStore: openRecordingStore, changed }) : null;
    this.unlinked = new UnlinkedNodes({
      timers,
      unlinkedNow: () => this.#unlinkedNodes(),
      changed: () => {
        this.#reportUnlinked();
        changed();
      },
    });
  }

  get network(): RoomState {
    return this.roomConnection.roomState;
  }

  get canUndo(): boolean {
    return this.#undo.next(this.network) !== null;
  }

  /** The name of a node that may have left. The mesh only remembers recent ones, but the recording has all of them. */
  readonly formerNameOf = (id: NodeId): string | undefined =>
    this.roomConnection.mesh.nameOf(id) ?? this.recording?.nameOf(id);

  observed(): Observed {
    const nodes = this.nodes();
    return { nodes, links: this.#links(nodes) };
  }

  /** Sorted by name. Also drops the reports of nodes that have left. */
  nodes(): ObservedNode[] {
    const { mesh, signaling } = this.roomConnection;
    const members = mesh.members().filter((member) => member.role === 'node');
    const ids = new Set(members.map(({ id }) => id));
    for (const id of this.#reports.keys()) if (!ids.has(id)) this.#reports.delete(id);
    for (const { id, name } of members) this.recording?.name(id, name);
    return members
      .map(({ id, name, incarnation, plugged: wasPlugged, present }) => {
        const watched = mesh.link(id)?.open ?? false;
        const state = watched ? (this.#reports.get(id)?.state ?? null) : null;
        // Without the server, only a node's report says that its plug has come out or gone back in.
        const isReported =
          !signaling.connected && (state === 'unplugged' || state === 'joined' || state === 'isolated');
        const plugged = isReported ? state !== 'unplugged' : wasPlugged;
        const classmate = this.classmates.viewOf(id);
        const [isClassmate, habit] = [classmate !== undefined, classmate?.habit];
        return { id, name, incarnation, isClassmate, ...(habit && { habit }), plugged, present, watched, state };
      })
      .sort(byName);
  }

  #links(nodes: readonly ObservedNode[]): ObservedLink[] {
    const watched = new Set(nodes.filter((node) => node.watched).map((node) => node.id));
    return this.#pairs(nodes.map((node) => node.id).sort()).map(([a, b]) => {
      const atA = watched.has(a) ? this.#linkReport(a, b) : undefined;
      const atB = watched.has(b) ? this.#linkReport(b, a) : undefined;
      return {
        a,
        b,
        fromA: atA?.link ?? null,
        fromB: atB?.link ?? null,
        // The end that answered the call may not know that a relay is used.
        path: atB?.path === 'relay' ? 'relay' : (atA?.path ?? atB?.path ?? null),
        rttMs: atA?.rttMs ?? atB?.rttMs ?? null,
      };
    });
  }

  /** All pairs of nodes or, in a large class, only those with a link or a rule: 150 nodes make over 11,000 pairs. */
  #pairs(ids: readonly NodeId[]): readonly (readonly [NodeId, NodeId])[] {
    const { rules, choices } = this.network;
    if (isFullMesh(ids.length, choices)) return ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
    const later = new Map(ids.map((id) => [id, new Set<NodeId>()]));
    const add = (a: NodeId, b: NodeId) => later.has(a) && later.has(b) && later.get(a < b ? a : b)!.add(a < b ? b : a);
    for (const from of ids) for (const to of this.#linkReports.get(from)?.keys() ?? []) add(from, to);
    for (const { from, to } of [...rules, ...(choices.lesson?.links ?? [])]) add(from, to);
    return [...later].flatMap(([a, others]) => [...others].map((b) => [a, b] as const));
  }

  beliefs(nodes: readonly ObservedNode[]): ClassBeliefs {
    return beliefsOf(nodes, this.#reports);
  }

  queues(): LinkQueue[] {
    return [...this.#reports].flatMap(([from, { links }]) =>
      links.map(({ id, queuedBytes }) => ({ from, to: id, bytes: queuedBytes })),
    );
  }

  /** Tells the server which nodes have no links, so that it knows who can make way when the room is full. */
  #reportUnlinked(): void {
    const { signaling } = this.roomConnection;
    if (signaling.connected) void signaling.present({ unlinked: [...this.unlinked.ids] });
  }

  async changeRoom(settings: Settings): Promise<string | null> {
    const answer = await this.roomConnection.signaling.settings({ ...settings, listed: this.#listed() });
    if (answer.ok) this.roomConnection.room(answer.room);
    return answer.ok ? null : answer.refusal.message;
  }

  async remove(ids: readonly NodeId[]): Promise<string | null> {
    const answer = await this.roomConnection.signaling.remove(ids, this.#listed());
    return answer.ok ? null : answer.refusal.message;
  }

  /** The nodes that the teacher can see. A locked room lets no others return. */
  #listed(): NodeId[] {
    return this.roomConnection.mesh.members().flatMap(({ id, role }) => (role === 'node' ? id : []));
  }

  async end(): Promise<string | null> {
    const answer = await this.roomConnection.signaling.end();
    return answer.ok ? null : answer.refusal.message;
  }

  async exportRecording(): Promise<string | null> {
    if (!this.recording) return 'Only the teacher’s page records.';
    try {
      const { room, file } = await this.recording.export();
      saveFile(file, fileName(room, new Date(trueTime()), 'ndjson'));
      return null;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  }

  async changeNetwork(change: NetworkChange): Promise<Refusal | null> {
    // From a console, `rules` may not be a list. The server rejects that.
    if (change.do === 'links' && Array.isArray(change.rules) && change.rules.length === 0) return null;
    const { editedIn } = this.network;
    const answer = await this.roomConnection.signaling.network(change);
    if (!answer.ok) return answer.refusal;
    // The server also tells this page like any other, so the state may be here already.
    this.roomConnection.network(answer.roomState);
    if (answer.roomState.editedIn === editedIn) return null;
    this.#undo.push(this.#roomStates.beforeEdit, answer.roomState);
    this.onChange();
    return null;
  }

  /** Advances the lesson, which can't be undone. While the server is away, this page tells all nodes itself. */
  async advanceLesson(lesson: Lesson): Promise<Refusal | null> {
    const { roomConnection, network } = this;
    if (!roomConnection.signaling.connected) {
      const choices = { ...network.choices, lesson };
      roomConnection.network({ ...network, version: network.version + 1, choices, at: trueTime() });
      for (const id of this.#linkedNodes()) this.#sendStateDirectly(id);
      return null;
    }
    return this.#sendLesson({ do: 'choose', choices: { lesson } });
  }

  async #sendLesson(change: NetworkChange): Promise<Refusal | null> {
    const { roomConnection, network } = this;
    const answer = await roomConnection.signaling.network(change);
    if (answer.ok) roomConnection.network(answer.roomState);
    else if (OUT_OF_STEP.has(answer.refusal.code)) this.#resyncUnlessReplaced(network);
    return answer.ok ? null : answer.refusal;
  }

  /** Entering the room again brings the server's state, and `#catchUp` sends this page's if that one is newer. */
  #resyncUnlessReplaced(roomState: RoomState): void {
    const isDue = this.#stateAtRefusal !== null;
    this.#stateAtRefusal = roomState;
    if (isDue) return;
    this.roomConnection.timers.after(RESYNC_AFTER_MS, () => {
      if (this.network === this.#stateAtRefusal) void this.roomConnection.enter();
      this.#stateAtRefusal = null;
    });
  }

  #sendStateDirectly(id: NodeId): void {
    if (this.roomConnection.signaling.connected) return;
    this.#sendDirectly(id, { roomState: seenBy(id, this.network) });
  }

  #sendDirectly(id: NodeId, message: TeacherMessage): void {
    this.roomConnection.mesh.link(id)?.sendManagement({ type: 'teach', what: message as Json });
  }

  /**
   * After an outage, brings the server up to date if the class has advanced without it. Both may have counted up to the
   * same version with different lessons, so it's the lessons that are compared.
   */
  async #catchUp(): Promise<void> {
    const { network, roomConnection } = this;
    const [own, onServer] = [network.choices.lesson, roomConnection.admission?.network.choices.lesson];
    if (own === null || JSON.stringify(own) === JSON.stringify(onServer)) return;
    const lesson = { ...own, turn: Math.max(own.turn, (onServer?.turn ?? 0) + 1) };
    await this.#sendLesson({ do: 'choose', choices: { lesson }, since: network.version });
  }

  areLinked(teams: readonly (readonly NodeId[])[]): boolean {
    const isOpen = (a: NodeId, b: NodeId) => a === b || this.#linkReport(a, b)?.link === 'open';
    return teams.every((team) => team.every((a) => team.every((b) => isOpen(a, b))));
  }

  /** Sets the one listener that gets every event. It replaces any earlier one. */
  listen(listener: (event: TraceEvent) => void): void {
    this.#listener = listener;
  }

  async undo(): Promise<Refusal | null> {
    const change = this.#undo.next(this.network);
    if (!change) return NOTHING_TO_UNDO;
    const answer = await this.roomConnection.signaling.network(change);
    if (!answer.ok) return answer.refusal;
    this.#undo.pop(answer.roomState);
    this.roomConnection.network(answer.roomState);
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
    if (!this.roomConnection.signaling.connected) {
      this.#sendDirectly(act.id, { act });
      return SENT_WITHOUT_SERVER;
    }
    const answer = await this.roomConnection.signaling.act(act);
    return answer.ok ? null : answer.refusal;
  }

  /** Whether some of this page's simulated students are still loading, joining, or linking to this page. */
  get areClassmatesArriving(): boolean {
    const arrived = this.nodes().filter(({ state }) => state !== null && state !== 'joining');
    return this.classmates.areArriving(arrived.map(({ id }) => id));
  }

  #linkedNodes(): NodeId[] {
    const { mesh } = this.roomConnection;
    const members = mesh.members().filter((member) => member.role === 'node');
    return members.flatMap(({ id }) => (mesh.link(id)?.open ? [id] : []));
  }

  /** Neither this page nor any node that it's linked to has a link to these. */
  #unlinkedNodes(): NodeId[] {
    const linked = this.#linkedNodes();
    const reported = linked.flatMap((id) => this.#reports.get(id)?.links ?? []).filter(({ link }) => link === 'open');
    const known = new Set([...linked, ...reported.map(({ id }) => id)]);
    const members = this.roomConnection.mesh.members();
    return members.flatMap(({ id, role, present }) => (role === 'node' && present && !known.has(id) ? [id] : []));
  }

  #linkReport(at: NodeId, other: NodeId): Report['links'][number] | undefined {
    return this.#linkReports.get(at)?.get(other);
  }
}

/** More steps than a teacher remembers. Each holds a room's state, usually a small one, and 1 MB at most. */
export const MAX_UNDO_STEPS = 20;

/** Undoes this page's own changes, newest first, until somebody else changes the network. */
export class UndoStack {
  #before: RoomState[] = [];
  /** `editedIn` of the state after the last step. */
  #editedIn = 0;

  push(before: RoomState, after: RoomState): void {
    if (after.editedIn === before.editedIn || after.editedIn === this.#editedIn) return;
    if (before.editedIn !== this.#editedIn) this.#before = [];
    this.#editedIn = after.editedIn;
    this.#before.push(before);
    if (this.#before.length > MAX_UNDO_STEPS) this.#before.shift();
  }

  /** Null if there's nothing to undo, or somebody has changed the network since. */
  next(now: RoomState): NetworkChange | null {
    const before = this.#before.at(-1);
    if (!before || now.editedIn !== this.#editedIn) return null;
    const { rules, conditions, choices } = before;
    return { do: 'restore', editedIn: now.editedIn, rules, conditions, choices };
  }

  pop(after: RoomState): void {
    this.#before.pop();
    this.#editedIn = after.editedIn;
  }
}
