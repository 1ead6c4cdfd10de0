import type { BoardValue } from '#src/merge/engine.ts';
import type { BoardEngine } from '#src/merge/engines.ts';
import { type BoardAction, fieldId, fieldOf, idOf, isRemoval, keyOf, KINDS, type Scalar } from '#src/merge/intent.ts';
import { type ClockOff, type IntentRecord, type LedgerEntry, ledgerOf } from '#src/merge/ledger.ts';
import { clipped, sentence } from '#src/merge/sentence.ts';
import type { Milliseconds, NodeId } from '#src/vocabulary.ts';
import {
  type BoardPicture,
  type EnginePicture,
  type FieldPicture,
  type LedgerFocus,
  type LedgerLine,
  majorityOf,
  type LostPicture,
} from './picture.ts';

/** More are counted. */
export const MAX_LOST_SHOWN = 3;
export const MAX_ITEMS_SHOWN = 100;
export const MAX_LEDGER_LINES = 100;

export type EngineSource = Pick<BoardEngine, 'engine'>;

export interface PictureContext {
  /** More can arrive while a picture is made: each engine shows the state when it's drawn. */
  readonly records: readonly IntentRecord[];
  readonly self: NodeId;
  readonly nameOf: (node: NodeId) => string;
  /** Formats a time of day. */
  readonly timeOf: (wall: Milliseconds) => string;
  readonly clockOff: ClockOff;
  readonly focus: LedgerFocus;
}

/** In steps, one per engine and one for the sentences, because a long board takes a while. */
export function* pictureOf(sources: readonly EngineSource[], context: PictureContext): Generator<void, BoardPicture> {
  const { focus, records, self, nameOf, clockOff } = context;
  const engines: EnginePicture[] = [];
  let reported: Pick<BoardPicture, 'lines' | 'moreLines'> = { lines: [], moreLines: 0 };
  for (const { engine } of sources) {
    const { name } = engine;
    const { counts: fates, entries } = ledgerOf(name, records, engine.fields(), clockOff);
    const lost = entries.filter(({ fate }) => fate === 'lost');
    const ownLost = lost.filter(({ intent }) => intent.author.node === self).length;
    engines.push({ name, fates, ownLost, fields: fieldsOf(engine.value(), lostPieces(lost), nameOf) });
    yield;
    if (name !== focus.engine) continue;
    reported = linesOf(entries, context);
    yield;
  }
  return { engines: compared(engines), focus, ...reported };
}

function fieldsOf(
  board: BoardValue,
  lost: ReadonlyMap<string, readonly LostPiece[]>,
  nameOf: PictureContext['nameOf'],
): FieldPicture[] {
  return KINDS.flatMap((kind) =>
    Array.from(board[kind], ([key, content]): FieldPicture => {
      const shown: readonly Scalar[] = [content].flat();
      const there = new Set(kind === 'set' ? shown : []);
      const gone = (lost.get(fieldId({ kind, key })) ?? []).filter(({ text }) => !there.has(text));
      return {
        ...{ kind, key, apart: false },
        shown: shown.slice(0, MAX_ITEMS_SHOWN),
        more: Math.max(0, shown.length - MAX_ITEMS_SHOWN),
        lost: gone.slice(0, MAX_LOST_SHOWN).map((piece) => pictured(piece, nameOf)),
        moreLost: Math.max(0, gone.length - MAX_LOST_SHOWN),
      };
    }),
  );
}

function linesOf(
  entries: readonly LedgerEntry[],
  { self, nameOf, timeOf, focus }: PictureContext,
): Pick<BoardPicture, 'lines' | 'moreLines'> {
  const fitting = entries.filter(({ fate }) => fate === focus.fate).reverse();
  const line = (entry: LedgerEntry): LedgerLine => {
    const { intent, by } = entry;
    return {
      ...{ intent: idOf(intent), by: by && idOf(by), key: intent.deed.key },
      ...{ sentence: sentence(entry, nameOf, timeOf), mine: intent.author.node === self },
    };
  };
  return {
    lines: fitting.slice(0, MAX_LEDGER_LINES).map(line),
    moreLines: Math.max(0, fitting.length - MAX_LEDGER_LINES),
  };
}

/**
 * Gives all engines the same fields in the same order, and marks those that differ from the
 * majority.
 */
export function compared(engines: readonly EnginePicture[]): EnginePicture[] {
  const known = engines.map(({ fields }) => new Map(fields.map((field) => [fieldId(field), field] as const)));
  const all = [...new Map(known.flatMap((fields) => [...fields])).values()].sort(byName);
  const rows = all.map((field) => {
    const row = known.map((fields) => fields.get(fieldId(field)) ?? absent(field));
    const majority = majorityOf(row.map(saying));
    return row.map((each) => ({ ...each, apart: saying(each) !== majority }));
  });
  return engines.map((engine, nth) => ({ ...engine, fields: rows.map((row) => row[nth]!) }));
}

function byName(a: FieldPicture, b: FieldPicture): number {
  return KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) || (a.key < b.key ? -1 : 1);
}

function absent({ kind, key }: FieldPicture): FieldPicture {
  return { kind, key, shown: null, more: 0, lost: [], moreLost: 0, apart: false };
}

function saying({ shown, more }: FieldPicture): string {
  return JSON.stringify([shown, more]);
}

/** Letters typed in a row, or a count, that an engine has lost. */
interface LostPiece {
  readonly first: LedgerEntry;
  text: string;
  /** For a counter. */
  sum: number;
}

/**
 * What an engine has lost, by field, the newest first. Letters that one person typed in a row are
 * one piece, and so is everything they counted. It doesn't look for the edit that erased it: that
 * takes long, and few pieces are shown.
 */
function lostPieces(lost: readonly LedgerEntry[]): ReadonlyMap<string, readonly LostPiece[]> {
  const fields = new Map<string, LostPiece[]>();
  /** Pieces that can continue, by what would continue them. */
  const open = new Map<string, LostPiece>();
  for (const first of lost) {
    const { author, number, deed } = first.intent;
    const field = fieldOf(deed);
    const seam = (...place: readonly number[]) => [field, keyOf(author), ...place].join(' ');
    const before = deed.do === 'type' ? seam(number, deed.position) : seam();
    const piece = open.get(before) ?? { first, text: '', sum: 0 };
    if (piece.first === first) fields.set(field, [piece, ...(fields.get(field) ?? [])]);
    piece.text += textOf(deed);
    if (deed.do === 'type') open.set(seam(number + 1, deed.position + deed.text.length), piece);
    if (deed.do !== 'increment') continue;
    piece.sum += deed.by;
    open.set(before, piece);
  }
  return fields;
}

function pictured({ first, text, sum }: LostPiece, nameOf: (node: NodeId) => string): LostPicture {
  const { intent, by } = first;
  return {
    intent: idOf(intent),
    text: clipped(text === '' ? signed(sum) : text),
    author: nameOf(intent.author.node),
    by: by && nameOf(by.author.node),
  };
}

function textOf(deed: BoardAction): string {
  if (isRemoval(deed)) return 'a removal';
  if (deed.do === 'move') return 'a move';
  if (deed.do === 'set') return deed.value === '' ? '“”' : String(deed.value);
  return 'text' in deed ? deed.text : 'item' in deed ? deed.item : '';
}

/** With a thin space, so that both stay readable when they're struck through. */
function signed(sum: number): string {
  return `${sum < 0 ? '−' : '+'}\u2009${Math.abs(sum)}`;
}
