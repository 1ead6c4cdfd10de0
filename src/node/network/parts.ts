/** Everything reachable from `from` by steps of `next`, itself first. */
export function reachableFrom<Id>(from: Id, next: (id: Id) => readonly Id[]): Set<Id> {
  const found = new Set([from]);
  for (const id of found) for (const other of next(id)) found.add(other);
  return found;
}

/** The connected components of a graph, each sorted. */
export function componentsOf<Id extends number | string>(graph: ReadonlyMap<Id, readonly Id[]>): readonly Id[][] {
  const unvisited = new Set(graph.keys());
  const parts: Id[][] = [];
  for (const first of unvisited) {
    const part = reachableFrom(first, (id) => graph.get(id)!);
    for (const index of part) unvisited.delete(index);
    parts.push([...part].sort((a, b) => (a < b ? -1 : 1)));
  }
  return parts;
}

/** The sides of a class in which all can reach each other but these pairs. The order of the nodes stays. */
export function sidesOf<Id>(nodes: readonly Id[], isCut: (a: Id, b: Id) => boolean): Id[][] {
  const unvisited = new Set(nodes);
  const sides: Id[][] = [];
  for (const first of unvisited) {
    unvisited.delete(first);
    const side = reachableFrom(first, (id) =>
      [...unvisited].filter((other) => !isCut(id, other) && unvisited.delete(other)),
    );
    sides.push(nodes.filter((id) => side.has(id)));
  }
  return sides;
}
