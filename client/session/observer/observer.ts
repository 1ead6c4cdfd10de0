import { isFullMesh } from '#src/room/protocol-options.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import type { RoomState, StudentRoomState } from '#src/room/room-state.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { DeviceReport, LinkReport } from '#src/node/wire/link-messages.ts';
import { messageOf } from '../../platform/error-message.ts';
import { pageNetwork } from '../../platform/in-page/this-page.ts';
import { openRecordingStore } from '../../platform/storage/recording-store.ts';
import { fileName, saveFile } from '../../platform/save-file.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import { beliefsOf, type ClassBeliefs } from '#src/lesson/observer/beliefs.ts';
import { byName } from '#src/room/identity/by-name.ts';
import { tabDevice } from '../connection/device.ts';
import { Recording } from './recording.ts';
import { RoomConnection, type RoomConnectionOptions } from '../connection/room-connection.ts';
import { type ObservedMesh, shownFaultsOf } from '#src/lesson/observer/class-moment.ts';
import type { Habit, ObservedLink, ObservedNode, LinkQueue } from '#src/lesson/observer/observed.ts';
import { Offenders } from '#src/lesson/observer/offenders.ts';
import { Sleepers } from '#src/lesson/observer/sleepers.ts';
import { EventCollector } from './event-collector.ts';

/** More devices than a room sees in a day. The reports of later ones aren't kept. */
const MAX_DEVICES = 1_000;

/** Fetches the shared board's signed edits from the nodes. */
export interface BoardReading {
  receive(from: NodeId, frame: Uint8Array): void;
  /** Looks at every node's last report again, because it may have been about a board that this page didn't know yet. */
  considerAll(): void;
  /** Takes back the edits that the page has recorded before a reload. No node has those of earlier boards. */
  restore(): Promise<void>;
  /** Frees what only this node has made the page keep. */
  forget(node: NodeId): void;
  /** The name that a node's edits carry, unless that would pass for somebody else's. */
  authorNameOf(node: NodeId): string | undefined;
  /** All edits that this page has, as a recording holds them. */
  recordedTexts(): string[];
}

export interface ObserverOptions<State extends StudentRoomState> extends Pick<
  RoomConnectionOptions<State>,
  'onReady' | 'onAdmitted' | 'onRoomState'
> {
  readonly room: RoomCode;
  /** The room's secret key, which only a teacher's page has. */
  readonly key?: string;
  readonly name: string;
  /** Whether the trace events are saved, for a replay. */
  readonly usesBrowserStorage?: boolean;
  readonly onChange: () => void;
  /** Only a teacher's page shows the board. */
  readonly startBoardReading?: (observer: Observer<State>) => BoardReading;
  /** Called when a link to a node has opened. */
  readonly onLinked?: (id: NodeId) => void;
  /** Adds what this page has written to the lesson, and the server hasn't confirmed yet. */
  readonly withOwnWrites?: (roomState: State) => State;
  /** Returns undefined unless the leading page simulates that student. A habit is a quirk, such as coming late. */
  readonly simulatedStudentOf?: (id: NodeId) => { readonly habit: Habit | null } | undefined;
}

/**
 * Watches the whole mesh from outside, for the teacher's page or a student's view of the class. It's linked to every
 * node, and collects their reports and trace events. It isn't a node itself, and changes nothing.
 */
export class Observer<State extends StudentRoomState = RoomState> {
  readonly roomConnection: RoomConnection<State>;
  readonly collector = new EventCollector({
    trueTime,
    linkedNodes: () => this.linkedNodes(),
    subscribe: (node, request) => this.roomConnection.mesh.link(node)?.sendManagement(request),
    onEvent: (event) => {
      this.recording?.addEvent(event);
      this.offenders.add(event);
      this.#eventListener?.(event);
    },
    onSummary: (node, summary) => this.recording?.addSummary(node, summary),
  });
  readonly offenders = new Offenders((id) => this.roomConnection.mesh.member(id)?.role === 'node');
  /** Tracks which nodes' pages are hidden or suspended. */
  readonly sleepers: Sleepers;
  /** Each real device's latest report about itself, such as its browser. It's kept after the device has left. */
  readonly devices = new Map<NodeId, DeviceReport>();
  /** Null unless `usesBrowserStorage` is set. */
  readonly recording: Recording | null;
  /** Each node's latest report about its state and its links. */
  #reports = new Map<NodeId, LinkReport>();
  /** The last reports of nodes that have lost the server, and haven't been heard since. */
  #doubtedReports = new Map<NodeId, LinkReport>();
  /** The links of both, by reporting node and then by the node at the other end of the link. */
  #linkReports = new Map<NodeId, ReadonlyMap<NodeId, LinkReport['links'][number]>>();
  readonly room: RoomCode;
  readonly #simulatedStudentOf: NonNullable<ObserverOptions<State>['simulatedStudentOf']>;
  readonly #withOwnWrites: NonNullable<ObserverOptions<State>['withOwnWrites']>;
  readonly #boardReading: BoardReading | undefined;
  #eventListener: ((event: TraceEvent) => void) | null = null;

  constructor(options: ObserverOptions<State>) {
    const { room, key, name, usesBrowserStorage = false, onChange } = options;
    this.room = room;
    this.#simulatedStudentOf = options.simulatedStudentOf ?? (() => undefined);
    this.#withOwnWrites = options.withOwnWrites ?? ((roomState) => roomState);
    this.roomConnection = new RoomConnection({
      room,
      ...(key === undefined ? {} : { key }),
      kind: 'observer',
      device: tabDevice(room, 'observer', pageNetwork()),
      name: () => name,
      onReady: () => {
        void this.recording?.start(room, this.roomConnection.mesh.self).then(() => this.#boardReading?.restore());
        this.sleepers.start();
        options.onReady?.();
      },
      changed: () => {
        this.collector.rebalance();
        onChange();
      },
      onRoomState: (roomState) => {
        options.onRoomState?.(roomState);
        this.#boardReading?.considerAll();
      },
      onRemoved: (ids) => {
        for (const id of ids) {
          this.collector.freeEventsOf(id);
          this.#boardReading?.forget(id);
        }
      },
      onAdmitted: () => options.onAdmitted?.(),
      telemetry: {
        linked: (to) => {
          this.collector.onLinked(to);
          options.onLinked?.(to);
        },
        eventsReceived: (node, batch) => {
          this.#heardFrom(node);
          this.collector.receiveBatch(node, batch);
        },
        boardFrameReceived: (node, frame) => this.#boardReading?.receive(node, frame),
      },
      reported: (from, report) => {
        this.#heardFrom(from, report.type === 'heartbeat' ? report.isHidden : undefined);
        if (report.type === 'device' && (this.devices.has(from) || this.devices.size < MAX_DEVICES))
          this.devices.set(from, report);
        const latest = report.type === 'report' ? report : this.#doubtedReports.get(from);
        if (!latest) return;
        this.#doubtedReports.delete(from);
        this.#reports.set(from, latest);
        this.#linkReports.set(from, new Map(latest.links.map((link) => [link.id, link])));
        onChange();
      },
      // The link to a killed tab looks open for another 15 seconds, so its report is set aside until the node is
      // heard again.
      onMemberDisconnected: (id) => {
        const report = this.#reports.get(id);
        if (report) this.#doubtedReports.set(id, report);
        this.#reports.delete(id);
        this.sleepers.onDisconnected(id);
      },
    });
    const { timers, mesh } = this.roomConnection;
    this.recording = usesBrowserStorage
      ? new Recording({ timers, trueTime, openStore: openRecordingStore, onChange })
      : null;
    const nodes = () =>
      mesh.members().map(({ id, incarnation }) => ({ id, incarnation, isLinked: mesh.link(id)?.open ?? false }));
    this.sleepers = new Sleepers({ timers, nodes, onChange });
    this.#boardReading = options.startBoardReading?.(this);
  }

  #heardFrom(id: NodeId, isHidden?: boolean): void {
    const member = this.roomConnection.mesh.member(id);
    if (member?.role === 'node') this.sleepers.onMessage(id, member.incarnation, isHidden);
  }

  get roomState(): State {
    return this.#withOwnWrites(this.roomConnection.roomState);
  }

  /**
   * The name of a node that may have left. The mesh only remembers recent ones, and the recording all that this page has
   * met. For the others, there are only their edits.
   */
  readonly formerNameOf = (id: NodeId): string | undefined => {
    const { mesh } = this.roomConnection;
    const olderName = this.recording?.nameOf(id) ?? this.#boardReading?.authorNameOf(id);
    return mesh.nameOf(id) ?? (olderName && mesh.shownName(id, olderName));
  };

  observed(): ObservedMesh {
    const nodes = this.nodes();
    return { nodes, links: this.#observedLinks(nodes) };
  }

  /** Sorted by name. Also drops the reports of nodes that have left. */
  nodes(): ObservedNode[] {
    const { mesh, signaling } = this.roomConnection;
    const members = mesh.members().filter((member) => member.role === 'node');
    const ids = new Set(members.map(({ id }) => id));
    for (const reports of [this.#reports, this.#doubtedReports])
      for (const id of reports.keys()) if (!ids.has(id)) reports.delete(id);
    for (const { id, name, face } of members) this.recording?.describeNode(id, name, face);
    return members
      .map(({ id, name, face, incarnation, plugged: pluggedPerServer, present }) => {
        // `watched`: this page has a link to the node. `present`: the node is connected to the server. `plugged`: it
        // hasn't been unplugged, a simulated fault that closes its links to other nodes. A sleep has a depth (hidden or
        // suspended), which is null while the node is awake.
        const watched = mesh.link(id)?.open ?? false;
        const reportedState = watched ? (this.#reports.get(id)?.state ?? null) : null;
        const state = this.sleepers.depthOf(id) === null ? reportedState : ('asleep' as const);
        // Without the server, only a node's own report says whether it has been unplugged or plugged back in.
        const usesReportedPlug =
          !signaling.connected &&
          (reportedState === 'unplugged' || reportedState === 'joined' || reportedState === 'isolated');
        const plugged = usesReportedPlug ? reportedState !== 'unplugged' : pluggedPerServer;
        const simulated = this.#simulatedStudentOf(id);
        const [isSimulated, habit] = [simulated !== undefined, simulated?.habit];
        return { id, name, face, incarnation, isSimulated, ...(habit && { habit }), plugged, present, watched, state };
      })
      .sort(byName);
  }

  #observedLinks(nodes: readonly ObservedNode[]): ObservedLink[] {
    const watchedIds = new Set(nodes.filter((node) => node.watched).map((node) => node.id));
    const unlistedState = (from: NodeId, to: NodeId) =>
      watchedIds.has(from) && this.#isRuledCut(from, to) ? 'cut' : null;
    return this.#pairsToShow(nodes.map((node) => node.id).sort()).map(([a, b]) => {
      const reportOfA = watchedIds.has(a) ? this.#linkReport(a, b) : undefined;
      const reportOfB = watchedIds.has(b) ? this.#linkReport(b, a) : undefined;
      return {
        a,
        b,
        fromA: reportOfA?.link ?? unlistedState(a, b),
        fromB: reportOfB?.link ?? unlistedState(b, a),
        // The end that answered the WebRTC offer may not know that a TURN relay is used.
        path: reportOfB?.path === 'relay' ? 'relay' : (reportOfA?.path ?? reportOfB?.path ?? null),
        rttMs: reportOfA?.rttMs ?? reportOfB?.rttMs ?? null,
      };
    });
  }

  /** In a large class, only pairs with a link or a rule are shown, because 400 nodes make 80,000 pairs. */
  #pairsToShow(ids: readonly NodeId[]): readonly (readonly [NodeId, NodeId])[] {
    const { roomState } = this;
    if (isFullMesh(ids.length, roomState.choices))
      return ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
    const higherIdsById = new Map(ids.map((id) => [id, new Set<NodeId>()]));
    const addPair = (a: NodeId, b: NodeId) =>
      higherIdsById.has(a) && higherIdsById.has(b) && higherIdsById.get(a < b ? a : b)!.add(a < b ? b : a);
    for (const from of ids) for (const to of this.#linkReports.get(from)?.keys() ?? []) addPair(from, to);
    // Links get faults from the teacher, and from the open lab.
    for (const { from, to } of [...roomState.rules, ...(teamLabOf(roomState.lesson)?.links ?? [])]) addPair(from, to);
    return [...higherIdsById].flatMap(([a, others]) => [...others].map((b) => [a, b] as const));
  }

  /** What each node's failure detector believes about the others. */
  beliefs(nodes: readonly ObservedNode[]): ClassBeliefs {
    return beliefsOf(nodes, this.#reports);
  }

  queues(): LinkQueue[] {
    return [...this.#reports].flatMap(([from, { links }]) =>
      links.map(({ id, queuedBytes }) => ({ from, to: id, bytes: queuedBytes })),
    );
  }

  /** Saves the recording as a file. Returns null, or a sentence that says why it failed. */
  async exportRecording(): Promise<string | null> {
    if (!this.recording) return 'Only the teacher’s page records.';
    try {
      const { room, file } = await this.recording.export(() => this.#boardReading?.recordedTexts() ?? []);
      saveFile(file, fileName(room, new Date(trueTime()), 'ndjson'));
      return null;
    } catch (error) {
      return messageOf(error);
    }
  }

  /** Whether all links within each team are open, as both of their ends report. */
  areLinked(teams: readonly (readonly NodeId[])[]): boolean {
    const isOpen = (a: NodeId, b: NodeId) => a === b || this.#linkReport(a, b)?.link === 'open';
    return teams.every((team) => team.every((a) => team.every((b) => isOpen(a, b))));
  }

  /** How many of the teacher's heals a node had seen at its last report. */
  healsSeenBy(id: NodeId): number | undefined {
    return (this.#reports.get(id) ?? this.#doubtedReports.get(id))?.heals;
  }

  /** Whether one node has reported since the last heal that its link to the other is cut, whoever has cut it. */
  reportsCut(from: NodeId, to: NodeId): boolean {
    const report = this.healsSeenBy(from) === this.roomState.heals ? this.#linkReport(from, to) : undefined;
    return report ? report.link === 'cut' : this.#isRuledCut(from, to);
  }

  /** In a large class, a report leaves out the links that the teacher has cut, because a wall cuts hundreds. */
  #isRuledCut(from: NodeId, to: NodeId): boolean {
    return shownFaultsOf(this.roomState).between(from, to).cut === true;
  }

  /** The listener gets every event, and replaces any earlier listener. */
  setEventListener(listener: (event: TraceEvent) => void): void {
    this.#eventListener = listener;
  }

  linkedNodes(): NodeId[] {
    const { mesh } = this.roomConnection;
    const members = mesh.members().filter((member) => member.role === 'node');
    return members.flatMap(({ id }) => (mesh.link(id)?.open ? [id] : []));
  }

  /** The nodes that reach the server, but have no open link to this page or to a node that this page is linked to. */
  unlinkedNodes(): NodeId[] {
    const linked = this.linkedNodes();
    const openLinks = linked.flatMap((id) => this.#reports.get(id)?.links ?? []).filter(({ link }) => link === 'open');
    const idsWithLinks = new Set([...linked, ...openLinks.map(({ id }) => id)]);
    const members = this.roomConnection.mesh.members();
    return members.flatMap(({ id, role, present }) =>
      role === 'node' && present && !idsWithLinks.has(id) ? [id] : [],
    );
  }

  #linkReport(reporter: NodeId, other: NodeId): LinkReport['links'][number] | undefined {
    return this.#linkReports.get(reporter)?.get(other);
  }
}
