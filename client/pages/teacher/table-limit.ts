/** The most nodes in a node-by-node table. With more, it would have thousands of cells, and nobody could read it. */
const MAX_TABLE_NODES = 40;

export const SELECT_FIRST_HINT =
  'There are too many of you for one table. Select some nodes in the picture first: with the lasso, or with Shift and clicks.';

/** The nodes that a table shows: all of them, or only the selected ones in a large class. */
export const nodesForTable = <Node extends { readonly id: string }>(
  nodes: readonly Node[],
  selectedIds: readonly string[],
): readonly Node[] =>
  nodes.length <= MAX_TABLE_NODES
    ? nodes
    : nodes.filter(({ id }) => selectedIds.includes(id)).slice(0, MAX_TABLE_NODES);
