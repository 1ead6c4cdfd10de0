import type { RoomChoices } from '#src/room/choices.ts';
import { nextTurn } from '#src/room/versioned-choice.ts';
import type { TraceIndex } from '#src/trace/trace-index.ts';
import type { Scene, SceneNode } from '../../../session/scene.ts';

/** When the teacher's page begins an election, and the new group that it forms. */

type Election = RoomChoices['election'];

/** Whether any node reports a state in an election. */
export function isElecting(nodes: Scene['nodes']): boolean {
  return nodes.some(({ standing }) => standing !== null);
}

/**
 * Whether the class elects nobody, and no node that is here has been told to begin. A page that was just reloaded first
 * waits for the events of the nodes that it watches, which may already have a leader.
 */
export function needsElection(
  { nodes, at }: Pick<Scene, 'nodes' | 'at'>,
  traceIndex: TraceIndex,
  order: Election,
): boolean {
  const here = nodes.filter(({ present }) => present);
  const watched = here.filter((node) => node.watched);
  const isKnown =
    2 * watched.length > here.length && watched.every(({ id }) => traceIndex.stateAt(id, at) !== 'never-seen');
  const isOrdered = here.some(
    ({ id, incarnation, state }) => id === order?.by.id && incarnation === order.by.life && state !== 'crashed',
  );
  return isKnown && !isOrdered && !isElecting(nodes) && here.some(({ state }) => state === 'joined');
}

/**
 * The room's next order to elect. Its turn doesn't depend on what nodes report, so none of them can use turns up.
 * Null if nobody is here.
 *
 * @param informed the node that knows most. It forms the group, which keeps its log.
 */
export function newGroup(nodes: Scene['nodes'], informed: Pick<SceneNode, 'id'> | null, before: Election): Election {
  const here = nodes.filter(({ present }) => present);
  const founder =
    nodes.find(({ id }) => id === informed?.id) ?? here.find(({ state }) => state === 'joined') ?? here[0];
  if (founder === undefined) return null;
  const by = { id: founder.id, life: founder.incarnation };
  return { algorithm: 'raft', turn: nextTurn(before?.turn ?? 0), by };
}
