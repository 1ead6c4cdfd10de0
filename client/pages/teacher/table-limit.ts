/** A table of a whole lecture would have thousands of cells, and nobody could read it. */
const MAX_NODES = 40;

export const SELECT_FIRST =
  'There are too many of you for one table. Select some nodes in the picture first: with the lasso, or with Shift and clicks.';

/** The nodes that a table shows: all of them, or only the selected ones in a large class. */
export const inTable = <Node extends { readonly id: string }>(
  nodes: readonly Node[],
  selected: readonly string[],
): readonly Node[] =>
  nodes.length <= MAX_NODES ? nodes : nodes.filter(({ id }) => selected.includes(id)).slice(0, MAX_NODES);
