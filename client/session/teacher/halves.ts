/** Splits nodes into the two sides of a partition. If their number is odd, the first side is the larger one. */
export function halves<Node>(nodes: readonly Node[]): Node[][] {
  const middle = Math.ceil(nodes.length / 2);
  return [nodes.slice(0, middle), nodes.slice(middle)];
}
