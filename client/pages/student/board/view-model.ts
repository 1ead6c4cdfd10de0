import type { Comparer } from '#src/protocols/merge/comparison/comparison.ts';
import type { Atom, BoardValue, EngineName } from '#src/protocols/merge/engine.ts';
import {
  fieldId,
  fieldIdOf,
  editIdOf,
  fieldKindOf,
  FIELD_KINDS,
  type BoardAction,
  type Edit,
  type EditId,
  type FieldKind,
  type Scalar,
} from '#src/protocols/merge/edit.ts';
import type { EditRecord, EditFate, Ledger } from '#src/protocols/merge/comparison/ledger.ts';
import { fateSentence } from '#src/protocols/merge/comparison/sentence.ts';
import type { BoardCrdt } from '#src/room/protocol-options.ts';
import { OBSERVED_NODE_LIMITS } from '#src/protocols/board/annotations.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { listOf } from '../../../ui/list.ts';
import type { AuthorOf } from '../../../views/board/authors.ts';
import { drawnText } from '../../../views/board/drawn-text.ts';
import { isTeamText } from '../../../session/student/board/board-teams.ts';
import { DEFAULT_KEYS } from '../../../session/student/board/default-board-fields.ts';
import type { LedgerExcerpt } from './comparing/requests.ts';
import { isClassLabKey } from '#src/lesson/lab-kit/class-play.ts';

/**
 * The view model of a node's replica of the class's shared board. Every edit goes to several merge engines (last write
 * wins, and CRDTs). An engine's ledger gives each edit's fate, such as lost or still visible.
 */

/** A list's items and a ledger's lines beyond these limits are counted, but not drawn. */
export const MAX_ITEMS_SHOWN = 100;
export const MAX_LEDGER_LINES = 100;

/**
 * How many fields are drawn besides the default ones, in all and from one author. The limit for an author is the one
 * that the teacher's page has.
 */
export const MAX_FIELDS_SHOWN = 64;
export const MAX_FIELDS_PER_AUTHOR = OBSERVED_NODE_LIMITS.fields;

export interface ShownField {
  readonly kind: FieldKind;
  /** The field's name. */
  readonly key: string;
  /** The items of a list or set, the concurrent versions of a value, or the one text or count. Long ones are cut. */
  readonly values: readonly Scalar[];
  /** How many items or letters are left out. */
  readonly omittedCount: number;
}

/** A large class is divided into teams, each with its own text. This is the student's team. */
export interface OwnTeam {
  /** The key of the team's text. */
  readonly key: string;
  readonly teammateNames: readonly string[];
}

export interface LedgerFilter {
  readonly engine: EngineName;
  readonly fate: EditFate;
}

export interface LedgerLine {
  readonly editId: EditId;
  readonly key: string;
  readonly sentence: string;
  readonly isOwnEdit: boolean;
}

export interface ShownLedger {
  readonly counts: Ledger['counts'];
  /** The edits with the chosen fate, the newest first. */
  readonly lines: readonly LedgerLine[];
  readonly omittedCount: number;
}

/** This tab's board, or why there's none. */
export type BoardState =
  /** The board's code is being downloaded. `progress` goes from 0 to 1, and is null if unknown. */
  | { readonly status: 'fetching'; readonly progress: number | null }
  | { readonly status: 'failed'; readonly sentence: string }
  /** The node has crashed. */
  | { readonly status: 'away'; readonly sentence: string }
  | OpenBoard;

/** A snapshot of a board that has loaded. */
export interface OpenBoard {
  readonly status: 'open';
  /** Goes up each time that the teacher wipes the board, so that no unsent typing lands on the new one. */
  readonly edition: number;
  /** The fields as the engine `crdt` has merged them. Students edit these, and all engines get the edits. */
  readonly fields: readonly ShownField[];
  /** How many fields are beyond `MAX_FIELDS_SHOWN` or `MAX_FIELDS_PER_AUTHOR`. */
  readonly omittedFieldCount: number;
  /** Null while the whole class has one text. */
  readonly team: OwnTeam | null;
  /** The name of the engine whose result students see. */
  readonly crdt: BoardCrdt;
  /** Compares the engines' results. Null until two people have written. */
  readonly comparer: Comparer | null;
  /** Gives a node's name and colour. */
  readonly authorOf: AuthorOf;
  /** All edits that the node has, in causal order. */
  readonly edits: () => readonly Edit[];
  /** The edits whose items are on a list, in one of the engines that this node runs. */
  readonly editsOnList: (engine: 'lww' | BoardCrdt, key: string) => ReadonlySet<EditId>;
  /** Returns null while a worker is still making the ledger. */
  readonly ledgerOf: (filter: LedgerFilter) => ShownLedger | null;
  /** For each engine that couldn't be loaded or has failed, a sentence that says why. */
  readonly engineProblems: readonly string[];
}

export interface EditOptions {
  /** An input shows the edits. The redraw then waits, so that typing stays fast. */
  readonly isAlreadyShown?: boolean;
  /** In a class lab, an edit may have to wait for a library. This is told if it has waited in vain. */
  readonly onRefusedLater?: (reason: string) => void;
}

export interface BoardActions {
  /**
   * Makes these edits in order. Returns null, or why one was refused. The edits before that one stay.
   *
   * @param edition the board that they were meant for. If it has been wiped since, they're dropped
   */
  edit(actions: readonly BoardAction[], edition: number, options?: EditOptions): string | null;
  currentText(key: string): string;
  /** The atom (the CRDT's unique id) of each UTF-16 code unit of `currentText(key)`. */
  currentAtoms(key: string): readonly Atom[];
  /** Call this when the student is about to write in a text. If it's their team's, they stay in that team. */
  pinTeam(key: string, edition: number): void;
}

const EMPTY_CONTENT = { text: '', list: [], set: [], counter: 0, value: '' };

const DEFAULT_KINDS = Object.keys(DEFAULT_KEYS) as (keyof typeof DEFAULT_KEYS)[];

/** The fields that a page offers even on an empty board: one of each kind but the set. */
const defaultFields = (teamTextKey: string) =>
  DEFAULT_KINDS.map((kind) => ({ kind, key: kind === 'text' ? teamTextKey : DEFAULT_KEYS[kind] }));

/** Whether this is a default field. The texts of all teams count. */
const isDefaultField = (kind: FieldKind, key: string) =>
  kind === 'text' ? isTeamText(key) : kind !== 'set' && key === DEFAULT_KEYS[kind];

/**
 * The ids of the fields that a page draws. The earliest fields are kept, so a flood of new ones pushes none out. The
 * fields of class labs are never among them.
 *
 * @param teamTextKey the key of this team's text. The texts of other teams are left out
 */
export function shownFieldIds(records: readonly EditRecord[], teamTextKey: string): ReadonlySet<string> {
  const fieldIds = new Set(defaultFields(teamTextKey).map(fieldId));
  const fieldCountByAuthor = new Map<NodeId, number>();
  for (const { edit } of records) {
    if (fieldIds.size === DEFAULT_KINDS.length + MAX_FIELDS_SHOWN) break;
    const count = fieldCountByAuthor.get(edit.author.node) ?? 0;
    if (count === MAX_FIELDS_PER_AUTHOR || fieldIds.has(fieldIdOf(edit.action))) continue;
    if (isDefaultField(fieldKindOf(edit.action), edit.action.key) || isClassLabKey(edit.action.key)) continue;
    fieldCountByAuthor.set(edit.author.node, count + 1);
    fieldIds.add(fieldIdOf(edit.action));
  }
  return fieldIds;
}

/** The default fields come first, even if they're empty, and then the others by kind and by name. */
export function shownFieldsOf(
  board: BoardValue,
  shownIds: ReadonlySet<string>,
  teamTextKey: string,
): Pick<OpenBoard, 'fields' | 'omittedFieldCount'> {
  const addedFields = FIELD_KINDS.flatMap((kind) => Array.from(board[kind].keys(), (key) => ({ kind, key }))).filter(
    ({ kind, key }) => !isDefaultField(kind, key) && !isClassLabKey(key),
  );
  const shownFields = addedFields.filter((field) => shownIds.has(fieldId(field)));
  const fields = [...defaultFields(teamTextKey), ...shownFields].map(({ kind, key }) =>
    shownFieldOf(kind, key, board[kind].has(key) ? board[kind].get(key)! : EMPTY_CONTENT[kind]),
  );
  return { fields, omittedFieldCount: addedFields.length - shownFields.length };
}

function shownFieldOf(kind: FieldKind, key: string, content: Scalar | readonly Scalar[]): ShownField {
  if (kind === 'text') {
    const truncatedText = drawnText(String(content));
    return { kind, key, values: [truncatedText], omittedCount: String(content).length - truncatedText.length };
  }
  const all: readonly Scalar[] = [content].flat();
  // Concurrent writes of the same value are shown once, because there's nothing to choose between.
  const distinct = kind === 'value' ? [...new Set(all)] : all;
  return {
    kind,
    key,
    values: distinct.slice(0, MAX_ITEMS_SHOWN),
    omittedCount: Math.max(0, distinct.length - MAX_ITEMS_SHOWN),
  };
}

export function teammatesSentence({ teammateNames }: OwnTeam): string {
  return teammateNames.length === 0
    ? 'Nobody else is in your team yet.'
    : `You share this text with ${listOf(teammateNames)}.`;
}

export function shownLedgerOf(
  { counts, entries, omittedCount }: LedgerExcerpt,
  self: NodeId,
  nameOf: (node: NodeId) => string,
): ShownLedger {
  const lines = entries.map((entry) => {
    const { edit } = entry;
    return {
      editId: editIdOf(edit),
      key: edit.action.key,
      sentence: fateSentence(entry, nameOf, localTimeText),
      isOwnEdit: edit.author.node === self,
    };
  });
  return { counts, lines, omittedCount };
}

/** Gives a text such as '10:42:07'. */
function localTimeText(wallClockMs: Milliseconds): string {
  return new Date(wallClockMs).toTimeString().slice(0, 8);
}
