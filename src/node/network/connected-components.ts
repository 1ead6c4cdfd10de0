/** Reachability and connected components by breadth-first search, to tell which nodes a partition leaves together. */

/** Every node that can be reached from `start`, which comes first. */
export function reachableFrom<Id>(start: Id, neighboursOf: (id: Id) => readonly Id[]): Set<Id> {
  const reached = new Set([start]);
  for (const id of reached) for (const other of neighboursOf(id)) reached.add(other);
  return reached;
}

/** The connected components of a graph, each sorted. */
export function componentsOf<Id extends number | string>(graph: ReadonlyMap<Id, readonly Id[]>): readonly Id[][] {
  return findComponents(graph.keys(), (id) => graph.get(id)!).map((component) =>
    [...component].sort((a, b) => (a < b ? -1 : 1)),
  );
}

/**
 * The sides of a partition: the components of a full mesh without the links for which `isCut` is true. Each side keeps
 * the order of `nodes`.
 */
export function sidesOf<Id>(nodes: readonly Id[], isCut: (a: Id, b: Id) => boolean): Id[][] {
  const sides = findComponents(nodes, (id, unvisited) => [...unvisited].filter((other) => !isCut(id, other)));
  return sides.map((side) => nodes.filter((id) => side.has(id)));
}

/** @param neighboursOf may leave out the nodes that were visited already, which saves much time in a full mesh */
function findComponents<Id>(
  nodes: Iterable<Id>,
  neighboursOf: (id: Id, unvisited: ReadonlySet<Id>) => readonly Id[],
): Set<Id>[] {
  const unvisited = new Set(nodes);
  const visitNeighbours = (id: Id) => {
    const neighbours = neighboursOf(id, unvisited);
    for (const other of neighbours) unvisited.delete(other);
    return neighbours;
  };
  const components: Set<Id>[] = [];
  for (const first of unvisited) {
    unvisited.delete(first);
    components.push(reachableFrom(first, visitNeighbours));
  }
  return components;
}
