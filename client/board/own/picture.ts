import type { Comparer } from '#src/merge/comparison.ts';
import type { BoardValue, EngineName } from '#src/merge/engine.ts';
import {
  idOf,
  KINDS,
  type BoardAction,
  type Edit,
  type EditId,
  type FieldKind,
  type Scalar,
} from '#src/merge/intent.ts';
import type { Fate, Ledger } from '#src/merge/ledger.ts';
import { sentence } from '#src/merge/sentence.ts';
import type { Milliseconds, NodeId } from '#src/vocabulary.ts';
import type { AuthorOf } from '../authors.ts';
import { USUAL_KEYS } from '../../session/usual-fields.ts';

/** A node's board at one moment, for the views. */

/** Items and lines beyond these limits are only counted. */
export const MAX_ITEMS_SHOWN = 100;
export const MAX_LEDGER_LINES = 100;

export interface FieldPicture {
  readonly kind: FieldKind;
  readonly key: string;
  /** Only the first items of a long list. */
  readonly shown: readonly Scalar[];
  readonly hiddenItems: number;
}

export interface LedgerFocus {
  readonly engine: EngineName;
  readonly fate: Fate;
}

export interface LedgerLine {
  readonly intent: EditId;
  readonly key: string;
  readonly sentence: string;
  readonly mine: boolean;
}

export interface LedgerPicture {
  readonly counts: Ledger['counts'];
  /** The edits with the chosen fate, the newest first. */
  readonly lines: readonly LedgerLine[];
  readonly moreLines: number;
}

/** This tab's board, or why there's none. */
export type BoardState =
  /** `share` is how much has been downloaded, from 0 to 1. Null if unknown. */
  | { readonly at: 'fetching'; readonly share: number | null }
  | { readonly at: 'failed'; readonly sentence: string }
  | { readonly at: 'away'; readonly sentence: string }
  | OpenBoard;

export interface OpenBoard {
  readonly at: 'open';
  /** Differs for each new board, so that no draft outlives its board. */
  readonly edition: number;
  /** The fields as our CRDTs have them. People edit these, and all engines get the edits. */
  readonly fields: readonly FieldPicture[];
  readonly engines: readonly EngineName[];
  /** Null until two people have written. */
  readonly comparer: Comparer | null;
  readonly authorOf: AuthorOf;
  /** In causal order. */
  readonly edits: () => readonly Edit[];
  /** Null while it's being worked out. */
  readonly ledgerOf: (focus: LedgerFocus) => LedgerPicture | null;
  /** Why this tab's board lacks an engine, in a sentence. Null if it has all. */
  readonly missingEngine: string | null;
}

export interface BoardActions {
  /**
   * Makes these edits in order. Returns null, or why one was refused. Those before it stay.
   *
   * @param edition the board that they were meant for. If it has been wiped, they're dropped
   */
  edit(actions: readonly BoardAction[], edition: number): string | null;
  textNow(key: string): string;
}

const EMPTY = { text: '', list: [], counter: 0, value: '' };

/** The usual fields first, also if they're empty, and then all others by kind and by name. */
export function fieldsOf(board: BoardValue): FieldPicture[] {
  const usual = (Object.keys(USUAL_KEYS) as (keyof typeof USUAL_KEYS)[]).map((kind) => {
    const key = USUAL_KEYS[kind];
    return fieldPictureOf(kind, key, board[kind].has(key) ? board[kind].get(key)! : EMPTY[kind]);
  });
  const all = KINDS.flatMap((kind) => Array.from(board[kind], ([key, content]) => fieldPictureOf(kind, key, content)));
  return [...usual, ...all.filter((field) => !usual.some(({ kind, key }) => kind === field.kind && key === field.key))];
}

function fieldPictureOf(kind: FieldKind, key: string, content: Scalar | readonly Scalar[]): FieldPicture {
  const all: readonly Scalar[] = [content].flat();
  // Two people who wrote the same value have nothing to choose from.
  const shown = kind === 'value' ? [...new Set(all)] : all;
  return {
    kind,
    key,
    shown: shown.slice(0, MAX_ITEMS_SHOWN),
    hiddenItems: Math.max(0, shown.length - MAX_ITEMS_SHOWN),
  };
}

export function ledgerPicture(
  { counts, entries }: Ledger,
  fate: Fate,
  self: NodeId,
  nameOf: (node: NodeId) => string,
): LedgerPicture {
  const matching = entries.filter((entry) => entry.fate === fate).reverse();
  const lines = matching.slice(0, MAX_LEDGER_LINES).map((entry) => {
    const { intent } = entry;
    return {
      intent: idOf(intent),
      key: intent.deed.key,
      sentence: sentence(entry, nameOf, timeOf),
      mine: intent.author.node === self,
    };
  });
  return { counts, lines, moreLines: matching.length - lines.length };
}

/** Local time: '10:42:07'. */
function timeOf(wall: Milliseconds): string {
  return new Date(wall).toTimeString().slice(0, 8);
}
