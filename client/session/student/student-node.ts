import type { RoomState } from '#src/room/room-state.ts';
import { isFullMesh, type RoomChoices } from '#src/room/choices.ts';
import { RuledTransport } from '#src/node/network/ruled-transport.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { ConsensusProtocols } from '#src/protocols/consensus.ts';
import type { MemberState } from '#src/protocols/membership/messages.ts';
import type { MemberView } from '#src/protocols/membership/peer.ts';
import type { Board } from '#src/protocols/board/board.ts';
import type { KnownRumour } from '#src/protocols/epidemic/epidemic.ts';
import { notesOver, type Note, type NoteClocks, type Notes } from '#src/protocols/notes/notes.ts';
import { addNodeProtocols, applyChoices, type NodeProtocols } from '#src/protocols/node-protocols.ts';
import { Random } from '#src/node/runtime/random.ts';
import { Recorder } from '#src/node/trace/recorder.ts';
import type { Json, Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { NodeState, WatchRequest } from '#src/node/wire/link-messages.ts';
import { MAX_PAUSE_MS } from '#src/node/wire/signaling-limits.ts';
import { clockMemoryOf } from '../../platform/storage/clock-memory.ts';
import { randomHex } from '../../platform/random.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import { byName } from '#src/room/identity/by-name.ts';
import type { Device } from '../connection/device.ts';
import type { TabBoard } from './board/tab-board.ts';
import { NodeLifecycle } from './node-lifecycle.ts';
import { OptionalProtocols } from './optional-protocols.ts';
import { viewPeer, type PeerView } from './snapshot/peer-view.ts';
import { Heartbeats } from './reporting/heartbeat.ts';
import { Reporter, reportOf } from './reporting/reporter.ts';
import { anotherName, nameOf, nameOfUnknownNode, RoomConnection } from '../connection/room-connection.ts';
import { StudentFaults } from './student-faults.ts';
import type { TabLesson } from './tab-lesson.ts';
import { TeacherOrders } from './teacher-orders.ts';
import type { Telemetry } from './reporting/telemetry.ts';

/** How many broadcasts `netsplit.delivered()` keeps. A lesson has far fewer. */
export const MAX_DELIVERIES = 1_000;

/** Stops a loop that somebody typed into the console. */
const MAX_BROADCASTS_PER_SECOND = 200;

/** A node that still has no link after this long is shown as isolated instead of joining. */
const MAX_JOINING_MS: Milliseconds = 10_000;

const NOT_A_NODE_YET = 'This tab is not a node yet. Wait until it has joined.';

export type BoardCalls = Record<string, (...args: unknown[]) => unknown>;

/**
 * What a listener is told. `deliveries`: only broadcasts have arrived. `all`: anything may have changed. `now`: the
 * class is waiting for this change, so draw it at once.
 */
export type NodeChange = 'deliveries' | 'all' | 'now';

export interface DeliveredNote extends Note {
  /** True time, not the node's own clock. */
  readonly receivedAt: Milliseconds;
}

/**
 * A student's tab without its page, or one simulated student. Joins the room, runs a node on the mesh through all
 * crashes and restarts, and reports to observers. The mesh and the clocks outlive an incarnation; protocols don't.
 */
export class StudentNode {
  readonly roomConnection: RoomConnection;
  readonly recorder = new Recorder();
  readonly deliveries: DeliveredNote[] = [];
  readonly lifecycle: NodeLifecycle<NodeProtocols>;
  /** The mesh, with the teacher's faults applied. */
  readonly transport: RuledTransport;
  readonly teacherOrders: TeacherOrders;
  readonly studentFaults = new StudentFaults(this);
  readonly device: Device;
  /** When a neighbour last told this node that it's suspected or dead, by the wall clock that no fault changes. */
  readonly accusedAt: { [state in MemberState]?: Milliseconds } = {};

  readonly #room: RoomCode;
  #optional: OptionalProtocols;
  /** The notes service of the latest incarnation. */
  #notes: Notes | null = null;
  #listeners = new Set<(change: NodeChange) => void>();
  #reporter: Reporter;
  #heartbeats: Heartbeats;
  /** Sends events to observers. It's loaded when the first one subscribes. */
  #telemetry: Promise<Telemetry> | null = null;
  #enteredAt: Milliseconds = Infinity;
  #hasBeenLinked = false;
  #isReportingDevice = false;
  /** The neighbours whose links go through the relay, as the membership protocol was last told. */
  #relayed = new Set<NodeId>();

  constructor(room: RoomCode, device: Device) {
    this.device = device;
    this.#room = room;
    this.roomConnection = new RoomConnection({
      room,
      kind: 'node',
      device,
      name: nameOf,
      ready: () => void this.lifecycle.start(),
      admitted: () => this.#admitted(),
      network: (roomState) => this.applyNetwork(roomState),
      memberDisconnected: (id) => this.#dispatch(({ membership }) => membership.witnessedGone(id)),
      removed: () =>
        this.#dispatch(({ consensus }) => consensus?.elections.afterRemoval(this.#otherNodes().map(({ id }) => id))),
      leaving: () => this.#dispatch(({ membership }) => membership.leave()),
      superseded: () => this.lifecycle.stop(),
      act: (act) => this.teacherOrders.act(act),
      changed: () => this.#somethingChanged(),
      telemetry: {
        linked: (to) => this.#linked(to),
        subscribed: (observer, watch) => void this.#subscribeObserver(observer, watch),
      },
      willChoose: (classSize) => !isFullMesh(classSize, this.choices),
    });
    const { timers, mesh, identityHolder } = this.roomConnection;
    this.#reporter = new Reporter(
      timers,
      () => this.#report(),
      () => mesh.slowdown,
    );
    this.#heartbeats = new Heartbeats(device, (heartbeat) => mesh.report(heartbeat));
    this.transport = new RuledTransport(mesh, timers, new Random(randomHex(16)));
    this.lifecycle = new NodeLifecycle<NodeProtocols>({
      room,
      transport: this.transport,
      signer: identityHolder,
      timers,
      openDisk: (lost) => device.openDisk(mesh.self, lost),
      incarnation: () => identityHolder.identity.incarnation,
      protocols: (node) => this.#addProtocols(node),
      onMissingProtocol: (protocol) => this.#optional.loadMissing(protocol),
      onStarted: (node) => {
        this.teacherOrders.onNodeStarted(node);
        this.lesson?.begun();
      },
      onCrashed: () => {
        this.deliveries.length = 0;
        mesh.crash();
      },
      renew: () => {
        this.#hasBeenLinked = false;
        this.roomConnection.renew();
      },
      trace: (event) => {
        this.recorder.record(event);
        this.lesson?.seen(event);
      },
      changed: () => this.#somethingChanged(),
    });
    this.#optional = new OptionalProtocols(this);
    this.teacherOrders = new TeacherOrders(this);
  }

  get node(): Node | null {
    return this.lifecycle.node;
  }

  start(): void {
    this.roomConnection.start();
    this.#heartbeats.start();
  }

  stop(): void {
    this.lifecycle.stop();
    this.#reporter.stop();
    this.#heartbeats.stop();
    void this.#telemetry?.then((telemetry) => telemetry.stop());
    this.roomConnection.stop();
  }

  subscribe(listener: (change: NodeChange) => void): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  rename(name: string): void {
    this.roomConnection.identityHolder.setChosenName(name);
    this.roomConnection.announce({ name });
  }

  setPlugged(plugged: boolean): void {
    this.studentFaults.setOwnPlug(plugged);
  }

  applyNetwork(roomState: RoomState): void {
    this.teacherOrders.applyRoomState(roomState);
    this.#somethingChanged();
  }

  /** @param to null for everybody */
  broadcast(payload: Json, to: NodeId | null = null): { id: string; sentAt: Milliseconds } {
    const { node } = this.#requireRunning();
    if (this.roomConnection.admission === null) throw new Error(NOT_A_NODE_YET);
    const sentAt = trueTime();
    const { self } = this.roomConnection.mesh;
    const recent = this.deliveries.filter(({ from, receivedAt }) => from === self && sentAt - receivedAt < 1_000);
    if (recent.length >= MAX_BROADCASTS_PER_SECOND)
      throw new Error('These are too many broadcasts at once. Wait a moment.');
    return { id: node.step(() => this.#notes!.write(payload, to)).id, sentAt };
  }

  /** Null until this tab is a node. */
  get noteClocks(): NoteClocks | null {
    return this.#notes?.clocks ?? null;
  }

  get isReadyForRumours(): boolean {
    return this.#optional.currentEpidemic !== null;
  }

  get rumour(): KnownRumour | null {
    return this.#optional.currentEpidemic?.latest ?? null;
  }

  get queuedRumour(): string | null {
    return this.#optional.currentEpidemic?.queued ?? null;
  }

  /** Returns null, or a sentence that says why it can't. */
  startRumour(text: string, when: 'now' | 'when picked' = 'now'): string | null {
    const epidemic = this.#optional.currentEpidemic;
    if (epidemic === null) return 'This node isn’t ready for rumours yet. Try again in a moment.';
    return this.node!.step(() => (when === 'now' ? epidemic.startRumour(text) : epidemic.queueRumour(text)));
  }

  /** Like `broadcast`, but it returns null, or a sentence that says why it can't. */
  sendNote(text: string, to: NodeId | null): string | null {
    try {
      this.broadcast(text, to);
      return null;
    } catch (error) {
      return (error as Error).message;
    }
  }

  get lesson(): TabLesson | null {
    return this.#optional.lesson.parts;
  }

  /** Null until this tab has loaded the board's code. */
  get tabBoard(): TabBoard | null {
    return this.#optional.board.parts;
  }

  /** Null until the board has its engines, too. */
  get board(): Board | null {
    return this.tabBoard?.current ?? null;
  }

  /** Rejects if the server doesn't reply, or if the node is down. */
  async openBoard(): Promise<Board> {
    await (await this.#optional.board.fetch()).open();
    this.#requireRunning();
    return this.board!;
  }

  /** Returns a promise if the board has to load first. */
  callBoard(name: string, args: unknown[]): unknown {
    const { node } = this.#requireRunning();
    if (!this.board) return this.openBoard().then(() => this.callBoard(name, args));
    const calls = this.tabBoard!.consoleOf(this.board) as unknown as BoardCalls;
    return node.step(() => calls[name]!(...args));
  }

  /** Null until this tab takes part in an election. */
  get loadedConsensus(): ConsensusProtocols | null {
    return this.lifecycle.protocols?.consensus ?? null;
  }

  async consensus(): Promise<ConsensusProtocols> {
    await this.#optional.elections.fetch();
    return this.#requireRunning().protocols.consensus!;
  }

  pause(ms: Milliseconds): void {
    if (!(ms > 0 && ms <= MAX_PAUSE_MS)) throw new RangeError(`A pause lasts up to ${MAX_PAUSE_MS} ms, not ${ms}.`);
    this.#lifecycleForOwnAction().pause(ms);
  }

  crash(): void {
    this.#lifecycleForOwnAction().crash();
  }

  restart(keepDisk: boolean): Promise<void> {
    return this.#requireStarted().restart(keepDisk);
  }

  pausedForMs(): Milliseconds | null {
    const { resumesAt } = this.lifecycle;
    return resumesAt === null ? null : Math.max(0, resumesAt - this.roomConnection.timers.now());
  }

  state(): NodeState {
    const { mesh, self, admission } = this.roomConnection;
    const { state } = this.lifecycle;
    if (state === 'paused' || state === 'crashed') return state;
    if (!admission || state !== 'up') return 'joining';
    if (!self.plugged) return 'unplugged';
    const expected = this.#otherNodes().filter((member) => member.plugged);
    if (expected.length === 0 || mesh.neighbours().length > 0) return 'joined';
    if (expected.every(({ id }) => mesh.isCutByAnybody(id))) return 'isolated';
    if (this.roomConnection.waking?.hasJustWoken) return 'joining';
    const waited = this.roomConnection.timers.now() - this.#enteredAt;
    return this.#hasBeenLinked || waited > MAX_JOINING_MS ? 'isolated' : 'joining';
  }

  /** Whether this node keeps only a few neighbours, as in a large class. */
  get isPartial(): boolean {
    return this.lifecycle.protocols?.overlay.isPartial ?? false;
  }

  /** All known nodes except this one, by name. */
  peers(): PeerView[] {
    const membership = this.lifecycle.protocols?.membership;
    const { mesh } = this.roomConnection;
    return this.#otherNodes()
      .map((member) => {
        const { id } = member;
        return viewPeer(member, mesh.link(id), mesh.cutBy(id), membership?.view(id), this.nameOf);
      })
      .sort(byName);
  }

  members(): readonly MemberView[] {
    return this.lifecycle.protocols?.membership.members() ?? [];
  }

  updatePlug(): void {
    const { isOwnPlugIn, pull } = this.studentFaults;
    const plugged = isOwnPlugIn && pull === null && this.teacherOrders.condition.unplugged !== true;
    if (this.roomConnection.self.plugged !== plugged) this.roomConnection.announce({ plugged });
  }

  readonly nameOf = (id: NodeId): string => this.roomConnection.mesh.nameOf(id) ?? nameOfUnknownNode(id);

  get choices(): RoomChoices {
    return this.teacherOrders.roomState.choices;
  }

  choose(choices: RoomChoices): void {
    this.#optional.loadChosen(choices);
    this.#notes?.turnTo(choices.notesEdition);
    this.#dispatch((protocols) => applyChoices(protocols, choices));
  }

  #otherNodes() {
    return this.roomConnection.mesh.members().filter((member) => member.role === 'node');
  }

  #admitted(): void {
    this.#enteredAt = this.roomConnection.timers.now();
    const { identityHolder, self } = this.roomConnection;
    const name = anotherName(identityHolder, self, this.#otherNodes());
    if (name !== null) this.roomConnection.announce({ name });
  }

  #requireRunning(): { readonly node: Node; readonly protocols: NodeProtocols } {
    const { state, node, protocols } = this.lifecycle;
    if (state === 'crashed') throw new Error('This node has crashed. Restart it first.');
    if (!node || !protocols) throw new Error(NOT_A_NODE_YET);
    return { node, protocols };
  }

  /** For the student's own actions, so that the page doesn't blame the teacher for them. */
  #lifecycleForOwnAction(): NodeLifecycle<NodeProtocols> {
    const lifecycle = this.#requireStarted();
    this.teacherOrders.stoppedByTeacher = false;
    return lifecycle;
  }

  #requireStarted(): NodeLifecycle<NodeProtocols> {
    if (this.lifecycle.state === 'starting') throw new Error(NOT_A_NODE_YET);
    return this.lifecycle;
  }

  #addProtocols(node: Node): NodeProtocols {
    const protocols = addNodeProtocols(node, this.roomConnection.mesh);
    this.#optional.addTo(node, protocols);
    applyChoices(protocols, this.choices);
    const { identityHolder, mesh } = this.roomConnection;
    this.#notes = node.add(notesOver(protocols.gossip, clockMemoryOf(identityHolder.storage, this.#room, mesh.self)));
    this.#notes.turnTo(this.choices.notesEdition);
    this.#notes.onNote = ({ id, from, to, payload, vector }) => {
      this.deliveries.push({ id, from, to, payload, vector, receivedAt: trueTime() });
      if (this.deliveries.length > MAX_DELIVERIES) this.deliveries.shift();
      this.changed('deliveries');
    };
    protocols.membership.onVerdict(() => this.#somethingChanged());
    protocols.membership.onAccused = (state) => {
      this.accusedAt[state] = Date.now();
      this.changed();
    };
    return protocols;
  }

  edit(actions: readonly unknown[]): string | Promise<string | null> {
    const { node } = this;
    if (!node) return NOT_A_NODE_YET;
    if (this.board) return this.tabBoard!.editAll(node, this.board, actions);
    this.#optional.board.loadInBackground();
    return 'This tab is still fetching its board.';
  }

  get isWatched(): boolean {
    const { mesh } = this.roomConnection;
    return mesh.members().some(({ id, role }) => role === 'observer' && mesh.link(id)?.open);
  }

  #linked(to: NodeId): void {
    const { mesh, timers } = this.roomConnection;
    if (mesh.member(to)?.role === 'observer') this.#heartbeats.sendNow();
    if (this.#isReportingDevice || this.device.isSimulated) return;
    this.#isReportingDevice = true;
    const linkedAfterMs = Math.round(timers.now());
    // The report is only for finding bugs, so a page that can't load it does without.
    import('./reporting/device-report.ts').then(
      ({ startDeviceReports }) => startDeviceReports(this.roomConnection, linkedAfterMs),
      () => {},
    );
  }

  async #subscribeObserver(observer: NodeId, watch: WatchRequest): Promise<void> {
    if (watch.after !== null && this.roomConnection.mesh.member(observer)?.teaches) this.tabBoard?.watchedByTeacher();
    this.#telemetry ??= import('./reporting/telemetry.ts').then(({ telemetryOf }) =>
      telemetryOf(this.roomConnection, this.recorder),
    );
    try {
      (await this.#telemetry).subscribe(observer, watch);
    } catch {
      // The telemetry module couldn't be loaded. Observers will subscribe again.
      this.#telemetry = null;
    }
  }

  #dispatch(act: (protocols: NodeProtocols) => void): void {
    const { node, protocols } = this.lifecycle;
    if (node && protocols) node.dispatch(() => act(protocols));
  }

  changed(change: NodeChange = 'all'): void {
    for (const listener of this.#listeners) listener(change);
  }

  #somethingChanged(): void {
    this.#hasBeenLinked ||= this.roomConnection.mesh.neighbours().length > 0;
    this.#noteRelayed();
    this.changed();
    this.#reporter.changed();
  }

  #noteRelayed(): void {
    const { mesh } = this.roomConnection;
    for (const id of mesh.neighbours()) {
      const isRelayed = mesh.link(id)!.path === 'relay';
      if (isRelayed === this.#relayed.has(id)) continue;
      if (isRelayed) this.#relayed.add(id);
      else this.#relayed.delete(id);
      this.#dispatch(({ membership }) => membership.relayed(id, isRelayed));
    }
  }

  #report(): boolean {
    if (!this.isWatched) return false;
    this.roomConnection.mesh.report(reportOf(this.state(), this.peers(), this.transport, this.isPartial));
    return true;
  }
}
