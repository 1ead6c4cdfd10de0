import type { Diagram, CellEntry, DiagramTable } from '../../room/activity/diagram.ts';

/**
 * Short ways for a lab to write a diagram of tables, which show what each node stores or has received. A cell has a few
 * entries, and an entry's `look` is its style.
 */

export const tableDiagram = (...tables: DiagramTable[]): Diagram => ({ kind: 'tables', tables });

export const plainEntry = (text: string): CellEntry => ({ text, look: 'plain' });
export const highlightedEntry = (text: string): CellEntry => ({ text, look: 'marked' });
export const wrongEntry = (text: string): CellEntry => ({ text, look: 'wrong' });
export const missingEntry = (text: string): CellEntry => ({ text, look: 'missing' });

/** The same entry with a bar. Its length is clamped, because amounts come from nodes' reports, and can be anything. */
export const withBar = (entry: CellEntry, amount: number, largest: number): CellEntry => ({
  ...entry,
  barLength: Math.min(1, Math.max(0, amount / largest)) || 0,
});

/** Hides a part of a diagram until the projector, which explains a round moment by moment, reaches this index. */
export const shownFromMoment = <Part extends object>(moment: number, part: Part): Part & { moment: number } => ({
  ...part,
  moment,
});

/** A row in which each cell is one entry, a list of them, or empty. */
export const tableRow = (name: string, ...cells: (CellEntry | CellEntry[] | null)[]) => ({
  name,
  cells: cells.map((cell) => (cell === null ? [] : [cell].flat())),
});
