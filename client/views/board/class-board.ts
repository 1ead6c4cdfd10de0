import type { Seen } from '#src/merge/edit.ts';
import { componentsOf } from '#src/network/parts.ts';
import { WatchedBoards, type Side, type WatchedBoard } from '#src/services/board/watched.ts';
import type { TraceIndex } from '#src/trace/trace-index.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { isRunning } from '../../session/observing/observed.ts';
import type { Scene, SceneLink } from '../../session/observing/scene.ts';

const BOARDS = new WeakMap<TraceIndex, WatchedBoards>();

/** The boards of a trace. From the first call on, they follow the index, so they keep edits that the index evicts. */
export function boardsOf(traceIndex: TraceIndex): WatchedBoards {
  const known = BOARDS.get(traceIndex);
  if (known) return known;
  const boards = new WatchedBoards();
  for (const note of traceIndex.notesOf('board')) boards.add(note);
  traceIndex.follow((event) => void (event.type === 'note' && boards.add(event)));
  BOARDS.set(traceIndex, boards);
  return boards;
}

/** Whether the class writes together, is split, or has merged after a split. */
export type BoardPhase =
  | { readonly kind: 'together'; readonly seen: Seen }
  | { readonly kind: 'apart'; readonly sides: readonly Side[] }
  /** `away`: nodes that are still cut off. */
  | { readonly kind: 'merged'; readonly seen: Seen; readonly sides: readonly Side[]; readonly away: readonly NodeId[] };

/** The boards of more sides than this don't fit next to each other. */
export const MAX_SIDES = 4;

/** The class counts as merged while at most this share is cut off, so that a few pulled plugs don't hide a merge. */
const MAX_AWAY_SHARE = 1 / 3;

export function boardPhaseOf(board: WatchedBoard, scene: Scene): BoardPhase {
  const sides = groupsOf(scene).map((nodes) => ({ nodes, seen: board.seenBy(nodes, scene.at) }));
  const [main = { nodes: [], seen: new Map() }, ...others] = sides;
  const away = others.flatMap(({ nodes }) => nodes);
  const writtenAwayAt = Math.max(...others.map(({ seen }) => board.latestBeyond(seen, main.seen)));
  const areFew = away.length <= MAX_AWAY_SHARE * (away.length + main.nodes.length);
  const merge = board.lastMerge(scene.at);
  if (merge && areFew && writtenAwayAt < merge.at)
    return { kind: 'merged', seen: main.seen, sides: sortedSides(merge.sides, scene), away };
  return others.length > 0
    ? { kind: 'apart', sides: sortedSides(sides, scene) }
    : { kind: 'together', seen: main.seen };
}

/**
 * Sorts the sides by name, so that a side stays where it is when the class heals. If there are too many to show, the
 * largest come first.
 */
function sortedSides(sides: readonly Side[], scene: Scene): Side[] {
  const places = new Map(scene.nodes.map(({ id }, place) => [id, place]));
  const byName = (a: NodeId, b: NodeId) => (places.get(a) ?? places.size) - (places.get(b) ?? places.size);
  return sides
    .map(({ nodes, seen }) => ({ nodes: nodes.toSorted(byName), seen }))
    .sort(
      (a, b) => (sides.length > MAX_SIDES ? b.nodes.length - a.nodes.length : 0) || byName(a.nodes[0]!, b.nodes[0]!),
    );
}

/** Nodes that can reach each other, also through others. The largest group first. */
function groupsOf({ nodes, links }: Scene): readonly NodeId[][] {
  // A sleeper is no side of its own, and carries nothing from one side to the other.
  const running = nodes.filter((node) => isRunning(node) && node.state !== 'joining');
  const graph = new Map(running.map(({ id }): [NodeId, NodeId[]] => [id, []]));
  for (const { a, b } of links.filter(carriesBothWays)) {
    if (!graph.has(a) || !graph.has(b)) continue;
    graph.get(a)!.push(b);
    graph.get(b)!.push(a);
  }
  return componentsOf(graph).toSorted((a, b) => b.length - a.length);
}

function carriesBothWays({ fromA, fromB, aToB, bToA }: SceneLink): boolean {
  return fromA === 'open' && fromB === 'open' && [aToB, bToA].every(({ cut, blackhole }) => !cut && !blackhole);
}
