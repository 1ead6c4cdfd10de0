/** A vector clock (Fidge, 1988; Mattern, 1989): for each node, how many of its events are known. A node that isn't in it has 0. */
export type Vector = { readonly [node: string]: number };

export type Order = 'before' | 'after' | 'nobody can say';

/** Something happened at this node. */
export function tick(vector: Vector, self: string): Vector {
  return { ...vector, [self]: (vector[self] ?? 0) + 1 };
}

/** A message arrived, and brought what its sender knew. */
export function merge(own: Vector, sent: Vector): Vector {
  const larger = Object.entries(sent).map(([node, count]) => [node, Math.max(count, own[node] ?? 0)]);
  return { ...own, ...Object.fromEntries(larger) };
}

/** Which of two events came first? If neither knew of the other, they're concurrent, and nobody can say. */
export function compare(a: Vector, b: Vector): Order {
  const isKnownTo = (one: Vector, other: Vector) =>
    Object.entries(one).every(([node, count]) => count <= (other[node] ?? 0));
  if (isKnownTo(a, b) === isKnownTo(b, a)) return 'nobody can say';
  return isKnownTo(a, b) ? 'before' : 'after';
}
