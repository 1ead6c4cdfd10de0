import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { ClassMoment } from '#src/lesson/observer/class-moment.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import { drawnMesh, type DrawnMesh, type MeshLink, type MeshNode } from '../../../../views/mesh/drawn-mesh.ts';
import { lastChangeAt, type Electorate } from './electorate.ts';
import { beliefAt } from './leaderships.ts';

/** With more nodes than this, all their links are a tangle, and the captions below their names overlap. */
export const MAX_SMALL_CLASS_SIZE = 12;

/**
 * The picture of the mesh during a leader election, with the role, term and leader that each node believes it has. An
 * electorate is a set of nodes that elect one leader: the whole class, or one team of a lab. A `look` is the state in
 * which a node or a link is drawn, and a link `isAcrossWall` if a partition separates its ends.
 *
 * @param withAllLinks if false, a lab's healthy links are only drawn if they end at a leader or a candidate
 */
export function electionMesh(
  electorates: readonly Electorate[],
  traceIndex: TraceIndex,
  classMoment: ClassMoment,
  lab: TeacherActivityView | null,
  withAllLinks: boolean,
): DrawnMesh {
  const wholeClassMesh = drawnMesh(classMoment);
  const mesh = lab === null ? wholeClassMesh : drawnMesh(classMoment, lab);
  const isSmall = mesh.nodes.length <= MAX_SMALL_CLASS_SIZE;
  const namesById = new Map<string, string>(mesh.nodes.map(({ id, name }) => [id, name]));
  const beliefs = new Map(
    electorates.flatMap((electorate) =>
      electorate.nodes.flatMap((id) => {
        const belief = beliefAt(electorate, traceIndex, id, classMoment.at);
        const vote = lastChangeAt(electorate.votesOf(id), classMoment.at)?.value;
        // A vote only counts in its own term and Raft configuration.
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
    const [leaderName, votedName] = [leader, votedFor].map((id) =>
      id === node.id ? undefined : namesById.get(id ?? ''),
    );
    const followerCaption = leaderName ? `follows ${leaderName}` : votedName ? `voted for ${votedName}` : 'no leader';
    const roleCaption = { leader: 'leads', candidate: 'candidate', learner: 'has no vote', follower: followerCaption }[
      role
    ];
    return {
      ...node,
      // A badge, the sign that a lab puts beside a face, would cover the term. Only followers in term 0 keep it.
      badge: term === 0 && role === 'follower' ? (node.badge ?? null) : null,
      // A candidate and its voters are amber, unless they already have the colour of their side of a partition.
      color:
        node.color ??
        (leader === null && beliefs.get(votedFor as NodeId)?.role === 'candidate' ? 'var(--hue-amber)' : null),
      role: { role, term, timeoutShareLeft: node.role?.timeoutShareLeft ?? null },
      caption: node.look !== 'joined' ? node.caption : isSmall || role === 'leader' ? roleCaption : null,
    };
  });
  const meshWithRoles = { ...mesh, nodes, isAboutTerms: true };
  if (!mesh.hasTeams) return meshWithRoles;
  const asleepIds = new Set<string>(nodes.flatMap(({ id, look }) => (look === 'asleep' ? id : [])));
  const isLeaderOrCandidate = (id: string) =>
    !asleepIds.has(id) && ['leader', 'candidate'].includes(beliefs.get(id as NodeId)?.role ?? '');
  const teamByNode = new Map<string, number>(electorates.flatMap(({ nodes }, team) => nodes.map((id) => [id, team])));
  const isRelevant = ({ a, b, look, isAcrossWall }: MeshLink) =>
    teamByNode.get(a) === teamByNode.get(b) &&
    (isLeaderOrCandidate(a) || isLeaderOrCandidate(b) || (!isAcrossWall && (look === 'cut' || look === 'one-way')));
  // Without any links, a class that waits for an election would look as if it had fallen apart.
  const isAwaitingElection = !nodes.some(({ id, look }) => look === 'joined' && isLeaderOrCandidate(id)) && isSmall;
  const links = wholeClassMesh.links.filter(({ a, b }) => namesById.has(a) && namesById.has(b));
  return { ...meshWithRoles, links: withAllLinks || isAwaitingElection ? links : links.filter(isRelevant) };
}
