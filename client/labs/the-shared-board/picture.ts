import type { EngineName } from '#src/merge/engine.ts';
import type { BoardAction, IntentId, Kind, Scalar } from '#src/merge/intent.ts';
import type { Fate } from '#src/merge/ledger.ts';

/** A node's board at one moment, as plain data for the views. */

export interface LostPicture {
  /** The first edit, if it's several letters typed in a row. */
  readonly intent: IntentId;
  readonly text: string;
  readonly author: string;
  /** The author of its replacement. Null if there's nobody to name. */
  readonly by: string | null;
}

export interface FieldPicture {
  readonly kind: Kind;
  readonly key: string;
  /** Only the first items of a long list. Null if this engine has no such field. */
  readonly shown: readonly Scalar[] | null;
  readonly more: number;
  /** The newest first. */
  readonly lost: readonly LostPicture[];
  readonly moreLost: number;
  /** Differs from most engines. */
  readonly apart: boolean;
}

export interface EnginePicture {
  readonly name: EngineName;
  readonly fates: Readonly<Record<Fate, number>>;
  /** How many of this node's edits it has lost. */
  readonly ownLost: number;
  /** The same fields in the same order in every engine. */
  readonly fields: readonly FieldPicture[];
}

export interface LedgerFocus {
  readonly engine: EngineName;
  readonly fate: Fate;
}

export interface LedgerLine {
  readonly intent: IntentId;
  readonly by: IntentId | null;
  readonly key: string;
  readonly sentence: string;
  readonly mine: boolean;
}

export interface BoardPicture {
  readonly engines: readonly EnginePicture[];
  readonly focus: LedgerFocus;
  /** For the current focus, the newest first. */
  readonly lines: readonly LedgerLine[];
  readonly moreLines: number;
}

/** The value of more than half of them, or null. */
export function majorityOf(marks: readonly string[]): string | null {
  const counts = new Map<string, number>();
  for (const mark of marks) counts.set(mark, (counts.get(mark) ?? 0) + 1);
  return [...counts].find(([, count]) => 2 * count > marks.length)?.[0] ?? null;
}

/** This tab's board, or why there's none. */
export type BoardState =
  /** How much has been loaded, and of how much. Null if unknown. */
  | { readonly at: 'fetching'; readonly share: number | null }
  | { readonly at: 'failed'; readonly sentence: string }
  | { readonly at: 'away'; readonly sentence: string }
  | OpenBoard;

export interface OpenBoard {
  readonly at: 'open';
  readonly picture: BoardPicture;
  /** Why this tab's board lacks an engine, in a sentence. Null if it has all. */
  readonly lacks: string | null;
}

export interface BoardActions {
  /** Makes these edits in order. Returns null, or why one was refused. Those before it stay. */
  edit(deeds: readonly BoardAction[]): string | null;
  textNow(engine: EngineName, key: string): string;
  focusOn(focus: LedgerFocus): void;
}
