import type { Lesson } from '#src/room/lesson.ts';
import { type NetworkChange, type NetworkDocument, seenBy, UNTOUCHED } from '#src/room/document.ts';
import type { NodeOrder } from '#src/network/node-condition.ts';
import { isFullMesh } from '#src/room/choices.ts';
import type { TraceEvent } from '#src/trace/event.ts';
import type { Json, Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import type { Report } from '#src/wire/link-messages.ts';
import type { RefusalCode } from '#src/wire/refusals.ts';
import type { Refusal, Settings } from '#src/wire/signaling-messages.ts';
import { openRecordingStore } from '../../platform/recording-store.ts';
import { fileName, saveFile } from '../../platform/save-file.ts';
import { trueTime } from '../../platform/true-time.ts';
import { beliefsOf } from '../beliefs.ts';
import { byName } from '../by-name.ts';
import type { Classmates } from '../student/classmates.ts';
import type { NetsplitConsole } from '../student/console.ts';
import { saveClassmateCount, loadClassmateCount } from './classmate-count.ts';
import { Recording } from './recording.ts';
import { RoomConnection, type TeacherMessage } from '../room-connection.ts';
import type { Observed } from '../scene.ts';
import type { Beliefs, ObservedLink, ObservedNode, LinkQueue } from '../snapshots.ts';
import { EventCollector } from './event-collector.ts';
import { UnlinkedNodes } from './unlinked-nodes.ts';

const NOTHING_TO_TAKE_BACK: Refusal = {
  code: 'changed-meanwhile',
  message: 'There is nothing that this page could take back.',
};

/** The page has sent the command itself, and can't know whether it worked. */
const NOBODY_ANSWERS: Refusal = {
  code: 'closing',
  message: 'The server does not answer. The node was told by this page.',
};

/** After these refusals, this page and the server may have different lessons. */
const OUT_OF_STEP: ReadonlySet<RefusalCode> = new Set(['changed-meanwhile', 'closing', 'too-fast', 'not-saved']);

/** A newer document that is on its way arrives within this time. */
const RESYNC_AFTER_MS: Milliseconds = 1_000;

export interface ObserverOptions {
  readonly room: RoomCode;
  readonly key?: string;
  readonly name: string;
  readonly changed: () => void;
}

/** Watches the whole mesh from outside. It's linked to every node, but isn't one itself. */
export class Observer {
  readonly roomConnection: RoomConnection;
  readonly watching = new EventCollector({
    trueTime,
    linked: () => this.#linkedNodes(),
    ask: (node, watch) => this.roomConnection.mesh.link(node)?.manage(watch),
    seen: (event) => {
      this.recording?.event(event);
      this.#listener?.(event);
    },
    accounted: (node, told) => this.recording?.account(node, told),
  });
  readonly unlinked: UnlinkedNodes;
  /** Null if the page only watches. */
  readonly recording: Recording | null;
  #reports = new Map<NodeId, Report>();
  /** What each node has reported about its link to each other one. */
  #ends = new Map<NodeId, ReadonlyMap<NodeId, Report['links'][number]>>();
  readonly room: RoomCode;
  #classmates: Promise<Classmates> | null = null;
  #here: Classmates | null = null;
  #listener: ((event: TraceEvent) => void) | null = null;
  /** Called when the teacher has changed the network or told a node to do something. */
  onChange: () => void = () => {};
  /** Includes those that are about to join. */
  classmatesHere = 0;
  #undo = new UndoStack();
  /** The newest document, and the last one before the teacher's latest change. Steps of a lab don't count as changes. */
  #documents = { newest: UNTOUCHED, beforeEdit: UNTOUCHED };
  /** The document that this page had when the server last refused its lesson. Null if no resync is due. */
  #doubted: NetworkDocument | null = null;

  constructor({ room, key, name, changed }: ObserverOptions) {
    this.room = room;
    this.roomConnection = new RoomConnection({
      room,
      ...(key === undefined ? {} : { key }),
      kind: 'observer',
      name: () => name,
      ready: () => {
        void this.recording?.start(room, this.roomConnection.mesh.self);
        if (key === undefined) return;
        this.#bringBack();
        this.unlinked.start();
      },
      changed: () => {
        this.watching.review();
        changed();
      },
      network: (document) => {
        const { newest, beforeEdit } = this.#documents;
        this.#documents = { newest: document, beforeEdit: document.editedIn === newest.editedIn ? beforeEdit : newest };
      },
      admitted: () => {
        this.#tellUnlinked();
        void this.#catchUp();
      },
      telemetry: {
        linked: (to) => {
          this.watching.linked(to);
          this.#teach(to);
        },
        eventsReceived: (by, batch) => this.watching.told(by, batch),
      },
      reported: (from, report) => {
        this.#reports.set(from, report);
        this.#ends.set(from, new Map(report.links.map((link) => [link.id, link])));
        changed();
      },
      // The link to a killed tab looks open for another 15 seconds. A living node reports again.
      lostSight: (id) => this.#reports.delete(id),
    });
    const { timers } = this.roomConnection;
    this.recording =
      key === undefined ? null : new Recording({ timers, trueTime, openStore: openRecordingStore, changed });
    this.unlinked = new UnlinkedNodes({
      timers,
      look: () => this.#unlinkedNodes(),
      changed: () => {
        this.#tellUnlinked();
        changed();
      },
    });
  }

  get network(): NetworkDocument {
    return this.roomConnection.document;
  }

  get canUndo(): boolean {
    return this.#undo.next(this.network) !== null;
  }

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
        const isClassmate = this.#here?.ids.includes(id) ?? false;
        return { id, name, incarnation, isClassmate, plugged, present, watched, state };
      })
      .sort(byName);
  }

  #links(nodes: readonly ObservedNode[]): ObservedLink[] {
    const watched = new Set(nodes.filter((node) => node.watched).map((node) => node.id));
    return this.#pairs(nodes.map((node) => node.id).sort()).map(([a, b]) => {
      const atA = watched.has(a) ? this.#end(a, b) : undefined;
      const atB = watched.has(b) ? this.#end(b, a) : undefined;
      return {
        a,
        b,
        fromA: atA?.link ?? null,
        fromB: atB?.link ?? null,
        // The called end may not know that a relay is used.
        path: atB?.path === 'relay' ? 'relay' : (atA?.path ?? atB?.path ?? null),
        rttMs: atA?.rttMs ?? atB?.rttMs ?? null,
      };
    });
  }

  /** All pairs, or in a large class those that have a link or a rule: a lecture would have 12,000. */
  #pairs(ids: readonly NodeId[]): readonly (readonly [NodeId, NodeId])[] {
    const { rules, choices } = this.network;
    if (isFullMesh(ids.length, choices)) return ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
    const later = new Map(ids.map((id) => [id, new Set<NodeId>()]));
    const add = (a: NodeId, b: NodeId) => later.has(a) && later.has(b) && later.get(a < b ? a : b)!.add(a < b ? b : a);
    for (const from of ids) for (const to of this.#ends.get(from)?.keys() ?? []) add(from, to);
    for (const { from, to } of [...rules, ...(choices.lesson?.links ?? [])]) add(from, to);
    return [...later].flatMap(([a, others]) => [...others].map((b) => [a, b] as const));
  }

  beliefs(nodes: readonly ObservedNode[]): Beliefs {
    return beliefsOf(nodes, this.#reports);
  }

  queues(): LinkQueue[] {
    return [...this.#reports].flatMap(([from, { links }]) =>
      links.map(({ id, queuedBytes }) => ({ from, to: id, bytes: queuedBytes })),
    );
  }

  /** So that the server knows who can make way when the room is full. */
  #tellUnlinked(): void {
    const { signaling } = this.roomConnection;
    if (signaling.connected) void signaling.present({ unlinked: [...this.unlinked.ids] });
  }

  async changeRoom(settings: Settings): Promise<string | null> {
    const answer = await this.roomConnection.signaling.settings(settings);
    if (answer.ok) this.roomConnection.room(answer.room);
    return answer.ok ? null : answer.refusal.message;
  }

  async remove(ids: readonly NodeId[]): Promise<string | null> {
    const answer = await this.roomConnection.signaling.remove(ids);
    return answer.ok ? null : answer.refusal.message;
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
    // The server also tells this page like any other, so the document may be here already.
    this.roomConnection.network(answer.document);
    if (answer.document.editedIn === editedIn) return null;
    this.#undo.made(this.#documents.beforeEdit, answer.document);
    this.onChange();
    return null;
  }

  /** Advances the lesson, which can't be undone. While the server is away, this page tells all nodes itself. */
  async advanceLesson(lesson: Lesson): Promise<Refusal | null> {
    const { roomConnection, network } = this;
    if (!roomConnection.signaling.connected) {
      const choices = { ...network.choices, lesson };
      roomConnection.network({ ...network, version: network.version + 1, choices, at: trueTime() });
      for (const id of this.#linkedNodes()) this.#teach(id);
      return null;
    }
    return this.#sendLesson({ do: 'choose', choices: { lesson } });
  }

  async #sendLesson(change: NetworkChange): Promise<Refusal | null> {
    const { roomConnection, network } = this;
    const answer = await roomConnection.signaling.network(change);
    if (answer.ok) roomConnection.network(answer.document);
    else if (OUT_OF_STEP.has(answer.refusal.code)) this.#resyncUnlessReplaced(network);
    return answer.ok ? null : answer.refusal;
  }

  /** Entering the room again brings the server's document, and `#catchUp` sends this page's if that one is newer. */
  #resyncUnlessReplaced(doubted: NetworkDocument): void {
    const isDue = this.#doubted !== null;
    this.#doubted = doubted;
    if (isDue) return;
    this.roomConnection.timers.after(RESYNC_AFTER_MS, () => {
      if (this.network === this.#doubted) void this.roomConnection.enter();
      this.#doubted = null;
    });
  }

  #teach(id: NodeId): void {
    if (this.roomConnection.signaling.connected) return;
    this.#say(id, { document: seenBy(id, this.network) });
  }

  #say(id: NodeId, what: TeacherMessage): void {
    this.roomConnection.mesh.link(id)?.manage({ type: 'teach', what: what as Json });
  }

  /**
   * After an outage, brings the server up to date if the class has advanced without it. Both may have counted up to the
   * same version with different lessons, so it's the lessons that are compared.
   */
  async #catchUp(): Promise<void> {
    const { network, roomConnection } = this;
    const [own, servers] = [network.choices.lesson, roomConnection.admission?.network.choices.lesson];
    if (own === null || JSON.stringify(own) === JSON.stringify(servers)) return;
    const lesson = { ...own, turn: Math.max(own.turn, (servers?.turn ?? 0) + 1) };
    await this.#sendLesson({ do: 'choose', choices: { lesson }, since: network.version });
  }

  areLinked(teams: readonly (readonly NodeId[])[]): boolean {
    const isOpen = (a: NodeId, b: NodeId) => a === b || this.#end(a, b)?.link === 'open';
    return teams.every((team) => team.every((a) => team.every((b) => isOpen(a, b))));
  }

  /** Replaces any earlier listener. */
  listen(listener: (event: TraceEvent) => void): void {
    this.#listener = listener;
  }

  async undo(): Promise<Refusal | null> {
    const change = this.#undo.next(this.network);
    if (!change) return NOTHING_TO_TAKE_BACK;
    const answer = await this.roomConnection.signaling.network(change);
    if (!answer.ok) return answer.refusal;
    this.#undo.taken(answer.document);
    this.roomConnection.network(answer.document);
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
      this.#say(act.id, { act });
      return NOBODY_ANSWERS;
    }
    const answer = await this.roomConnection.signaling.act(act);
    return answer.ok ? null : answer.refusal;
  }

  async classmates(count: number): Promise<NetsplitConsole[]> {
    this.#classmates ??= import('../student/classmates.ts').then(({ Classmates }) => new Classmates(this.room));
    const classmates = this.#here ?? (await this.#classmates);
    this.#here = classmates;
    const coming = classmates.setCount(count);
    this.#countClassmates(classmates);
    try {
      return await coming;
    } finally {
      this.#countClassmates(classmates);
    }
  }

  /** Whether some of this page's simulated students are still loading, joining, or linking to this page. */
  get areClassmatesArriving(): boolean {
    if (this.#here === null) return this.#classmates !== null;
    const arrived = this.nodes().filter(({ state }) => state !== null && state !== 'joining');
    return this.#here.expected.some((id) => !arrived.some((node) => node.id === id));
  }

  #countClassmates({ count }: Classmates): void {
    this.classmatesHere = count;
    saveClassmateCount(this.room, count);
  }

  /** Starts the simulated students that ran here before a reload, or that the lobby asked for. */
  #bringBack(): void {
    const kept = loadClassmateCount(this.room) ?? 0;
    // If the room rejects them, the teacher can try again, and then sees why.
    if (kept > 0 && this.#classmates === null) void this.classmates(kept).catch(() => {});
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

  #end(at: NodeId, other: NodeId): Report['links'][number] | undefined {
    return this.#ends.get(at)?.get(other);
  }
}

/** More than a teacher remembers. Each step holds a document, usually a small one, and 1 MB at most. */
export const MAX_UNDO_STEPS = 20;

/** Undoes this page's own changes, newest first, until somebody else changes the network. */
export class UndoStack {
  #before: NetworkDocument[] = [];
  /** `editedIn` of the document after the last step. */
  #editedIn = 0;

  made(before: NetworkDocument, after: NetworkDocument): void {
    if (after.editedIn === before.editedIn || after.editedIn === this.#editedIn) return;
    if (before.editedIn !== this.#editedIn) this.#before = [];
    this.#editedIn = after.editedIn;
    this.#before.push(before);
    if (this.#before.length > MAX_UNDO_STEPS) this.#before.shift();
  }

  /** Null if there's nothing to undo, or somebody has changed the network since. */
  next(now: NetworkDocument): NetworkChange | null {
    const before = this.#before.at(-1);
    if (!before || now.editedIn !== this.#editedIn) return null;
    const { rules, conditions, choices } = before;
    return { do: 'restore', editedIn: now.editedIn, rules, conditions, choices };
  }

  taken(after: NetworkDocument): void {
    this.#before.pop();
    this.#editedIn = after.editedIn;
  }
}
