/** Everything reachable from `from` by steps of `next`, itself first. */
export function reachableFrom<Id>(from: Id, next: (id: Id) => readonly Id[]): Set<Id> {
  const found = new Set([from]);
  for (const id of found) for (const other of next(id)) found.add(other);
  return found;
}

/** The connected components of a graph, each sorted. */
export function componentsOf<Id extends number | string>(graph: ReadonlyMap<Id, readonly Id[]>): readonly Id[][] {
  return partsOf(graph.keys(), (id) => graph.get(id)!).map((part) => [...part].sort((a, b) => (a < b ? -1 : 1)));
}

/** The sides of a class in which all can reach each other but these pairs. The order of the nodes stays. */
export function sidesOf<Id>(nodes: readonly Id[], isCut: (a: Id, b: Id) => boolean): Id[][] {
  const sides = partsOf(nodes, (id, unvisited) => [...unvisited].filter((other) => !isCut(id, other)));
  return sides.map((side) => nodes.filter((id) => side.has(id)));
}

/** @param next a node's neighbours. It may leave out those that were visited, which saves much time in a full mesh */
function partsOf<Id>(nodes: Iterable<Id>, next: (id: Id, unvisited: ReadonlySet<Id>) => readonly Id[]): Set<Id>[] {
  const unvisited = new Set(nodes);
  const visitNeighbours = (id: Id) => {
    const neighbours = next(id, unvisited);
    for (const other of neighbours) unvisited.delete(other);
    return neighbours;
  };
  const parts: Set<Id>[] = [];
  for (const first of unvisited) {
    unvisited.delete(first);
    parts.push(reachableFrom(first, visitNeighbours));
  }
  return parts;
}
