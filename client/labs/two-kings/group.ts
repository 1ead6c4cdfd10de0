import type { RoomChoices } from '#src/room/choices.ts';
import { nextTurn } from '#src/room/versioned-choice.ts';
import type { Scene, SceneNode } from '../../session/scene.ts';

/** A teacher's summary of the leaders, and the new group that a click forms. */

type Election = RoomChoices['election'];

/** The leader, in a line. If there are several, it says so. */
export function electionSummary(nodes: Scene['nodes']): string {
  if (!isElecting(nodes)) return 'Nobody is elected yet.';
  const leaders = nodes.filter(({ standing }) => standing?.role === 'leader');
  if (leaders.length === 0) return 'Nobody leads.';
  if (leaders.length > 1) return `${leaders.length} lead.`;
  const [{ id, name, standing }] = leaders as [SceneNode];
  const followers = nodes.filter((node) => node.id !== id && node.standing?.leader === id).length;
  return `${name} leads term ${standing!.term}, ${followers} of ${nodes.length - 1} follow.`;
}

/** Whether any node reports a state in an election. */
export function isElecting(nodes: Scene['nodes']): boolean {
  return nodes.some(({ standing }) => standing !== null);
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
