import type { Comparer } from '#src/protocols/merge/comparison/comparison.ts';
import { fieldId, fieldIdOf } from '#src/protocols/merge/edit.ts';
import { editsIn, type EngineName } from '#src/protocols/merge/engine.ts';
import { failureSentence } from '#src/protocols/merge/words.ts';
import { type BoardCrdt, NOTHING_HIDDEN } from '#src/room/protocol-options.ts';
import { shownName, type Hidden } from '#src/room/hidden.ts';
import { freeName } from '#src/room/identity/names.ts';
import type { Board } from '#src/protocols/board/board.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { teamTextsOf, textsWrittenIn } from '../../../session/student/board/board-teams.ts';
import { authorClockOffsetsOf } from '../../../session/student/board/author-clocks.ts';
import { classAuthors } from '../../../views/board/authors.ts';
import type { Comparisons } from './comparing/requests.ts';
import {
  shownFieldsOf,
  shownLedgerOf,
  MAX_LEDGER_LINES,
  shownFieldIds,
  type OpenBoard,
  type OwnTeam,
} from './view-model.ts';
import { fieldsWithHiddenNames, redactedEdit, redactedBoard } from './shown-board.ts';

/** What a snapshot of the class's shared board needs, besides the node's replica. */
export interface BoardContext {
  readonly self: NodeId;
  /** The names of all nodes in the room. */
  readonly names: ReadonlyMap<NodeId, string>;
  /** Names a node that this tab has seen leave. */
  readonly formerNameOf: (node: NodeId) => string | undefined;
  /** The names and words that the teacher has hidden. By default, none. */
  readonly hidden?: Hidden;
  /** In a large class, each team has a text. The student has begun this one, even if nothing is sent yet. */
  readonly startedTextKey?: string | undefined;
  /** The CRDT whose result students see and edit. By default 'crdt', which is Netsplit's own. */
  readonly crdt?: BoardCrdt;
  readonly comparisons: Comparisons;
  /** For each merge engine that the board should run and lacks, a sentence that says why. */
  readonly missingEngines: readonly string[];
}

/**
 * Makes a snapshot of a node's board for the views. The comparison of the merge engines and the ledger (what became of
 * each edit) are slow, so they're only worked out on demand.
 */
export function snapshotBoard(board: Board, context: BoardContext): OpenBoard {
  const { self, names, formerNameOf, hidden = NOTHING_HIDDEN, crdt = 'crdt', comparisons, missingEngines } = context;
  const claimedNameOf = claimedNameLookup(board, [...names.values()], hidden);
  const authorOf = classAuthors(names, (node) => formerNameOf(node) ?? claimedNameOf(node));
  const team = teamOf(board, context);
  // `records` is the log of all edits. `firstRecords` has only each node's first edit of each field.
  const omittedFieldIds = fieldsWithHiddenNames(hidden, board.firstRecords);
  const visibleFieldIds = new Set(
    [...shownFieldIds(board.firstRecords, team.key)].filter((field) => !omittedFieldIds.has(field)),
  );
  const runningEngines = board.engineNames;
  const comparer: Comparer = (engines, options) => {
    const comparison = comparisons.compare(board.records, {
      engines,
      runningEngines,
      options: { ...options, fieldIds: visibleFieldIds },
    });
    // The comparison comes from a cache, and may be from before a field's name was hidden.
    return (
      comparison && { ...comparison, fields: comparison.fields.filter((field) => visibleFieldIds.has(fieldId(field))) }
    );
  };
  const failureSentencesOf = (name: EngineName) => {
    const { failure } = board.engine(name)!.engine;
    return failure === null ? [] : [failureSentence(name, failure)];
  };
  return {
    status: 'open',
    // The edition goes up with each wipe of the board.
    edition: board.edition,
    ...shownFieldsOf(
      redactedBoard(hidden, board.engine(crdt)!.engine, board.records, omittedFieldIds),
      visibleFieldIds,
      team.key,
    ),
    // A team that is the whole class isn't shown.
    team: team.teammateNames.length === names.size - 1 ? null : team,
    crdt,
    // There's nothing to compare until two nodes have written. `seen` is the board's version vector.
    comparer: board.seen.size > 1 ? comparer : null,
    authorOf,
    edits: () => board.records.map(({ edit }) => edit),
    editsOnList: (engine, key) => editsIn(board.engine(engine)!.engine, 'list', key),
    ledgerOf(filter) {
      const excerpt = comparisons.ledger(board.records, {
        ...filter,
        runningEngines,
        omittedFieldIds,
        limit: MAX_LEDGER_LINES,
      });
      if (excerpt === null) return null;
      // How far off the clock of an edit's author was, which can explain why last write wins lost the edit.
      const { offsetOf } = authorClockOffsetsOf(board);
      // In an entry, `cause` is the other edit that caused its fate, for example by overwriting it.
      const entries = excerpt.entries
        .filter(({ edit }) => !omittedFieldIds.has(fieldIdOf(edit.action)))
        .map(({ edit, cause, fate, wasVisible }) => ({
          fate,
          wasVisible,
          edit: redactedEdit(hidden, edit),
          clockOffsetMs: offsetOf(edit),
          cause: cause && redactedEdit(hidden, cause),
          causeClockOffsetMs: cause && offsetOf(cause),
        }));
      return shownLedgerOf({ ...excerpt, entries }, self, (node) => authorOf(node)!.name);
    },
    engineProblems: [...missingEngines, ...runningEngines.flatMap(failureSentencesOf)],
  };
}

function teamOf(board: Board, { self, names, startedTextKey }: BoardContext): OwnTeam {
  const textKeyByAuthor = textsWrittenIn(board.firstRecords);
  if (startedTextKey !== undefined) textKeyByAuthor.set(self, startedTextKey);
  const textKeyByNode = teamTextsOf([...names.keys()], textKeyByAuthor);
  const key = textKeyByNode.get(self)!;
  const others = [...names].flatMap(([node, name]) => (node !== self && textKeyByNode.get(node) === key ? name : []));
  return { key, teammateNames: others.sort() };
}

/**
 * Looks up the names that edits carry. Such a name is only its author's claim, so it's changed if it would pass for a
 * classmate's or the teacher's.
 */
function claimedNameLookup(
  board: Board,
  takenNames: readonly string[],
  hidden: Hidden,
): (node: NodeId) => string | undefined {
  const safeNames = new Map<NodeId, string>();
  return (node) => {
    const claimed = board.authorNames.get(node);
    if (claimed !== undefined && !safeNames.has(node))
      safeNames.set(node, shownName(hidden, node, freeName(claimed, takenNames)));
    return safeNames.get(node);
  };
}
