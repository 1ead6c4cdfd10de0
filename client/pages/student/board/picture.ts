import { isSceneKey } from '#src/lesson/board-scene/edits.ts';
import type { Comparer } from '#src/protocols/merge/comparison/comparison.ts';
import type { Atom, BoardValue, EngineName } from '#src/protocols/merge/engine.ts';
import {
  fieldId,
  fieldOf,
  idOf,
  kindOf,
  KINDS,
  type BoardAction,
  type Edit,
  type EditId,
  type FieldKind,
  type Scalar,
} from '#src/protocols/merge/edit.ts';
import type { EditRecord, Fate, Ledger } from '#src/protocols/merge/comparison/ledger.ts';
import { sentence } from '#src/protocols/merge/comparison/sentence.ts';
import type { BoardCrdt } from '#src/room/choices.ts';
import { NODE_LIMITS } from '#src/protocols/board/notes.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { listOf } from '../../../ui/list.ts';
import type { AuthorOf } from '../../../views/board/authors.ts';
import { drawnText } from '../../../views/board/drawn-text.ts';
import { isTeamText } from '../../../session/student/board/board-teams.ts';
import { USUAL_KEYS } from '../../../session/student/board/default-board-fields.ts';
import type { LedgerExcerpt } from './comparing/requests.ts';

/** A node's board at one moment, for the views. */

/** Items and lines beyond these limits are only counted. */
export const MAX_ITEMS_SHOWN = 100;
export const MAX_LEDGER_LINES = 100;

/** The limit for fields beyond the usual ones. One author only gets a share of them, as on the projector. */
export const MAX_FIELDS_SHOWN = 64;
export const MAX_FIELDS_PER_AUTHOR = NODE_LIMITS.fields;

export interface FieldPicture {
  readonly kind: FieldKind;
  readonly key: string;
  /** Only the beginning of a long list or text. */
  readonly shown: readonly Scalar[];
  /** How many items or letters are left out. */
  readonly hidden: number;
}

/** The students who write in one text. */
export interface TeamPicture {
  readonly key: string;
  /** The names of all but this student. */
  readonly others: readonly string[];
}

export interface LedgerFocus {
  readonly engine: EngineName;
  readonly fate: Fate;
}

export interface LedgerLine {
  readonly edit: EditId;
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
  /** The fields as `crdt` has them. People edit these, and all engines get the edits. */
  readonly fields: readonly FieldPicture[];
  /** How many fields are left out. */
  readonly hiddenFields: number;
  /** Null while the whole class has one text. */
  readonly team: TeamPicture | null;
  readonly crdt: BoardCrdt;
  /** Null until two people have written. */
  readonly comparer: Comparer | null;
  readonly authorOf: AuthorOf;
  /** In causal order. */
  readonly edits: () => readonly Edit[];
  /** Null while it's being worked out. */
  readonly ledgerOf: (focus: LedgerFocus) => LedgerPicture | null;
  /** For each engine that this tab's board lacks, a sentence that says why. */
  readonly missingEngines: readonly string[];
}

export interface BoardActions {
  /**
   * Makes these edits in order. Returns null, or why one was refused. Those before it stay.
   *
   * @param edition the board that they were meant for. If it has been wiped, they're dropped
   * @param options `isShown` if an input shows them already. Then no key has to wait while the page draws them
   */
  edit(actions: readonly BoardAction[], edition: number, options?: { readonly isShown: boolean }): string | null;
  textNow(key: string): string;
  /** The CRDT's id for each UTF-16 unit of that text. */
  atomsNow(key: string): readonly Atom[];
  /** The student is about to write in this text. If it's their team's, their team no longer changes. */
  stayWith(key: string, edition: number): void;
}

const EMPTY = { text: '', list: [], set: [], counter: 0, value: '' };

const USUAL_KINDS = Object.keys(USUAL_KEYS) as (keyof typeof USUAL_KEYS)[];

const usualFields = (ownText: string) =>
  USUAL_KINDS.map((kind) => ({ kind, key: kind === 'text' ? ownText : USUAL_KEYS[kind] }));

/** Whether it's a usual field, of this team or of another. */
const isUsual = (kind: FieldKind, key: string) =>
  kind === 'text' ? isTeamText(key) : kind !== 'set' && key === USUAL_KEYS[kind];

/**
 * The ids of the fields that a page draws. The earliest fields are kept, so a flood of new ones pushes none out.
 *
 * @param ownText the key of this team's text. Those of other teams are left out
 */
export function shownFieldIds(records: readonly EditRecord[], ownText: string): ReadonlySet<string> {
  const shown = new Set(usualFields(ownText).map(fieldId));
  const added = new Map<NodeId, number>();
  for (const { edit } of records) {
    if (shown.size === USUAL_KINDS.length + MAX_FIELDS_SHOWN) break;
    const count = added.get(edit.author.node) ?? 0;
    if (count === MAX_FIELDS_PER_AUTHOR || shown.has(fieldOf(edit.action))) continue;
    if (isUsual(kindOf(edit.action), edit.action.key) || isSceneKey(edit.action.key)) continue;
    added.set(edit.author.node, count + 1);
    shown.add(fieldOf(edit.action));
  }
  return shown;
}

/** The usual fields first, also if they're empty, and then the others by kind and by name. */
export function fieldsOf(
  board: BoardValue,
  shownIds: ReadonlySet<string>,
  ownText: string,
): Pick<OpenBoard, 'fields' | 'hiddenFields'> {
  const others = KINDS.flatMap((kind) => Array.from(board[kind].keys(), (key) => ({ kind, key }))).filter(
    ({ kind, key }) => !isUsual(kind, key) && !isSceneKey(key),
  );
  const shown = others.filter((field) => shownIds.has(fieldId(field)));
  const fields = [...usualFields(ownText), ...shown].map(({ kind, key }) =>
    fieldPictureOf(kind, key, board[kind].has(key) ? board[kind].get(key)! : EMPTY[kind]),
  );
  return { fields, hiddenFields: others.length - shown.length };
}

function fieldPictureOf(kind: FieldKind, key: string, content: Scalar | readonly Scalar[]): FieldPicture {
  if (kind === 'text') {
    const text = drawnText(String(content));
    return { kind, key, shown: [text], hidden: String(content).length - text.length };
  }
  const all: readonly Scalar[] = [content].flat();
  // Two people who wrote the same value have nothing to choose from.
  const shown = kind === 'value' ? [...new Set(all)] : all;
  return { kind, key, shown: shown.slice(0, MAX_ITEMS_SHOWN), hidden: Math.max(0, shown.length - MAX_ITEMS_SHOWN) };
}

export function sharingSentence({ others }: TeamPicture): string {
  return others.length === 0 ? 'Nobody else is in your team yet.' : `You share this text with ${listOf(others)}.`;
}

export function ledgerPicture(
  { counts, newest, more }: LedgerExcerpt,
  self: NodeId,
  nameOf: (node: NodeId) => string,
): LedgerPicture {
  const lines = newest.map((entry) => {
    const { edit } = entry;
    return {
      edit: idOf(edit),
      key: edit.action.key,
      sentence: sentence(entry, nameOf, timeOf),
      mine: edit.author.node === self,
    };
  });
  return { counts, lines, moreLines: more };
}

/** Local time: '10:42:07'. */
function timeOf(wall: Milliseconds): string {
  return new Date(wall).toTimeString().slice(0, 8);
}
