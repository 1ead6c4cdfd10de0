import type { Comparer } from '#src/protocols/merge/comparison/comparison.ts';
import { fieldId, fieldOf } from '#src/protocols/merge/edit.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import { failureSentence } from '#src/protocols/merge/words.ts';
import { type BoardCrdt, NOTHING_HIDDEN } from '#src/room/choices.ts';
import { shownName, type Hidden } from '#src/room/hidden.ts';
import { freeName } from '#src/room/identity/names.ts';
import type { Board } from '#src/protocols/board/board.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { teamTextsOf, textsWrittenIn } from '../../../session/student/board/board-teams.ts';
import { authorClockOffsetsOf } from '../../../session/student/board/clock-notes.ts';
import { classAuthors } from '../../../views/board/authors.ts';
import type { Comparisons } from './comparing/requests.ts';
import {
  fieldsOf,
  ledgerPicture,
  MAX_LEDGER_LINES,
  shownFieldIds,
  type OpenBoard,
  type TeamPicture,
} from './picture.ts';
import { fieldsWithHiddenNames, shownEdit, shownValue } from './shown-board.ts';

export interface BoardContext {
  readonly self: NodeId;
  /** The names of all nodes in the room. */
  readonly names: ReadonlyMap<NodeId, string>;
  /** Names a node that this tab has seen leave. */
  readonly formerNameOf: (node: NodeId) => string | undefined;
  /** What the teacher has hidden. By default, nothing. */
  readonly hidden?: Hidden;
  /** The team's text that the student has begun to write in, even if nothing has been sent yet. */
  readonly begunText?: string | undefined;
  /** The CRDT that people write in. By default, ours. */
  readonly crdt?: BoardCrdt;
  readonly comparisons: Comparisons;
  /** For each engine that the board should run and lacks, a sentence that says why. */
  readonly missingEngines: readonly string[];
}

/** A snapshot of the board for the views. Ledgers and comparisons are slow, so they're only made on demand. */
export function openBoardOf(board: Board, context: BoardContext): OpenBoard {
  const { self, names, formerNameOf, hidden = NOTHING_HIDDEN, crdt = 'crdt', comparisons, missingEngines } = context;
  const claimedNameOf = claimedNamesOf(board, [...names.values()], hidden);
  const authorOf = classAuthors(names, (node) => formerNameOf(node) ?? claimedNameOf(node));
  const team = teamOf(board, context);
  const leftOut = fieldsWithHiddenNames(hidden, board.firstRecords);
  const only = new Set([...shownFieldIds(board.firstRecords, team.key)].filter((field) => !leftOut.has(field)));
  const running = board.engineNames;
  const comparer: Comparer = (engines, options) => {
    const comparison = comparisons.compare(board.records, { engines, running, options: { ...options, only } });
    // The answer may be from before a field's name was hidden.
    return comparison && { ...comparison, fields: comparison.fields.filter((field) => only.has(fieldId(field))) };
  };
  const failureOf = (name: EngineName) => {
    const { failure } = board.engine(name)!.engine;
    return failure === null ? [] : [failureSentence(name, failure)];
  };
  return {
    at: 'open',
    edition: board.edition,
    ...fieldsOf(shownValue(hidden, board.engine(crdt)!.engine, board.records, leftOut), only, team.key),
    team: team.others.length === names.size - 1 ? null : team,
    crdt,
    comparer: board.seen.size > 1 ? comparer : null,
    authorOf,
    edits: () => board.records.map(({ edit }) => edit),
    ledgerOf(focus) {
      const excerpt = comparisons.ledger(board.records, { ...focus, running, leftOut, limit: MAX_LEDGER_LINES });
      if (excerpt === null) return null;
      const { offsetOf } = authorClockOffsetsOf(board);
      const newest = excerpt.newest
        .filter(({ edit }) => !leftOut.has(fieldOf(edit.action)))
        .map(({ edit, by, fate, shown }) => ({
          fate,
          shown,
          edit: shownEdit(hidden, edit),
          clockOffMs: offsetOf(edit),
          by: by && shownEdit(hidden, by),
          byClockOffMs: by && offsetOf(by),
        }));
      return ledgerPicture({ ...excerpt, newest }, self, (node) => authorOf(node)!.name);
    },
    missingEngines: [...missingEngines, ...running.flatMap(failureOf)],
  };
}

function teamOf(board: Board, { self, names, begunText }: BoardContext): TeamPicture {
  const written = textsWrittenIn(board.firstRecords);
  if (begunText !== undefined) written.set(self, begunText);
  const texts = teamTextsOf([...names.keys()], written);
  const key = texts.get(self)!;
  const others = [...names].flatMap(([node, name]) => (node !== self && texts.get(node) === key ? name : []));
  return { key, others: others.sort() };
}

/** The name in an edit is only its author's claim, so it mustn't pass for that of a classmate or of the teacher. */
function claimedNamesOf(board: Board, taken: readonly string[], hidden: Hidden): (node: NodeId) => string | undefined {
  const checked = new Map<NodeId, string>();
  return (node) => {
    const claimed = board.authorNames.get(node);
    if (claimed !== undefined && !checked.has(node))
      checked.set(node, shownName(hidden, node, freeName(claimed, taken)));
    return checked.get(node);
  };
}
