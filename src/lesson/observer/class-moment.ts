import * as v from 'valibot';
import { type LinkRule, LinkRules, partition, type Rule, type VersionedRules } from '../../node/network/link-rule.ts';
import { shownScene } from '../../room/shown-scene.ts';
import type { RoomState } from '../../room/room-state.ts';
import type { NodeCondition } from '../../node/network/node-condition.ts';
import { isFullMesh, type RoomChoices } from '../../room/choices.ts';
import { type RaftRole, ROLES } from '../../protocols/raft/roles.ts';
import type { ActiveFaults, AppliedFaults } from '../../node/trace/event.ts';
import type { RunState } from '../../node/trace/milestones.ts';
import type { TraceIndex } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { LinkState, NodeState } from '../../node/wire/link-messages.ts';
import { shownName } from '../../room/hidden.ts';
import { byName } from '../../room/identity/by-name.ts';
import { memoized } from './memoized.ts';
import { isRunning, type ObservedLink, type ObservedNode } from './observed.ts';

/** What a view of the mesh draws for one moment, live or replayed. */
export interface Scene {
  /** True milliseconds since 1970. */
  readonly at: Milliseconds;
  /** Sorted by name. */
  readonly nodes: readonly SceneNode[];
  /** One for every pair of nodes. */
  readonly links: readonly SceneLink[];
  /** True if nodes keep only a few neighbours. Then a pair without a link isn't a fault. */
  readonly partial: boolean;
  /** The teacher's latest change to the network. Null before the first. */
  readonly order: { readonly title: string; readonly version: number } | null;
}

export interface SceneNode extends ObservedNode {
  /** Null if it isn't in an election, has crashed, or doesn't report. */
  readonly electionState: NodeElectionState | null;
  /**
   * The node's faults, as in a NodeCondition. While a classmate holds its plug, `unpluggedBy` has that classmate's
   * name.
   */
  readonly condition: AppliedFaults;
}

/** A node's own view of the election. Other nodes may disagree. */
export interface NodeElectionState {
  readonly configuration: string;
  readonly role: RaftRole;
  readonly leader: string | null;
  readonly term: number;
  /** The share of its election timeout that is left, from 1 to 0. Null if it isn't waiting, or that's unknown. */
  readonly timeoutShareLeft: number | null;
}

export interface SceneLink extends ObservedLink {
  /** All rules for one direction, combined. */
  readonly aToB: Rule;
  readonly bToA: Rule;
}

export interface Observed {
  readonly nodes: readonly ObservedNode[];
  readonly links: readonly ObservedLink[];
}

export function liveScene(
  { nodes, links }: Observed,
  network: RoomState,
  traceIndex: TraceIndex,
  now: Milliseconds,
): Scene {
  const { title, version } = network;
  const rules = rulesInLesson(network);
  return {
    at: now,
    nodes: nodes.map((node) => ({
      ...node,
      // A killed or sleeping tab can't report that it no longer leads.
      electionState: isRunning(node) ? electionStateAt(traceIndex, node.id, now) : null,
      condition: liveCondition(node, network),
    })),
    links: links.map((link) => ({
      ...link,
      aToB: rules.rule(link.a, link.b) ?? {},
      bToA: rules.rule(link.b, link.a) ?? {},
    })),
    partial: !isFullMesh(nodes.length, network.choices),
    order: version === 0 ? null : { title, version },
  };
}

function liveCondition(node: ObservedNode, { conditions, pulls, choices }: RoomState): AppliedFaults {
  const condition = faultsOf(conditions.find(({ id }) => id === node.id));
  // If the server has died, the pull stays in the state after the plug has gone back in.
  const pull = node.plugged ? undefined : pulls.find(({ id }) => id === node.id);
  return pull ? { ...condition, unpluggedBy: shownName(choices.hidden, pull.by, pull.byName) } : condition;
}

/** The teacher's link rules, without those of the open lab. */
export const rulesOf = memoized((network: VersionedRules) => new LinkRules(network));

const rulesInLesson = memoized((network: RoomState) => {
  const ofLesson = cutByLesson(network.choices);
  return ofLesson.length === 0
    ? rulesOf(network)
    : new LinkRules({ ...network, rules: [...network.rules, ...ofLesson] });
});

/** The wall of the board's scene, if it's up. */
export const cutByScene = memoized((choices: RoomChoices): readonly LinkRule[] => {
  const scene = shownScene(choices);
  return scene?.wall ? partition(Object.values(scene.sides), 'cut') : [];
});

/** The walls that a lab or the board's scene builds. A lab's other rules would clutter the picture. */
function cutByLesson(choices: RoomChoices): readonly LinkRule[] {
  const { lesson } = choices;
  if (lesson?.phase !== 'play') return cutByScene(choices);
  return lesson.links.filter(({ cut, blackhole }) => cut === true || blackhole === true);
}

export function replayScene(traceIndex: TraceIndex, names: ReadonlyMap<NodeId, string>, at: Milliseconds): Scene {
  const activeFaults = new Map(traceIndex.nodes().map((id) => [id, traceIndex.faultsAt(id, at)]));
  const ids = [...activeFaults.keys()].sort();
  const linked = new Set<NodeId>();
  const links = ids.flatMap((a, index) =>
    ids.slice(index + 1).map((b): SceneLink => {
      const link = replayedLink(traceIndex, activeFaults, a, b, at);
      if (link.fromA === 'open') linked.add(a);
      if (link.fromB === 'open') linked.add(b);
      return link;
    }),
  );
  const nodes = ids.map((id): SceneNode => {
    const runState = traceIndex.stateAt(id, at);
    const condition = activeFaults.get(id)!.node;
    return {
      id,
      name: names.get(id) ?? id,
      incarnation: traceIndex.incarnationAt(id, at),
      isClassmate: false,
      state: stateOf(runState, condition, linked.has(id)),
      plugged: condition['unplugged'] !== true,
      present: true,
      watched: runState !== 'never-seen',
      electionState: runState === 'up' || runState === 'paused' ? electionStateAt(traceIndex, id, at) : null,
      condition,
    };
  });
  return {
    at,
    nodes: nodes.sort(byName),
    links,
    partial: links.some((link) => areUnlinkedByChoice(link, linked, traceIndex, at)),
    order: newestOrder(traceIndex, at),
  };
}

/**
 * Whether two nodes have no link because the partial mesh doesn't need one. No event records that, so both must be in
 * the mesh, and either never had a link or closed it on purpose.
 */
function areUnlinkedByChoice(
  { a, b, fromA, fromB }: SceneLink,
  linked: ReadonlySet<NodeId>,
  traceIndex: TraceIndex,
  at: Milliseconds,
): boolean {
  if (fromA !== 'closed' || fromB !== 'closed' || !linked.has(a) || !linked.has(b)) return false;
  const reasons = [traceIndex.linkCloseReason(a, b, at), traceIndex.linkCloseReason(b, a, at)];
  return reasons.includes('unwanted') || reasons.every((reason) => reason === null);
}

function replayedLink(
  traceIndex: TraceIndex,
  activeFaults: ReadonlyMap<NodeId, ActiveFaults>,
  a: NodeId,
  b: NodeId,
  at: Milliseconds,
): SceneLink {
  const aToB = ruleOf(activeFaults.get(a)!, b);
  const bToA = ruleOf(activeFaults.get(b)!, a);
  const end = (node: NodeId, peer: NodeId): LinkState | null => {
    if (traceIndex.stateAt(node, at) === 'never-seen') return null;
    if ((node === a ? aToB : bToA).cut === true) return 'cut';
    return traceIndex.linkOpenAt(node, peer, at) ? 'open' : 'closed';
  };
  return {
    a,
    b,
    fromA: end(a, b),
    fromB: end(b, a),
    path: traceIndex.linkRelayedAt(a, b, at) || traceIndex.linkRelayedAt(b, a, at) ? 'relay' : null,
    rttMs: null,
    aToB,
    bToA,
  };
}

function stateOf(runState: RunState, condition: AppliedFaults, linked: boolean): NodeState | null {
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
      return linked ? 'joined' : 'isolated';
  }
}

/** A trace stores rules as in a room's state. A student's cut comes on top of the teacher's rule. */
function ruleOf({ links }: ActiveFaults, to: NodeId): Rule {
  return Object.assign({}, ...links.filter((link) => link.to === to).map(({ rule }) => rule)) as Rule;
}

function newestOrder(traceIndex: TraceIndex, at: Milliseconds): Scene['order'] {
  for (const order of traceIndex.orders().reverse()) {
    if (order.at <= at && order.version !== null) {
      return order.version === 0 ? null : { title: order.title, version: order.version };
    }
  }
  return null;
}

function electionStateAt(traceIndex: TraceIndex, id: NodeId, at: Milliseconds): NodeElectionState | null {
  const [note] = traceIndex.elections.roles.at(id, at);
  const parsed = v.safeParse(electionStateSchema, note);
  if (!parsed.success) return null;
  const isWaiting = parsed.output.role !== 'leader' && traceIndex.stateAt(id, at) !== 'paused';
  return { ...parsed.output, timeoutShareLeft: isWaiting ? timeoutShareLeftAt(traceIndex, id, at) : null };
}

function timeoutShareLeftAt(traceIndex: TraceIndex, id: NodeId, at: Milliseconds): number | null {
  const [wait] = traceIndex.elections.waits.datedAt(id, at);
  if (wait === undefined) return null;
  const [leftMs, ofMs] = [Number(wait.value['leftMs']), Number(wait.value['ofMs'])];
  const left = (leftMs - (at - wait.at)) / ofMs;
  return left > 0 ? Math.min(1, left) : null;
}

/** Events come from other tabs, which may report anything. */
const electionStateSchema = v.object({
  configuration: v.string(),
  role: v.picklist(ROLES),
  leader: v.nullable(v.string()),
  term: v.number(),
});

function faultsOf(condition: NodeCondition | undefined): AppliedFaults {
  const { id: _id, ...fields } = condition ?? { id: '' };
  return Object.fromEntries(
    Object.entries(fields).flatMap(([field, value]) =>
      value === undefined || value === 0 || value === false ? [] : [[field, value]],
    ),
  );
}
