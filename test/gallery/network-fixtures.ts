import { liveMoment, type ClassMoment } from '#src/lesson/observer/class-moment.ts';
import type { ClassBeliefs } from '#src/lesson/observer/beliefs.ts';
import type { ObservedNode } from '#src/lesson/observer/observed.ts';
import type { TeacherSnapshot } from '#client/session/teacher/teacher-snapshot.ts';
import { type LinkRule, LinkRules, partition } from '#src/node/network/link-rule.ts';
import type { NodeCondition } from '#src/node/network/node-condition.ts';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import type { Verdict } from '#src/protocols/membership/peer.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { LESSON_BEGAN_AT, type LessonTrace, splitLesson } from '../support/traces/lesson-trace.ts';
import { ROUNDS } from './activity-fixtures.ts';
import { mesh, node, PLAIN_TEACHERS, snapshot } from './teacher-fixtures.ts';

/** Rooms whose teacher has changed the room's state. */

/** The moment that the pictures show. */
const NOW = LESSON_BEGAN_AT;

const roomStateOf = (title: string, choices = DEFAULT_OPTIONS) => ({
  ...INITIAL_ROOM_STATE,
  version: 3,
  editedIn: 3,
  title,
  at: NOW,
  choices,
});

const nodesOf = (size: number) => Array.from({ length: size }, (_, i) => node(i));
const idsOf = (nodes: readonly ObservedNode[]) => nodes.map(({ id }) => id);

function ruled(
  nodes: readonly ObservedNode[],
  rules: readonly LinkRule[],
  conditions: readonly NodeCondition[] = [],
): TeacherSnapshot {
  const roomState = {
    ...roomStateOf('the class is split 5 | 3'),
    rules: [...rules],
    conditions: [...conditions],
  };
  const inForce = new LinkRules(roomState);
  const cut = { fromA: 'cut', fromB: 'cut', path: null, rttMs: null } as const;
  return snapshot(nodes.length, {
    nodes: nodes.toSorted((a, b) => a.name.localeCompare(b.name)),
    links: mesh(nodes).map((link) => (inForce.isCut(link.a, link.b) ? { ...link, ...cut } : link)),
    roomState,
    canUndo: true,
  });
}

const both = (a: NodeId, b: NodeId, rule: Omit<LinkRule, 'from' | 'to'>): LinkRule[] => [
  { ...rule, from: a, to: b },
  { ...rule, from: b, to: a },
];

const eight = nodesOf(8);
type Eight = [NodeId, NodeId, NodeId, NodeId, NodeId, NodeId, NodeId, NodeId];
const [heron, ibex, tern, otter, lynx, mole, wren, newt] = idsOf(eight) as Eight;
const five = [otter, lynx, mole, wren, newt];
const three = [heron, ibex, tern];
const slow = { latencyMs: 200, jitterMs: 50 };

/** A 5 | 3 split with a lossy link, a slow one, a paused node and a wrong clock. */
const partitioned = ruled(
  eight.map((each) => (each.id === newt ? { ...each, state: 'paused' } : each)),
  [
    ...partition([five, three], 'cut'),
    ...both(heron, tern, { loss: 0.2, ...slow, bytesPerSecond: 50_000, queueBytes: 65_536 }),
    ...both(wren, mole, slow),
  ],
  [{ id: heron, wallOffsetMs: 5_000 }],
);

/** One link of each kind, side by side. */
const everyRule = ruled(
  eight,
  [
    ...both(heron, ibex, slow),
    ...both(ibex, tern, { loss: 0.3, lossBurst: 4 }),
    ...both(tern, otter, { duplicate: 0.2, corrupt: 0.05 }),
    ...both(otter, lynx, { blackhole: true }),
    ...both(lynx, mole, { cut: true }),
    { from: mole, to: wren, blackhole: true },
    { from: wren, to: newt, ...slow },
    { from: newt, to: wren, loss: 0.1 },
  ],
  [
    { id: heron, slowMs: 200 },
    { id: otter, sendOmission: 0.3, receiveOmission: 0.2 },
    { id: wren, driftPpm: 5_000, slowMs: 50, receiveOmission: 0.1 },
  ],
);

const ids24 = idsOf(nodesOf(24));
const severalRules = ruled(
  nodesOf(24),
  [
    ...partition([ids24.slice(0, 12), ids24.slice(12, 19), ids24.slice(19)], 'blackhole'),
    ...both(ids24[0]!, ids24[3]!, slow),
    ...both(ids24[2]!, ids24[9]!, { loss: 0.3 }),
    ...both(ids24[13]!, ids24[16]!, { cut: true }),
    ...ids24.slice(20).flatMap((id) => both(ids24[19]!, id, slow)),
  ],
  [{ id: ids24[4]!, wallOffsetMs: -30_000 }],
);

const bridge = ruled(eight, partition([[...three, mole], five], 'cut'));
const ids60 = idsOf(nodesOf(60));
const sixtySplit = ruled(nodesOf(60), partition([ids60.slice(0, 35), ids60.slice(35)], 'cut'));

/** Thirty nodes with five neighbours each: some next to them on the ring, some across it. */
function partial(): TeacherSnapshot {
  const thirty = idsOf(nodesOf(30));
  const apart = { fromA: 'closed', fromB: 'closed', path: null, rttMs: null } as const;
  const isNear = (a: NodeId, b: NodeId) => [1, 2, 15, 28, 29].includes(Math.abs(thirty.indexOf(a) - thirty.indexOf(b)));
  const choices = { ...DEFAULT_OPTIONS, fullMeshUpTo: 12, activeView: 5 };
  return snapshot(30, {
    links: mesh(nodesOf(30)).map((link) => (isNear(link.a, link.b) ? link : { ...link, ...apart })),
    roomState: roomStateOf('five neighbours each', choices),
  });
}

/** Every node sees every other as alive, except where `but` says otherwise. Crashed nodes have no verdicts. */
function believing(
  room: TeacherSnapshot,
  but: (by: NodeId, of: NodeId) => Verdict | undefined = () => undefined,
): TeacherSnapshot {
  const living = idsOf(room.nodes.filter(({ state }) => state !== 'crashed'));
  const heldBy = (by: NodeId, verdict: Verdict) => idsOf(room.nodes).filter((of) => but(by, of) === verdict);
  const beliefs: ClassBeliefs = new Map(
    living.map((by) => [by, { suspect: heldBy(by, 'suspect'), dead: heldBy(by, 'dead') }]),
  );
  return { ...room, beliefs };
}

/** Each side of a wall has declared the other dead. */
const acrossTheWall = (room: TeacherSnapshot, side: readonly NodeId[]) =>
  believing(room, (by, of) => (side.includes(by) === side.includes(of) ? undefined : 'dead'));

/** This many nodes, of which Otter has crashed. */
const bereft = (size: number) =>
  snapshot(size, {
    nodes: nodesOf(size)
      .map((each) => (each.id === otter ? { ...each, state: 'crashed' as const } : each))
      .toSorted((a, b) => a.name.localeCompare(b.name)),
  });

/** One node hasn't noticed the crash and one isn't sure of it. Two suspect another node. */
const beliefs = believing(bereft(9), (by, of) => {
  if (of === otter) return by === heron ? 'alive' : by === ibex ? 'suspect' : 'dead';
  return of === newt && [lynx, mole].includes(by) ? 'suspect' : undefined;
});

/** Another class's events, as if they had happened to these nodes and ended a moment ago. */
function eventsAsNodes({ events, nodes }: LessonTrace, ids: readonly NodeId[]): TraceEvent[] {
  let text = JSON.stringify(events);
  for (const [i, id] of ids.entries()) text = text.replaceAll(nodes[i]!, id);
  const lived = JSON.parse(text) as TraceEvent[];
  const laterMs = NOW - 1_000 - lived.at(-1)!.at;
  return lived.map((event) => ({ ...event, at: event.at + laterMs }));
}

const ROOMS: readonly (readonly [string, TeacherSnapshot])[] = [
  ['played', snapshot(6, { rounds: ROUNDS })],
  ['partitioned', partitioned],
  ['every-rule', everyRule],
  ['several-rules', severalRules],
  ['bridge', bridge],
  ['sixty-split', acrossTheWall(sixtySplit, ids60.slice(0, 35))],
  ['partial', partial()],
  ['beliefs', beliefs],
];

export const TEACHERS: ReadonlyMap<string, TeacherSnapshot> = new Map([...PLAIN_TEACHERS, ...ROOMS]);

/** The trace of a class so far. A split class of eight has a whole lesson behind it. */
export function pastOf(given: TeacherSnapshot): TraceIndex {
  const isSplit = given.nodes.length === eight.length && given.roomState.version > 0;
  const past = new TraceIndex();
  if (isSplit) for (const event of eventsAsNodes(splitLesson(), [...five, ...three])) past.add(event);
  return past;
}

export function classMomentOf(given: TeacherSnapshot): ClassMoment {
  return liveMoment(given, given.roomState, NOW);
}
