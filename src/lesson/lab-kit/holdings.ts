import type { Diagram, HoldingsItem, HoldingsPanel } from '../../room/lesson/diagram.ts';

/** Short ways to write the diagram of who holds or has heard what. */

export const holdings = (...panels: HoldingsPanel[]): Diagram => ({ kind: 'holdings', panels });

export const plain = (says: string): HoldingsItem => ({ says, look: 'plain' });
export const marked = (says: string): HoldingsItem => ({ says, look: 'marked' });
export const wrong = (says: string): HoldingsItem => ({ says, look: 'wrong' });
export const missing = (says: string): HoldingsItem => ({ says, look: 'missing' });

/** The same item with a bar. Amounts come from reports, so they can be anything. */
export const withBar = (item: HoldingsItem, amount: number, largest: number): HoldingsItem => ({
  ...item,
  bar: Math.min(1, Math.max(0, amount / largest)) || 0,
});

/** The same part of a diagram, but it only appears with this moment of the story. */
export const shownAt = <Part extends object>(moment: number, part: Part): Part & { moment: number } => ({
  ...part,
  moment,
});

/** A row in which each cell is one item, a list of them, or empty. */
export const row = (name: string, ...cells: (HoldingsItem | HoldingsItem[] | null)[]) => ({
  name,
  cells: cells.map((cell) => (cell === null ? [] : [cell].flat())),
});
