import type { Diagram, HoldingsItem, HoldingsPanel } from '../../room/activity/diagram.ts';

/**
 * Short ways for a lab to write a ‘holdings’ diagram: a table that shows what each node stores or has received. A cell
 * has a few items, and an item's `look` is its style.
 */

export const holdings = (...panels: HoldingsPanel[]): Diagram => ({ kind: 'holdings', panels });

export const plain = (says: string): HoldingsItem => ({ says, look: 'plain' });
export const marked = (says: string): HoldingsItem => ({ says, look: 'marked' });
export const wrong = (says: string): HoldingsItem => ({ says, look: 'wrong' });
export const missing = (says: string): HoldingsItem => ({ says, look: 'missing' });

/** The same item with a bar. Its length is clamped, because amounts come from nodes' reports, and can be anything. */
export const withBar = (item: HoldingsItem, amount: number, largest: number): HoldingsItem => ({
  ...item,
  bar: Math.min(1, Math.max(0, amount / largest)) || 0,
});

/** The same part of a diagram, but it only appears when the explanation has reached the moment with this index. */
export const shownAt = <Part extends object>(moment: number, part: Part): Part & { moment: number } => ({
  ...part,
  moment,
});

/** A row in which each cell is one item, a list of them, or empty. */
export const row = (name: string, ...cells: (HoldingsItem | HoldingsItem[] | null)[]) => ({
  name,
  cells: cells.map((cell) => (cell === null ? [] : [cell].flat())),
});
