import type { ProtocolOptions } from '#src/room/protocol-options.ts';
import { nextEpoch } from '#src/room/founding.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { ClassMoment, MomentNode } from '#src/lesson/observer/class-moment.ts';

/**
 * Decides when the teacher's page begins an election, and which node (the founder) creates the new Raft configuration.
 * A node is `present` if it's connected to the server, and `watched` if this page has a link to it.
 */

/** A shared option that tells one node (`by`) to create a configuration. An order with a higher `epoch` replaces it. */
type ElectionOrder = ProtocolOptions['election'];

export function isRaftRunning(nodes: ClassMoment['nodes']): boolean {
  return nodes.some(({ electionState }) => electionState !== null);
}

/**
 * Whether no node runs Raft, and no present node has been told to begin an election. A newly reloaded page
 * first waits for the events of the nodes that it watches, which may already have a leader.
 */
export function needsElection(
  { nodes, at }: Pick<ClassMoment, 'nodes' | 'at'>,
  traceIndex: TraceIndex,
  order: ElectionOrder,
): boolean {
  const presentNodes = nodes.filter(({ present }) => present);
  const watchedNodes = presentNodes.filter((node) => node.watched);
  const hasHeardEnough =
    2 * watchedNodes.length > presentNodes.length &&
    watchedNodes.every(({ id }) => traceIndex.stateAt(id, at) !== 'never-seen');
  const isFounderPresent = presentNodes.some(
    ({ id, incarnation, state }) => id === order?.by.id && incarnation === order.by.incarnation && state !== 'crashed',
  );
  return (
    hasHeardEnough && !isFounderPresent && !isRaftRunning(nodes) && presentNodes.some(({ state }) => state === 'joined')
  );
}

/**
 * The next order to elect, or null if nobody is present. Its epoch ignores what nodes report, so a hostile node can't
 * drive it to the maximum. The founder is the node with the `mostUpToDate` log, which the configuration keeps.
 */
export function nextElectionOrder(
  nodes: ClassMoment['nodes'],
  mostUpToDate: Pick<MomentNode, 'id'> | null,
  previousOrder: ElectionOrder,
): ElectionOrder {
  const presentNodes = nodes.filter(({ present }) => present);
  const founder =
    nodes.find(({ id }) => id === mostUpToDate?.id) ??
    presentNodes.find(({ state }) => state === 'joined') ??
    presentNodes[0];
  if (founder === undefined) return null;
  const by = { id: founder.id, incarnation: founder.incarnation };
  return { algorithm: 'raft', epoch: nextEpoch(previousOrder?.epoch ?? 0), by };
}
