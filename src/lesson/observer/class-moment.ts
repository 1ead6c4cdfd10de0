import type { Face } from '../../node/faces.ts';
import type { LinkFaults } from '../../node/network/link-rule.ts';
import { classWallOf, faultLookupOf } from '../../room/class-faults.ts';
import { teamLabOf } from '../../room/lesson.ts';
import type { StudentRoomState, Wall } from '../../room/room-state.ts';
import type { NodeCondition } from '../../node/network/node-condition.ts';
import type { ActiveFaults, AppliedFaults } from '../../node/trace/event.ts';
import type { RunState } from '../../node/trace/milestones.ts';
import type { TraceIndex } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { LinkState, NodeState } from '../../node/wire/link-messages.ts';
import { shownName } from '../../room/hidden.ts';
import { namedTitle } from '../../room/titles/named-title.ts';
import { byName } from '../../room/identity/by-name.ts';
import { memoized } from './memoized.ts';
import type { ObservedLink, ObservedNode } from './observed.ts';

/**
 * The whole class at one moment, as the stage draws it. `liveMoment` makes it from what the nodes report now,
 * and `replayMoment` from a recorded trace.
 */
export interface ClassMoment {
  /** In milliseconds since 1970, by the real time and not by any node's clock, which may be wrong. */
  readonly at: Milliseconds;
  /** Sorted by name. */
  readonly nodes: readonly MomentNode[];
  /** One for every pair of nodes. In a large class that is live, only for those with a link or a rule. */
  readonly links: readonly MomentLink[];
  /** They also separate the pairs that `links` leaves out. A recording has none, because its nodes report their cuts. */
  readonly walls: readonly Wall[];
  /** The title of the teacher's latest change to the room's state. Null before the first. */
  readonly latestChange: string | null;
}

export interface MomentNode extends ObservedNode {
  /** The node's faults, as in a `NodeCondition`. If a classmate has disconnected it, `unpluggedBy` has their name. */
  readonly condition: AppliedFaults;
}

export interface MomentLink extends ObservedLink {
  /** All rules for one direction, combined. */
  readonly aToB: LinkFaults;
  readonly bToA: LinkFaults;
}

export interface ObservedMesh {
  readonly nodes: readonly ObservedNode[];
  readonly links: readonly ObservedLink[];
}

export function liveMoment(
  { nodes, links }: ObservedMesh,
  roomState: StudentRoomState,
  now: Milliseconds,
): ClassMoment {
  const { title } = roomState;
  const { walls, between } = shownFaultsOf(roomState);
  return {
    at: now,
    nodes: nodes.map((node) => ({
      ...node,
      condition: liveCondition(node, roomState),
    })),
    links: links.map((link) => ({ ...link, aToB: between(link.a, link.b), bToA: between(link.b, link.a) })),
    walls,
    latestChange: title === '' ? null : namedTitle(title, (id) => nodes.find((node) => node.id === id)?.name),
  };
}

function liveCondition(node: ObservedNode, { conditions, pulls, choices }: StudentRoomState): AppliedFaults {
  const condition = faultsOf(conditions.find(({ id }) => id === node.id));
  // A pull is one student's unplugging of another. If the server is down, a pull that has ended stays in the room's
  // state, so it only counts while the node says that it's unplugged.
  const pull = node.plugged ? undefined : pulls.find(({ id }) => id === node.id);
  return pull ? { ...condition, unpluggedBy: shownName(choices.hidden, pull.by, pull.byName) } : condition;
}

/** The teacher's faults of links, and those with which the activity splits the class. */
export const shownFaultsOf = memoized((roomState: StudentRoomState) => {
  // A lab's other rules would clutter the view.
  const cuts = teamLabOf(roomState.lesson)?.links.filter(({ cut, blackhole }) => cut || blackhole) ?? [];
  const walls = [roomState.wall, classWallOf(roomState)].filter((wall) => wall !== null);
  return { walls, ...faultLookupOf([...roomState.rules, ...cuts], walls) };
});

export function replayMoment(
  traceIndex: TraceIndex,
  names: ReadonlyMap<NodeId, string>,
  at: Milliseconds,
  faces: { readonly [id: string]: Face } = {},
): ClassMoment {
  const activeFaults = new Map(traceIndex.nodes().map((id) => [id, traceIndex.faultsAt(id, at)]));
  const ids = [...activeFaults.keys()].sort();
  const linkedIds = new Set<NodeId>();
  const links = ids.flatMap((a, index) =>
    ids.slice(index + 1).map((b): MomentLink => {
      const link = replayedLink(traceIndex, activeFaults, a, b, at);
      if (link.fromA === 'open') linkedIds.add(a);
      if (link.fromB === 'open') linkedIds.add(b);
      return link;
    }),
  );
  const nodes = ids.map((id): MomentNode => {
    const runState = traceIndex.stateAt(id, at);
    const condition = activeFaults.get(id)!.node;
    return {
      id,
      name: names.get(id) ?? id,
      face: faces[id],
      incarnation: traceIndex.incarnationAt(id, at),
      isSimulated: false,
      state: replayedNodeState(runState, condition, linkedIds.has(id)),
      plugged: condition['unplugged'] !== true,
      // A trace doesn't say whether a node was connected to the server.
      present: true,
      // Whether the trace has any event of this node by then.
      watched: runState !== 'never-seen',
      condition,
    };
  });
  return {
    at,
    nodes: nodes.sort(byName),
    links,
    walls: [],
    latestChange: latestChangeAt(traceIndex, names, at),
  };
}

function replayedLink(
  traceIndex: TraceIndex,
  activeFaults: ReadonlyMap<NodeId, ActiveFaults>,
  a: NodeId,
  b: NodeId,
  at: Milliseconds,
): MomentLink {
  const aToB = combinedLinkFaults(activeFaults.get(a)!, b);
  const bToA = combinedLinkFaults(activeFaults.get(b)!, a);
  const stateAtEnd = (node: NodeId, peer: NodeId): LinkState | null => {
    if (traceIndex.stateAt(node, at) === 'never-seen') return null;
    if ((node === a ? aToB : bToA).cut === true) return 'cut';
    return traceIndex.linkOpenAt(node, peer, at) ? 'open' : 'closed';
  };
  return {
    a,
    b,
    fromA: stateAtEnd(a, b),
    fromB: stateAtEnd(b, a),
    path: traceIndex.linkRelayedAt(a, b, at) || traceIndex.linkRelayedAt(b, a, at) ? 'relay' : null,
    rttMs: null,
    aToB,
    bToA,
  };
}

function replayedNodeState(runState: RunState, condition: AppliedFaults, isLinked: boolean): NodeState | null {
  switch (runState) {
    case 'never-seen':
      return null;
    case 'paused':
    case 'crashed':
      return runState;
    // Its tab was closed, so there's nothing to draw.
    case 'stopped':
      return null;
    case 'up':
      if (condition['unplugged'] === true) return 'unplugged';
      return isLinked ? 'joined' : 'isolated';
  }
}

/** One link can have several rules, such as the teacher's and a student's cut. */
function combinedLinkFaults({ links }: ActiveFaults, to: NodeId): LinkFaults {
  return Object.assign({}, ...links.filter((link) => link.to === to).map(({ rule }) => rule)) as LinkFaults;
}

function latestChangeAt(
  traceIndex: TraceIndex,
  names: ReadonlyMap<NodeId, string>,
  at: Milliseconds,
): ClassMoment['latestChange'] {
  // An order is a change of the room's state, which has a version, or an instruction to one node, which has none.
  for (const order of traceIndex.orders().reverse()) {
    if (order.at <= at && order.version !== null) {
      return order.version === 0 ? null : namedTitle(order.title, (id) => names.get(id));
    }
  }
  return null;
}

/** The fields of a node's condition that are set, without its id. */
function faultsOf(condition: NodeCondition | undefined): AppliedFaults {
  const { id: _id, ...fields } = condition ?? { id: '' };
  return Object.fromEntries(
    Object.entries(fields).flatMap(([field, value]) =>
      value === undefined || value === 0 || value === false ? [] : [[field, value]],
    ),
  );
}
