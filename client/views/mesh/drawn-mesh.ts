// Turns a scene into what the picture of the class shows: the looks of nodes and links, and the groups that walls
// separate.

import type { LinkRule } from '#src/node/network/link-rule.ts';
import { sidesOf } from '#src/node/network/parts.ts';
import type { RaftRole } from '#src/protocols/raft/roles.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { MAX_NAME_LENGTH } from '#src/node/wire/signaling-limits.ts';
import type { Scene, SceneLink, SceneNode } from '#src/lesson/observer/class-moment.ts';
import type { ObservedLink } from '#src/lesson/observer/observed.ts';
import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
import { type Hint, hintsOf } from '../marks/hints.ts';
import { type LinkEnds, LINK_WORDS, lookOfLink } from '../marks/link-look.ts';
import { LOOK_WORDS, lookOfObserved, type RoleLook } from '../marks/node-look.ts';
import { conditionWords } from '../words/rule-words.ts';
import { type DrawnLink, type DrawnNode, linkKey } from './drawn-parts.ts';
import { type CombinedLook, combinedLookOf } from './link-paths.ts';

export interface DrawnMesh {
  readonly nodes: readonly MeshNode[];
  /** Without closed links if nodes only link to a few neighbours. */
  readonly links: readonly MeshLink[];
  /** Nodes that can reach each other or, in a lab, play together. A node in two groups is a bridge. */
  readonly groups: readonly (readonly string[])[];
  readonly isPartitioned: boolean;
  /** Drawn over the links. At most one leads to each node. */
  readonly arrows?: readonly MeshArrow[];
}

export interface MeshArrow {
  readonly from: string;
  readonly to: string;
  readonly color: string;
  readonly isDashed: boolean;
}

export interface MeshNode extends DrawnNode {
  readonly id: NodeId;
  /** The CSS colour of its group. Null if there is only one group. */
  readonly color: string | null;
  /** Null if it runs no election. */
  readonly role: RoleLook | null;
  readonly hints: readonly Hint[];
  readonly badge?: string | null;
  /** Whether its whole disc has its colour. */
  readonly isFilled?: boolean;
  /** The name of the classmate who holds its plug. */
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
const GROUP_COLORS = ['var(--hue-blue)', 'var(--hue-amber)', 'var(--hue-green)', 'var(--hue-pink)'];

function colorOf([side, other]: readonly number[], groups: number): string | null {
  if (groups < 2) return null;
  return side === undefined || other !== undefined ? 'var(--ink)' : GROUP_COLORS[side % GROUP_COLORS.length]!;
}

/**
 * With a `lab`, only links within its groups are drawn. `active` has the keys of links that have recently carried its
 * messages.
 */
export function drawnMesh(
  scene: Pick<Scene, 'nodes' | 'links' | 'partial'>,
  lab: LabGroups | null = null,
  active: ReadonlySet<string> = new Set(),
): DrawnMesh {
  if (lab === null || lab.groups.length === 0) return drawnNetwork(scene);
  // Sleepers without a role would take the players' room, and stand on their wall. The page's head counts them.
  const players = new Set(lab.groups.flat().map(({ id }) => id));
  const nodes = scene.nodes.filter(({ id, state }) => lab.phase !== 'play' || state !== 'asleep' || players.has(id));
  return withLabGroups(drawnNetwork({ ...scene, nodes }), lab, active);
}

type LabGroups = Pick<TeacherLessonView, 'groups' | 'pairs' | 'phase'>;

/** In larger groups, only links that carry the lab's messages are drawn: nobody could follow them all. */
const MAX_GROUP_WITH_ALL_LINKS = 8;

function withLabGroups(
  network: DrawnMesh,
  { groups, pairs, phase }: LabGroups,
  active: ReadonlySet<string>,
): DrawnMesh {
  const players = new Map<string, LabGroups['groups'][number][number]>(
    groups.flat().map((player) => [player.id, player]),
  );
  const groupOf = new Map(groups.flatMap((group, i) => group.map(({ id }) => [id as string, i])));
  const ruled = new Set(pairs.map((pair) => [...pair].sort().join(' ')));
  const isRelevant = ({ a, b }: MeshLink) =>
    groupOf.has(a) &&
    groupOf.get(a) === groupOf.get(b) &&
    (groups[groupOf.get(a)!]!.length <= MAX_GROUP_WITH_ALL_LINKS || active.has(linkKey(a, b))) &&
    (ruled.size === 0 || ruled.has([a, b].sort().join(' ')));
  // Nodes without a group watch together.
  const together = [...groups.keys(), undefined].map((i) =>
    network.nodes.flatMap(({ id }) => (groupOf.get(id) === i ? [id] : [])),
  );
  return {
    nodes: network.nodes.map((node) => {
      const player = players.get(node.id);
      const { badge = null, revealed = null, isClassmate = false } = player ?? {};
      const part = player?.part ?? 'watches';
      const words = [node.words, badge, revealed, part, isClassmate ? 'simulated' : null]
        .filter((each) => each !== null)
        .join(', ');
      return {
        ...node,
        // It would cover the moon.
        badge: node.look === 'asleep' ? null : badge,
        caption: revealed ?? node.caption ?? part,
        color: null,
        role: null,
        words,
      };
    }),
    // After the round, a wall is the teacher's. Without all links, nodes on the same side would look alone.
    links: network.isPartitioned && phase === 'result' ? network.links : network.links.filter(isRelevant),
    groups: network.isPartitioned ? network.groups : together.filter(({ length }) => length > 0),
    isPartitioned: network.isPartitioned,
  };
}

function drawnNetwork(scene: Pick<Scene, 'nodes' | 'links' | 'partial'>): DrawnMesh {
  const names = new Map<string, string>(scene.nodes.map(({ id, name }) => [id, name]));
  const rules: DirectionRule[] = [];
  for (const { a, b, aToB, bToA } of scene.links) {
    if (aToB.cut || aToB.blackhole) rules.push({ from: a, to: b, cut: true });
    if (bToA.cut || bToA.blackhole) rules.push({ from: b, to: a, cut: true });
  }
  const ids = scene.nodes.map(({ id }) => id);
  const groups = groupsOf(ids, rules).toSorted((a, b) => b.length - a.length);
  const sides = groupsByNode(groups);
  const isSeparated = (a: string, b: string): boolean => !sides.get(a)!.some((side) => sides.get(b)!.includes(side));
  return {
    nodes: scene.nodes.map((node) => drawnSceneNode(node, colorOf(sides.get(node.id)!, groups.length), names)),
    links: scene.links
      .filter(({ a, b }) => names.has(a) && names.has(b))
      .map((link) => drawnSceneLink(link, isSeparated(link.a, link.b)))
      .filter(({ look }) => !scene.partial || look !== 'closed'),
    groups,
    isPartitioned: groups.length > 1,
  };
}

function drawnSceneNode(node: SceneNode, color: string | null, names: ReadonlyMap<string, string>): MeshNode {
  const look = lookOfObserved(node);
  const faultWords = conditionWords(node.condition);
  const { electionState } = node;
  const roleWords = electionState === null ? '' : describeRole(electionState, (id) => names.get(id) ?? id);
  const state = look === 'joined' ? '' : LOOK_WORDS[look];
  const unpluggedBy = unpluggerOf(node);
  return {
    id: node.id,
    name: node.name,
    color,
    look,
    role: electionState,
    hints: hintsOf(node.condition),
    unpluggedBy,
    caption: [state, faultWords].filter((words) => words !== '').join(', ') || null,
    words: [unpluggedBy === null ? LOOK_WORDS[look] : `unplugged by ${unpluggedBy}`, roleWords, faultWords]
      .filter((words) => words !== '')
      .join(', '),
  };
}

/**
 * The name of the classmate who has pulled this node's plug. In a recording, it comes from that node, which may report
 * anything.
 */
export function unpluggerOf({ condition: { unpluggedBy } }: SceneNode): string | null {
  return typeof unpluggedBy === 'string' ? unpluggedBy.slice(0, MAX_NAME_LENGTH) : null;
}

function drawnSceneLink(link: SceneLink, walled: boolean): MeshLink {
  const { a, b, aToB, bToA } = link;
  const ends = endsOf(link);
  return { key: linkKey(a, b), a, b, ends, aToB, bToA, walled, look: combinedLookOf({ ends, aToB, bToA }) };
}

function endsOf(link: Pick<ObservedLink, 'fromA' | 'fromB' | 'path'>): LinkEnds {
  const known = link.fromA ?? link.fromB ?? 'closed';
  return { a: link.fromA ?? known, b: link.fromB ?? known, path: link.path };
}

/** 'Otter and Wren: open' */
export function wordsOfLink(
  link: Pick<ObservedLink, 'a' | 'b' | 'fromA' | 'fromB' | 'path'>,
  nameOf: (id: string) => string,
): string {
  return `${nameOf(link.a)} and ${nameOf(link.b)}: ${LINK_WORDS[lookOfLink(endsOf(link))]}`;
}

/** A lecture appears over a few frames. Drawn in one, it would freeze the page. */
export const NEW_NODES_PER_FRAME = 25;

/** With more lines in a space-time diagram, no arrow can be followed to its end. */
const MAX_LINES = 40;

/**
 * The nodes that a lecture's space-time diagram shows: the selected ones, the team or the neighbours of the first, and
 * those in `required`. Null if all fit.
 */
export function nodesForDiagram(
  { nodes, links }: DrawnMesh,
  lab: Pick<LabGroups, 'groups'> | null,
  selected: readonly string[],
  required: readonly string[],
): { readonly title: string; readonly nodes: readonly MeshNode[] } | null {
  if (nodes.length <= MAX_LINES) return null;
  const first = selected[0] ?? lab?.groups[0]?.[0]?.id ?? nodes[0]!.id;
  const team = lab?.groups.find((group) => group.some(({ id }) => id === first))?.map(({ id }) => id);
  const neighbours =
    team ?? links.flatMap(({ a, b, walled }) => (!walled && (a === first || b === first) ? [a, b] : []));
  const shown = new Set([...new Set([first, ...required, ...selected, ...neighbours])].slice(0, MAX_LINES));
  const { name } = nodes.find(({ id }) => id === first) ?? nodes[0]!;
  return { title: `${name}’s ${team ? 'team' : 'neighbours'}`, nodes: nodes.filter(({ id }) => shown.has(id)) };
}

/** The groups of each node, as indices. */
export function groupsByNode<Node>(groups: readonly (readonly Node[])[]): ReadonlyMap<Node, readonly number[]> {
  const sides = new Map<Node, number[]>();
  for (const [i, group] of groups.entries()) for (const id of group) sides.set(id, [...(sides.get(id) ?? []), i]);
  return sides;
}

/** If at least this share of the nodes were bridges, only a few links are missing, and there's no wall. */
const MAX_BRIDGE_SHARE = 0.5;

type DirectionRule = Pick<LinkRule, 'from' | 'to' | 'cut' | 'blackhole'>;

/**
 * The partition that the rules add up to: groups between which nothing passes in either direction. A node that
 * can reach two groups is in both. If nothing is split, there's one group.
 */
export function groupsOf(ids: readonly string[], rules: readonly DirectionRule[]): readonly (readonly string[])[] {
  // A wall through a large class takes ten thousand rules, so for speed, nodes are indices here instead of ids.
  const numbers = new Map(ids.map((id, i) => [id, i]));
  const closed = new Uint8Array(ids.length ** 2);
  for (const { cut, blackhole, from, to } of rules) {
    const [a, b] = [numbers.get(from), numbers.get(to)];
    if ((cut || blackhole) && a !== undefined && b !== undefined) closed[a * ids.length + b] = 1;
  }
  if (!closed.includes(1)) return [ids];
  const isSeparated: IsSeparated = (a, b) => closed[a * ids.length + b]! + closed[b * ids.length + a]! === 2;
  const groups = sidesOf([...numbers.values()], isSeparated).flatMap((component) =>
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
  const sides = groupsByNode([...groups.values()]);
  const bridges = [...sides.values()].filter(({ length }) => length > 1).length;
  const covered = sides.size === component.length;
  return covered && groups.size > 1 && bridges < component.length * MAX_BRIDGE_SHARE
    ? [...groups.values()]
    : [component];
}
