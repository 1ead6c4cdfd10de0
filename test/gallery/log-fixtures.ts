import type { NamedNode } from '#client/pages/teacher/service-views/leader/log-table.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { StoreClass } from '../support/simulated/store-class.ts';
import { ANIMALS } from './names.ts';

/** By then, one of the others has voted. */
const VOTE_MS = 9;

export interface LogsFixture {
  readonly nodes: readonly NamedNode[];
  readonly traceIndex: TraceIndex;
  readonly time: number;
  readonly version: number;
  readonly selected: readonly string[];
}

/** The logs of a simulated class after this lesson. */
function logsOf(nodes: number, lesson: (room: StoreClass) => void): LogsFixture {
  const room = new StoreClass({ nodes });
  lesson(room);
  const traceIndex = new TraceIndex();
  for (const event of room.events) traceIndex.add(event);
  return {
    nodes: room.cluster.members.map(({ id }, i) => ({ id, name: ANIMALS[i] ?? `Node ${i}` })),
    traceIndex,
    time: room.time.now(),
    version: traceIndex.changeCount,
    selected: [room.cluster.members[2]!.id],
  };
}

function write(room: StoreClass, values: number): void {
  for (let i = 0; i < values; i++) room.ended(room.put(room.leader!, `k${i % 5}`, i));
}

/** The leader is cut off with one other, and keeps writing until it notices. */
function split(room: StoreClass): void {
  write(room, 9);
  const leader = room.leader!;
  room.split([leader, (leader + 1) % room.ranks.length]);
  for (let i = 0; i < 4; i++) {
    room.put(leader, 'k', i);
    room.runFor(30);
  }
  room.runFor(2_500);
  write(room, 5);
}

/** Two nodes have another value of `captain` than the rest, and one lacks `plan`. */
function withStore(fixture: LogsFixture): LogsFixture {
  const { traceIndex, nodes, time } = fixture;
  const annotation = (node: NodeId, sequence: number, key: string, text: string): TraceEvent => ({
    node,
    incarnation: 1,
    sequence,
    lamport: sequence,
    vector: {},
    at: time,
    wallClockMs: time,
    monotonic: time,
    type: 'annotation',
    protocol: 'kv',
    kind: 'holds',
    detail: { key, text, sum: text.length, keys: 4, incarnation: 1 },
  });
  for (const [i, { id }] of nodes.entries()) {
    traceIndex.add(annotation(id, 900_001, 'captain', i < 2 ? '"Ida"' : '"Noor"'));
    traceIndex.add(annotation(id, 900_002, 'flag', '"red"'));
    if (i !== 5)
      traceIndex.add(annotation(id, 900_003, 'plan', '{"at":"noon","where":"behind the gym, by the bikes"}'));
  }
  return { ...fixture, version: traceIndex.changeCount };
}

export const LOGS: ReadonlyMap<string, () => LogsFixture> = new Map([
  ['none', () => ({ ...logsOf(3, () => {}), traceIndex: new TraceIndex() })],
  ['begun', () => logsOf(8, () => {})],
  ['quiet', () => logsOf(8, (group) => write(group, 70))],
  ['split', () => logsOf(8, split)],
  ['store', () => withStore(logsOf(8, split))],
  [
    'voting',
    () =>
      logsOf(8, (room) => {
        write(room, 6);
        room.crash(room.leader!);
        const isVoting = () => room.living.some((rank) => room.of(rank).elections.state().role === 'candidate');
        for (let i = 0; i < 2_000 && !isVoting(); i++) room.runFor(1);
        room.runFor(VOTE_MS);
      }),
  ],
  [
    'lost',
    () =>
      logsOf(8, (room) => {
        write(room, 6);
        for (const rank of room.membersAt(room.leader!).slice(0, 4)) room.crash(rank);
        room.runFor(3_000);
      }),
  ],
  ['many', () => logsOf(24, (room) => write(room, 12))],
]);
