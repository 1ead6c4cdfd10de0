/** The sides of a clean cut. If the number is odd, the first is the larger one. */
export function halves<Node>(nodes: readonly Node[]): Node[][] {
  const middle = Math.ceil(nodes.length / 2);
  return [nodes.slice(0, middle), nodes.slice(middle)];
}
