/** Everything reachable from `from` by steps of `next`, itself first. */
export function spanned<Id>(from: Id, next: (id: Id) => readonly Id[]): Set<Id> {
  const found = new Set([from]);
  for (const id of found) for (const other of next(id)) found.add(other);
  return found;
}

export function partsOf<Id extends number | string>(graph: ReadonlyMap<Id, readonly Id[]>): readonly Id[][] {
  const left = new Set(graph.keys());
  const parts: Id[][] = [];
  for (const first of left) {
    const part = spanned(first, (id) => graph.get(id)!);
    for (const index of part) left.delete(index);
    parts.push([...part].sort((a, b) => (a < b ? -1 : 1)));
  }
  return parts;
}
