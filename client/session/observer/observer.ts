import { isFullMesh } from '#src/room/choices.ts';
import type { RoomState } from '#src/room/room-state.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { DeviceReport, Report } from '#src/node/wire/link-messages.ts';
import { pageNetwork } from '../../platform/in-page/this-page.ts';
import { openRecordingStore } from '../../platform/storage/recording-store.ts';
import { fileName, saveFile } from '../../platform/save-file.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import { beliefsOf, type ClassBeliefs } from '#src/lesson/observer/beliefs.ts';
import { byName } from '#src/room/identity/by-name.ts';
import { tabDevice } from '../connection/device.ts';
import { Recording } from './recording.ts';
import { RoomConnection, type RoomConnectionOptions } from '../connection/room-connection.ts';
import { cutByScene, type Observed } from '#src/lesson/observer/class-moment.ts';
import type { Habit, ObservedLink, ObservedNode, LinkQueue } from '#src/lesson/observer/observed.ts';
import { Sleepers } from '#src/lesson/observer/sleepers.ts';
import { EventCollector } from './event-collector.ts';

/** More devices than a room sees in a day. Later ones are left out of the report. */
const MAX_DEVICES = 1_000;

export interface ObserverOptions extends Pick<RoomConnectionOptions, 'ready' | 'admitted' | 'network'> {
  readonly room: RoomCode;
  readonly key?: string;
  readonly name: string;
  /** Whether it keeps a recording. */
  readonly keepsRecords?: boolean;
  readonly changed: () => void;
  /** Called when a link to a node has opened. */
  readonly linked?: (id: NodeId) => void;
  /** Undefined unless that node is a simulated student of this page. */
  readonly classmateOf?: (id: NodeId) => { readonly habit: Habit | null } | undefined;
}

/** Watches the whole mesh from outside. It's linked to every node, but isn't one itself, and changes nothing. */
export class Observer {
  readonly roomConnection: RoomConnection;
  readonly collector = new EventCollector({
    trueTime,
    linked: () => this.linkedNodes(),
    subscribe: (node, watch) => this.roomConnection.mesh.link(node)?.sendManagement(watch),
    onEvent: (event) => {
      this.recording?.event(event);
      this.#listener?.(event);
    },
    onSummary: (node, summary) => this.recording?.account(node, summary),
  });
  readonly sleepers: Sleepers;
  /** The latest that each real device has said about itself, also after it has left. */
  readonly devices = new Map<NodeId, DeviceReport>();
  /** Null if the page only watches, or keeps no records. */
  readonly recording: Recording | null;
  #reports = new Map<NodeId, Report>();
  /** What each node has reported about its link to each other one. */
  #linkReports = new Map<NodeId, ReadonlyMap<NodeId, Report['links'][number]>>();
  readonly room: RoomCode;
  readonly #classmateOf: NonNullable<ObserverOptions['classmateOf']>;
  #listener: ((event: TraceEvent) => void) | null = null;

  constructor(options: ObserverOptions) {
    const { room, key, name, keepsRecords = false, changed } = options;
    this.room = room;
    this.#classmateOf = options.classmateOf ?? (() => undefined);
    this.roomConnection = new RoomConnection({
      room,
      ...(key === undefined ? {} : { key }),
      kind: 'observer',
      device: tabDevice(room, 'observer', pageNetwork()),
      name: () => name,
      ready: () => {
        void this.recording?.start(room, this.roomConnection.mesh.self);
        this.sleepers.start();
        options.ready?.();
      },
      changed: () => {
        this.collector.rebalance();
        changed();
      },
      network: (roomState) => options.network?.(roomState),
      admitted: () => options.admitted?.(),
      telemetry: {
        linked: (to) => {
          this.collector.linked(to);
          options.linked?.(to);
        },
        eventsReceived: (node, batch) => {
          this.#heard(node);
          this.collector.receiveBatch(node, batch);
        },
      },
      reported: (from, report) => {
        this.#heard(from, report.type === 'heartbeat' ? report.isHidden : undefined);
        if (report.type === 'device' && (this.devices.has(from) || this.devices.size < MAX_DEVICES))
          this.devices.set(from, report);
        if (report.type !== 'report') return;
        this.#reports.set(from, report);
        this.#linkReports.set(from, new Map(report.links.map((link) => [link.id, link])));
        changed();
      },
      // The link to a killed tab looks open for another 15 seconds. A living node reports again.
      memberDisconnected: (id) => {
        this.#reports.delete(id);
        this.sleepers.disconnected(id);
      },
    });
    const { timers, mesh } = this.roomConnection;
    this.recording = keepsRecords ? new Recording({ timers, trueTime, openStore: openRecordingStore, changed }) : null;
    const nodes = () =>
      mesh.members().map(({ id, incarnation }) => ({ id, incarnation, isLinked: mesh.link(id)?.open ?? false }));
    this.sleepers = new Sleepers({ timers, nodes, changed });
  }

  #heard(id: NodeId, isHidden?: boolean): void {
    const member = this.roomConnection.mesh.member(id);
    if (member?.role === 'node') this.sleepers.heard(id, member.incarnation, isHidden);
  }

  get network(): RoomState {
    return this.roomConnection.roomState;
  }

  /** The name of a node that may have left. The mesh only remembers recent ones, but the recording has all of them. */
  readonly formerNameOf = (id: NodeId): string | undefined => {
    const { mesh } = this.roomConnection;
    const recorded = this.recording?.nameOf(id);
    return mesh.nameOf(id) ?? (recorded && mesh.shownName(id, recorded));
  };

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
        const reported = watched ? (this.#reports.get(id)?.state ?? null) : null;
        const state = this.sleepers.depthOf(id) === null ? reported : ('asleep' as const);
        // Without the server, only a node's report says that its plug has come out or gone back in.
        const isReported =
          !signaling.connected && (reported === 'unplugged' || reported === 'joined' || reported === 'isolated');
        const plugged = isReported ? reported !== 'unplugged' : wasPlugged;
        const classmate = this.#classmateOf(id);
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
    for (const { from, to } of [...rules, ...(choices.lesson?.links ?? []), ...cutByScene(choices)]) add(from, to);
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

  areLinked(teams: readonly (readonly NodeId[])[]): boolean {
    const isOpen = (a: NodeId, b: NodeId) => a === b || this.#linkReport(a, b)?.link === 'open';
    return teams.every((team) => team.every((a) => team.every((b) => isOpen(a, b))));
  }

  /** Sets the one listener that gets every event. It replaces any earlier one. */
  listen(listener: (event: TraceEvent) => void): void {
    this.#listener = listener;
  }

  linkedNodes(): NodeId[] {
    const { mesh } = this.roomConnection;
    const members = mesh.members().filter((member) => member.role === 'node');
    return members.flatMap(({ id }) => (mesh.link(id)?.open ? [id] : []));
  }

  /** Neither this page nor any node that it's linked to has a link to these. */
  unlinkedNodes(): NodeId[] {
    const linked = this.linkedNodes();
    const reported = linked.flatMap((id) => this.#reports.get(id)?.links ?? []).filter(({ link }) => link === 'open');
    const known = new Set([...linked, ...reported.map(({ id }) => id)]);
    const members = this.roomConnection.mesh.members();
    return members.flatMap(({ id, role, present }) => (role === 'node' && present && !known.has(id) ? [id] : []));
  }

  #linkReport(at: NodeId, other: NodeId): Report['links'][number] | undefined {
    return this.#linkReports.get(at)?.get(other);
  }
}
