import type { RoomChoices } from '#src/room/choices.ts';
import { nextEpoch } from '#src/room/versioned-choice.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Scene, SceneNode } from '#src/lesson/observer/class-moment.ts';

/** Decides when the teacher's page begins an election, and which node founds the new configuration. */

type ElectionOrder = RoomChoices['election'];

/** Whether any node reports a state in an election. */
export function isElecting(nodes: Scene['nodes']): boolean {
  return nodes.some(({ electionState }) => electionState !== null);
}

/**
 * Whether no election is running, and no node that is here has been told to begin one. A page that was just reloaded
 * first waits for the events of the nodes that it watches, which may already have a leader.
 */
export function needsElection(
  { nodes, at }: Pick<Scene, 'nodes' | 'at'>,
  traceIndex: TraceIndex,
  order: ElectionOrder,
): boolean {
  const presentNodes = nodes.filter(({ present }) => present);
  const watched = presentNodes.filter((node) => node.watched);
  const isKnown =
    2 * watched.length > presentNodes.length && watched.every(({ id }) => traceIndex.stateAt(id, at) !== 'never-seen');
  const isOrdered = presentNodes.some(
    ({ id, incarnation, state }) => id === order?.by.id && incarnation === order.by.incarnation && state !== 'crashed',
  );
  return isKnown && !isOrdered && !isElecting(nodes) && presentNodes.some(({ state }) => state === 'joined');
}

/**
 * The room's next order to elect, or null if nobody is here. Its epoch doesn't depend on what nodes report, so
 * none of them can use epochs up. `mostUpToDate` founds the configuration, which keeps that node's log.
 */
export function nextElectionOrder(
  nodes: Scene['nodes'],
  mostUpToDate: Pick<SceneNode, 'id'> | null,
  before: ElectionOrder,
): ElectionOrder {
  const presentNodes = nodes.filter(({ present }) => present);
  const founder =
    nodes.find(({ id }) => id === mostUpToDate?.id) ??
    presentNodes.find(({ state }) => state === 'joined') ??
    presentNodes[0];
  if (founder === undefined) return null;
  const by = { id: founder.id, incarnation: founder.incarnation };
  return { algorithm: 'raft', epoch: nextEpoch(before?.epoch ?? 0), by };
}
