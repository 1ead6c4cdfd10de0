import type { ClassMoment, MomentLink, MomentNode } from '#src/lesson/observer/class-moment.ts';
import { sidesOf } from '#src/node/network/connected-components.ts';
import type { LinkRule } from '#src/node/network/link-rule.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { MAX_NAME_LENGTH } from '#src/node/wire/signaling-limits.ts';
import { groupIndicesByNode, separates } from '#src/room/faults.ts';
import type { Wall } from '#src/room/room-state.ts';

/** Sorts the class for its picture: into the sides of a partition, whichever link rules cause that, and into teams. */

export interface ClassGroups {
  /** The largest first. There's one unless the class is partitioned. Each has its teams, and last those without one. */
  readonly sides: readonly (readonly (readonly MomentNode[])[])[];
  /** The nodes that reach more than one side. They're on none. */
  readonly bridges: readonly MomentNode[];
  /** The links with faults that the partition doesn't explain. */
  readonly faultyLinks: readonly MomentLink[];
}

export function classGroupsOf(
  { nodes, links, walls }: Pick<ClassMoment, 'nodes' | 'links' | 'walls'>,
  teams: readonly (readonly { readonly id: NodeId }[])[],
): ClassGroups {
  const faulty = links.map(withStudentsCut).filter(({ aToB, bToA }) => hasFaults(aToB) || hasFaults(bToA));
  const ids = nodes.map(({ id }) => id);
  const groups = groupsOf(ids, rulesOf(faulty), walls).toSorted((a, b) => b.length - a.length);
  const groupIndices = groupIndicesByNode(groups);
  const isBridge = ({ id }: MomentNode) => groupIndices.get(id)!.length > 1;
  const teamIndices = new Map(teams.flatMap((team, index) => team.map(({ id }) => [id, index] as const)));
  const inTeams = (side: readonly MomentNode[]) =>
    [...teams.keys(), undefined]
      .map((index) => side.filter(({ id }) => teamIndices.get(id) === index))
      .filter((team) => team.length > 0);
  return {
    sides: groups.map((group) => inTeams(nodes.filter((node) => group.includes(node.id) && !isBridge(node)))),
    bridges: nodes.filter(isBridge),
    faultyLinks: faulty.filter(({ a, b }) =>
      groupIndices.get(a)?.some((index) => groupIndices.get(b)?.includes(index)),
    ),
  };
}

/** A student's cut is in no rule of the room's. Only the link's ends report it. */
function withStudentsCut(link: MomentLink): MomentLink {
  const { fromA, fromB, aToB, bToA } = link;
  if ((fromA !== 'cut' && fromB !== 'cut') || aToB.cut || bToA.cut) return link;
  return { ...link, aToB: { ...aToB, cut: true }, bToA: { ...bToA, cut: true } };
}

const hasFaults = (rule: object) => Object.keys(rule).some((field) => field !== 'from' && field !== 'to');

/** The faults of these links, as a rule for each direction that has any. */
export const rulesOf = (links: readonly MomentLink[]): LinkRule[] =>
  links.flatMap(({ a, b, aToB, bToA }) => [
    ...(hasFaults(aToB) ? [{ ...aToB, from: a, to: b }] : []),
    ...(hasFaults(bToA) ? [{ ...bToA, from: b, to: a }] : []),
  ]);

/**
 * The name of the classmate who has unplugged this node. In a recording, the node itself has reported it, so its type
 * and length are checked.
 */
export function unpluggerOf({ condition: { unpluggedBy } }: MomentNode): string | null {
  return typeof unpluggedBy === 'string' ? unpluggedBy.slice(0, MAX_NAME_LENGTH) : null;
}

/** The nodes whose lines a space-time diagram begins with, and what to call them. */
export interface NodesInFocus {
  readonly title: string;
  readonly ids: readonly NodeId[];
}

/** With more nodes in a space-time diagram, no arrow can be followed to its end. */
export const MAX_DIAGRAM_NODES = 40;

/** The selected nodes, and the team or the neighbours of the first of them. Null if the diagram has room for all. */
export function nodesInFocus(
  { nodes, links }: Pick<ClassMoment, 'nodes' | 'links'>,
  teams: readonly (readonly { readonly id: NodeId }[])[],
  selected: readonly NodeId[],
): NodesInFocus | null {
  if (nodes.length <= MAX_DIAGRAM_NODES) return null;
  const { id: focusId, name } = nodes.find(({ id }) => id === (selected[0] ?? teams[0]?.[0]?.id)) ?? nodes[0]!;
  const team = teams.find((each) => each.some(({ id }) => id === focusId))?.map(({ id }) => id);
  const others =
    team ?? links.flatMap(({ a, b, fromA }) => (fromA === 'open' && [a, b].includes(focusId) ? [a, b] : []));
  const ids = [...new Set([focusId, ...selected, ...others])].slice(0, MAX_DIAGRAM_NODES);
  return { title: `${name}’s ${team ? 'team' : 'neighbours'}`, ids };
}

/** Walls add up: a new one around some nodes splits every group that it runs through. */
export function withWallAround<Id extends string>(groups: readonly (readonly Id[])[], inside: readonly Id[]): Id[][] {
  return groups
    .flatMap((group) => [group.filter((id) => inside.includes(id)), group.filter((id) => !inside.includes(id))])
    .filter((group) => group.length > 0);
}

/** If this share of the nodes or more would be bridges, the faults count as a few broken links, and not as a wall. */
const MAX_BRIDGE_SHARE = 0.5;

type DirectionRule = Pick<LinkRule, 'from' | 'to' | 'cut' | 'blackhole'>;

/**
 * The partition that rules and walls add up to: groups between which nothing passes in either direction. A node that
 * can reach two groups is in both. If nothing is split, there's one group.
 */
export function groupsOf(
  ids: readonly NodeId[],
  rules: readonly DirectionRule[],
  walls: readonly Wall[],
): readonly (readonly NodeId[])[] {
  // A hall has 80,000 pairs, so for speed, nodes are indices here instead of ids.
  const indexById = new Map<string, number>(ids.map((id, i) => [id, i]));
  // A matrix, row by row: the entry in row a and column b is 1 if nothing passes from a to b.
  const isBlocked = new Uint8Array(ids.length ** 2);
  for (const { cut, blackhole, from, to } of rules) {
    const [a, b] = [indexById.get(from), indexById.get(to)];
    if ((cut || blackhole) && a !== undefined && b !== undefined) isBlocked[a * ids.length + b] = 1;
  }
  for (const wall of walls)
    ids.forEach((from, a) =>
      ids.forEach((to, b) => {
        if (separates(wall, from, to)) isBlocked[a * ids.length + b] = 1;
      }),
    );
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
