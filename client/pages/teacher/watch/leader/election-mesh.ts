import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { Scene } from '#src/lesson/observer/class-moment.ts';
import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
import { drawnMesh, type DrawnMesh, type MeshLink, type MeshNode } from '../../../../views/mesh/drawn-mesh.ts';
import { latest, type Electorate } from './electorate.ts';
import { beliefAt } from './leaderships.ts';

/** With more nodes, all their links are a tangle, and the words below their names overlap. */
export const MAX_SMALL_CLASS = 12;

/**
 * The class with each node's part in its election.
 *
 * @param withAllLinks otherwise, healthy links are only drawn if they end at a leader or a candidate
 */
export function electionMesh(
  electorates: readonly Electorate[],
  traceIndex: TraceIndex,
  scene: Scene,
  lab: TeacherLessonView | null,
  withAllLinks: boolean,
): DrawnMesh {
  const fullMesh = drawnMesh(scene);
  const mesh = lab === null ? fullMesh : drawnMesh(scene, lab);
  const isSmall = mesh.nodes.length <= MAX_SMALL_CLASS;
  const names = new Map<string, string>(mesh.nodes.map(({ id, name }) => [id, name]));
  const beliefs = new Map(
    electorates.flatMap((electorate) =>
      electorate.nodes.flatMap((id) => {
        const belief = beliefAt(electorate, traceIndex, id, scene.at);
        const vote = latest(electorate.votesOf(id), scene.at)?.value;
        const votedFor =
          vote?.term === belief?.term && vote?.configuration === belief?.configuration ? vote?.candidate : undefined;
        return belief === null ? [] : [[id, { ...belief, votedFor }] as const];
      }),
    ),
  );
  const nodes = mesh.nodes.map((node): MeshNode => {
    const nodeBelief = beliefs.get(node.id);
    if (nodeBelief === undefined || node.look === 'unknown' || node.look === 'asleep') return { ...node, badge: null };
    const { role, term, leader, votedFor } = nodeBelief;
    const [leaderName, votedName] = [leader, votedFor].map((id) => (id === node.id ? undefined : names.get(id ?? '')));
    const follows = leaderName ? `follows ${leaderName}` : votedName ? `voted for ${votedName}` : 'no leader';
    const words = { leader: 'leads', candidate: 'candidate', learner: 'has no vote', follower: follows }[role];
    return {
      ...node,
      // Where there are no terms to write into the discs, the lab's colours show who follows whom.
      badge: term === 0 && role === 'follower' ? (node.badge ?? null) : null,
      // A candidate and its voters have the colour of its votes. In a split class, colours tell the sides apart.
      color:
        node.color ??
        (leader === null && beliefs.get(votedFor as NodeId)?.role === 'candidate' ? 'var(--hue-amber)' : null),
      role: { role, term, timeoutShareLeft: node.role?.timeoutShareLeft ?? null },
      caption: node.look !== 'joined' ? node.caption : isSmall || role === 'leader' ? words : null,
    };
  });
  const asleep = new Set<string>(nodes.flatMap(({ id, look }) => (look === 'asleep' ? id : [])));
  const isLeaderOrCandidate = (id: string) =>
    !asleep.has(id) && ['leader', 'candidate'].includes(beliefs.get(id as NodeId)?.role ?? '');
  const teamOf = new Map<string, number>(electorates.flatMap(({ nodes }, team) => nodes.map((id) => [id, team])));
  const isRelevant = ({ a, b, look, walled }: MeshLink) =>
    teamOf.get(a) === teamOf.get(b) &&
    (isLeaderOrCandidate(a) || isLeaderOrCandidate(b) || (!walled && (look === 'cut' || look === 'one-way')));
  // Without any links, a class that waits for an election would look as if it had fallen apart.
  const isWaiting = !nodes.some(({ id, look }) => look === 'joined' && isLeaderOrCandidate(id)) && isSmall;
  const links = fullMesh.links.filter(({ a, b }) => names.has(a) && names.has(b));
  return { ...mesh, nodes, links: withAllLinks || isWaiting ? links : links.filter(isRelevant) };
}
