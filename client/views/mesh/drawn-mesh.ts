// Turns one observed moment of the class into the data for its picture: the state (look) in which each node and link is
// drawn, and the groups of nodes. A wall is a network partition that the teacher or a lab has made.

import type { LinkRule } from '#src/node/network/link-rule.ts';
import { sidesOf } from '#src/node/network/connected-components.ts';
import type { RaftRole } from '#src/protocols/raft/roles.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { MAX_NAME_LENGTH } from '#src/node/wire/signaling-limits.ts';
import type { ClassMoment, MomentLink, MomentNode } from '#src/lesson/observer/class-moment.ts';
import type { ObservedLink } from '#src/lesson/observer/observed.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import { type FaultIcon, faultIconsOf } from '../marks/fault-icons.ts';
import { type LinkEnds, LINK_WORDS, lookOfLink } from '../marks/link-look.ts';
import { LOOK_WORDS, lookOfObserved, type RoleLook } from '../marks/node-look.ts';
import { conditionWords } from '../words/rule-words.ts';
import { type DrawnLink, type DrawnNode, linkKey } from './drawn-parts.ts';
import { type CombinedLook, combinedLookOf } from './link-paths.ts';

export interface DrawnMesh {
  readonly nodes: readonly MeshNode[];
  /** In a partial mesh, where nodes only link to a few neighbours, closed links are left out. */
  readonly links: readonly MeshLink[];
  /** Nodes that can reach each other or, in a lab, play together. A node in two groups is a bridge. */
  readonly groups: readonly (readonly string[])[];
  readonly isPartitioned: boolean;
  /** Whether a lab has chosen the links to draw. Otherwise the class is in free play: see `free-play.ts`. */
  readonly hasTeams?: boolean;
  /** Whether each group stands close together, and not on a ring that leaves room for its links. */
  readonly isCrowd?: boolean;
  /** Whether every node shows its term in Raft, however many there are. */
  readonly isAboutTerms?: boolean;
  readonly faultSummaries?: readonly FaultSummary[];
}

/** Links with the same fault, which a sentence stands for. */
export interface FaultSummary {
  /** Set if they're all the links of this node. */
  readonly node: string | null;
  readonly look: CombinedLook;
  readonly count: number;
}

export interface MeshNode extends DrawnNode {
  readonly id: NodeId;
  /** The CSS colour of the node's group. Null if there is only one group. */
  readonly color: string | null;
  /** Its role in Raft. Null if it runs no election. */
  readonly role: RoleLook | null;
  readonly faultIcons: readonly FaultIcon[];
  /** A small sign that a lab puts beside the face, such as a lock for its holder. */
  readonly badge?: string | null;
  /** Whether its disc is filled with `color`. Otherwise only the outline has it. */
  readonly isFilled?: boolean;
  /** The name of the classmate who has unplugged this node, cutting it off from all others. */
  readonly unpluggedBy?: string | null;
  /** Below the name, such as its faults or its role in a lab. */
  readonly caption: string | null;
}

export interface MeshLink extends DrawnLink {
  readonly look: CombinedLook;
}

/** A role in words: 'leader in term 4', 'follows Otter in term 4', 'candidate in term 5'. */
function describeRole(
  { role, leader, term }: { readonly role: RaftRole; readonly leader: string | null; readonly term: number },
  nameOf: (id: string) => string,
): string {
  const follows = (role === 'follower' || role === 'learner') && leader !== null;
  const roleText = follows ? `${role === 'learner' ? 'learns from' : 'follows'} ${nameOf(leader)}` : role;
  return term === 0 ? roleText : `${roleText} in term ${term}`;
}

/** From the fifth group on, the colours repeat. The wall separates the groups anyway. */
const GROUP_COLORS = ['var(--hue-blue)', 'var(--hue-pink)', 'var(--hue-amber)', 'var(--hue-green)'];

/** A node's colour, from the indices of the groups that it's in. A bridge has the plain text colour. */
function colorOf([groupIndex, otherGroupIndex]: readonly number[], groupCount: number): string | null {
  if (groupCount < 2) return null;
  return groupIndex === undefined || otherGroupIndex !== undefined
    ? 'var(--text)'
    : GROUP_COLORS[groupIndex % GROUP_COLORS.length]!;
}

/**
 * With a `lab`, only links within its groups are drawn. `activeLinkKeys` has the links that have recently carried the
 * lab's messages.
 */
export function drawnMesh(
  classMoment: Pick<ClassMoment, 'nodes' | 'links' | 'isPartialMesh'>,
  lab: LabGroups | null = null,
  activeLinkKeys: ReadonlySet<string> = new Set(),
): DrawnMesh {
  if (lab === null || lab.groups.length === 0) return meshWithoutLab(classMoment);
  // While a round is played, sleeping nodes without a role are left out: they would take up the players' space,
  // and be drawn as bridges if the lab splits its players.
  const playerIds = new Set(lab.groups.flat().map(({ id }) => id));
  const nodes = classMoment.nodes.filter(
    ({ id, state }) => lab.phase !== 'play' || state !== 'asleep' || playerIds.has(id),
  );
  return withLabGroups(meshWithoutLab({ ...classMoment, nodes }), lab, activeLinkKeys);
}

/**
 * The open lab's teams. If it injects faults into certain links (`affectedLinks`), only those are drawn. A player's
 * `revealedSecret` is what the lab discloses about them after the round.
 */
type LabGroups = Pick<TeacherActivityView, 'groups' | 'affectedLinks' | 'phase'>;

/** In larger groups, only links that carry the lab's messages are drawn: nobody could follow them all. */
const MAX_GROUP_WITH_ALL_LINKS = 8;

function withLabGroups(
  mesh: DrawnMesh,
  { groups, affectedLinks, phase }: LabGroups,
  activeLinkKeys: ReadonlySet<string>,
): DrawnMesh {
  const playersById = new Map<string, LabGroups['groups'][number][number]>(
    groups.flat().map((player) => [player.id, player]),
  );
  const groupIndexById = new Map(groups.flatMap((group, i) => group.map(({ id }) => [id as string, i])));
  const affectedLinkKeys = new Set(affectedLinks.map((pair) => [...pair].sort().join(' ')));
  const isRelevant = ({ a, b }: MeshLink) =>
    groupIndexById.has(a) &&
    groupIndexById.get(a) === groupIndexById.get(b) &&
    (groups[groupIndexById.get(a)!]!.length <= MAX_GROUP_WITH_ALL_LINKS || activeLinkKeys.has(linkKey(a, b))) &&
    (affectedLinkKeys.size === 0 || affectedLinkKeys.has([a, b].sort().join(' ')));
  // Nodes without a group only watch. They form a last group of their own.
  const labGroups = [...groups.keys(), undefined].map((i) =>
    mesh.nodes.flatMap(({ id }) => (groupIndexById.get(id) === i ? [id] : [])),
  );
  return {
    nodes: mesh.nodes.map((node) => {
      const player = playersById.get(node.id);
      const { badge = null, revealedSecret = null, isSimulated = false } = player ?? {};
      const roleTitle = player?.roleTitle ?? 'watches';
      const description = [node.description, badge, revealedSecret, roleTitle, isSimulated ? 'simulated' : null]
        .filter((each) => each !== null)
        .join(', ');
      return {
        ...node,
        // In a small disc, a badge would cover the moon icon of a sleeping node.
        badge: node.look === 'asleep' ? null : badge,
        caption: revealedSecret ?? node.caption ?? roleTitle,
        color: null,
        role: null,
        description,
      };
    }),
    // After the round, a wall is the teacher's and not the lab's. All links are drawn then, or nodes on the same side
    // would look unconnected.
    links: mesh.isPartitioned && phase === 'result' ? mesh.links : mesh.links.filter(isRelevant),
    groups: mesh.isPartitioned ? mesh.groups : labGroups.filter(({ length }) => length > 0),
    isPartitioned: mesh.isPartitioned,
    hasTeams: true,
  };
}

function meshWithoutLab(classMoment: Pick<ClassMoment, 'nodes' | 'links' | 'isPartialMesh'>): DrawnMesh {
  const namesById = new Map<string, string>(classMoment.nodes.map(({ id, name }) => [id, name]));
  const cutRules: DirectionRule[] = [];
  for (const { a, b, aToB, bToA } of classMoment.links) {
    if (aToB.cut || aToB.blackhole) cutRules.push({ from: a, to: b, cut: true });
    if (bToA.cut || bToA.blackhole) cutRules.push({ from: b, to: a, cut: true });
  }
  const ids = classMoment.nodes.map(({ id }) => id);
  const groups = groupsOf(ids, cutRules).toSorted((a, b) => b.length - a.length);
  const groupIndices = groupIndicesByNode(groups);
  const isSeparated = (a: string, b: string): boolean =>
    !groupIndices.get(a)!.some((groupIndex) => groupIndices.get(b)!.includes(groupIndex));
  return {
    nodes: classMoment.nodes.map((node) =>
      drawnMomentNode(node, colorOf(groupIndices.get(node.id)!, groups.length), namesById),
    ),
    links: classMoment.links
      .filter(({ a, b }) => namesById.has(a) && namesById.has(b))
      .map((link) => drawnMomentLink(link, isSeparated(link.a, link.b)))
      .filter(({ look }) => !classMoment.isPartialMesh || look !== 'closed'),
    groups,
    isPartitioned: groups.length > 1,
  };
}

function drawnMomentNode(node: MomentNode, color: string | null, namesById: ReadonlyMap<string, string>): MeshNode {
  const look = lookOfObserved(node);
  // A node's `condition` has the faults that are injected into it.
  const faultWords = conditionWords(node.condition);
  const { electionState } = node;
  const roleWords = electionState === null ? '' : describeRole(electionState, (id) => namesById.get(id) ?? id);
  const stateWords = look === 'joined' ? '' : LOOK_WORDS[look];
  const unpluggedBy = unpluggerOf(node);
  return {
    id: node.id,
    name: node.name,
    face: node.face,
    color,
    look,
    role: electionState,
    faultIcons: faultIconsOf(node.condition),
    unpluggedBy,
    caption: [stateWords, faultWords].filter((words) => words !== '').join(', ') || null,
    description: [unpluggedBy === null ? LOOK_WORDS[look] : `unplugged by ${unpluggedBy}`, roleWords, faultWords]
      .filter((words) => words !== '')
      .join(', '),
  };
}

/**
 * The name of the classmate who has unplugged this node. In a recording, the node itself has reported it, so its type
 * and length are checked.
 */
export function unpluggerOf({ condition: { unpluggedBy } }: MomentNode): string | null {
  return typeof unpluggedBy === 'string' ? unpluggedBy.slice(0, MAX_NAME_LENGTH) : null;
}

function drawnMomentLink(link: MomentLink, isAcrossWall: boolean): MeshLink {
  const { a, b, aToB, bToA } = link;
  const ends = endsOf(link);
  return { key: linkKey(a, b), a, b, ends, aToB, bToA, isAcrossWall, look: combinedLookOf({ ends, aToB, bToA }) };
}

/** `fromA` and `fromB` are the link's state as each end reports it. If one is missing, the other counts for both. */
function endsOf(link: Pick<ObservedLink, 'fromA' | 'fromB' | 'path'>): LinkEnds {
  const fallback = link.fromA ?? link.fromB ?? 'closed';
  return { a: link.fromA ?? fallback, b: link.fromB ?? fallback, path: link.path };
}

/** 'Otter and Wren: open' */
export function wordsOfLink(
  link: Pick<ObservedLink, 'a' | 'b' | 'fromA' | 'fromB' | 'path'>,
  nameOf: (id: string) => string,
): string {
  return `${nameOf(link.a)} and ${nameOf(link.b)}: ${LINK_WORDS[lookOfLink(endsOf(link))]}`;
}

/** A large class appears over a few animation frames. Drawing it in one would freeze the page. */
export const NEW_NODES_PER_FRAME = 25;

/** With more nodes in a space-time diagram, no arrow can be followed to its end. */
const MAX_DIAGRAM_NODES = 40;

/**
 * The nodes that the space-time diagram of a large class shows: the `selected` and `required` ones, and the team or the
 * neighbours of the first selected node. Null if all nodes fit.
 */
export function nodesForDiagram(
  { nodes, links }: DrawnMesh,
  lab: Pick<LabGroups, 'groups'> | null,
  selected: readonly string[],
  required: readonly string[],
): { readonly title: string; readonly nodes: readonly MeshNode[] } | null {
  if (nodes.length <= MAX_DIAGRAM_NODES) return null;
  const focusId = selected[0] ?? lab?.groups[0]?.[0]?.id ?? nodes[0]!.id;
  const team = lab?.groups.find((group) => group.some(({ id }) => id === focusId))?.map(({ id }) => id);
  const teamOrNeighbours =
    team ??
    links.flatMap(({ a, b, isAcrossWall }) => (!isAcrossWall && (a === focusId || b === focusId) ? [a, b] : []));
  const shownIds = new Set(
    [...new Set([focusId, ...required, ...selected, ...teamOrNeighbours])].slice(0, MAX_DIAGRAM_NODES),
  );
  const { name } = nodes.find(({ id }) => id === focusId) ?? nodes[0]!;
  return { title: `${name}’s ${team ? 'team' : 'neighbours'}`, nodes: nodes.filter(({ id }) => shownIds.has(id)) };
}

export function groupIndicesByNode<Node>(groups: readonly (readonly Node[])[]): ReadonlyMap<Node, readonly number[]> {
  const groupIndices = new Map<Node, number[]>();
  for (const [i, group] of groups.entries())
    for (const id of group) groupIndices.set(id, [...(groupIndices.get(id) ?? []), i]);
  return groupIndices;
}

/** If this share of the nodes or more would be bridges, the faults count as a few broken links, and not as a wall. */
const MAX_BRIDGE_SHARE = 0.5;

type DirectionRule = Pick<LinkRule, 'from' | 'to' | 'cut' | 'blackhole'>;

/**
 * The partition that the rules add up to: groups between which nothing passes in either direction. A node that
 * can reach two groups is in both. If nothing is split, there's one group.
 */
export function groupsOf(ids: readonly string[], rules: readonly DirectionRule[]): readonly (readonly string[])[] {
  // A wall through a large class takes ten thousand rules, so for speed, nodes are indices here instead of ids.
  const indexById = new Map(ids.map((id, i) => [id, i]));
  // A matrix, row by row: the entry in row a and column b is 1 if nothing passes from a to b.
  const isBlocked = new Uint8Array(ids.length ** 2);
  for (const { cut, blackhole, from, to } of rules) {
    const [a, b] = [indexById.get(from), indexById.get(to)];
    if ((cut || blackhole) && a !== undefined && b !== undefined) isBlocked[a * ids.length + b] = 1;
  }
  if (!isBlocked.includes(1)) return [ids];
  const isSeparated: IsSeparated = (a, b) => isBlocked[a * ids.length + b]! + isBlocked[b * ids.length + a]! === 2;
  const groups = sidesOf([...indexById.values()], isSeparated).flatMap((component) =>
    groupsWithin(component, isSeparated),
  );
  return groups.map((group) => group.map((i) => ids[i]!));
}

type IsSeparated = (a: number, b: number) => boolean;

/**
 * If a node's neighbours are all linked to each other, they form a group with it. If such groups cover the
 * component and few nodes are in two of them, those few are bridges. Otherwise only some links are missing, and
 * the component is one group.
 */
function groupsWithin(component: readonly number[], isSeparated: IsSeparated): (readonly number[])[] {
  const areLinked = (members: readonly number[]) =>
    members.every((a, i) => members.slice(i + 1).every((b) => !isSeparated(a, b)));
  // A shortcut for the usual case, because in a large class the search below is too slow to run on each redraw.
  if (areLinked(component)) return [component];
  const groups = new Map<string, readonly number[]>();
  for (const node of component) {
    const neighbours = component.filter((other) => !isSeparated(node, other));
    if (areLinked(neighbours)) groups.set(neighbours.join(' '), neighbours);
  }
  const groupIndices = groupIndicesByNode([...groups.values()]);
  const bridgeCount = [...groupIndices.values()].filter(({ length }) => length > 1).length;
  const coversComponent = groupIndices.size === component.length;
  return coversComponent && groups.size > 1 && bridgeCount < component.length * MAX_BRIDGE_SHARE
    ? [...groups.values()]
    : [component];
}
