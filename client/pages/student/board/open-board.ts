import { compare, type Comparer } from '#src/merge/comparison/comparison.ts';
import { fieldOf } from '#src/merge/edit.ts';
import type { EngineName } from '#src/merge/engine.ts';
import type { EngineFactory } from '#src/merge/engines.ts';
import { needsAligning } from '#src/merge/comparison/aligned-replay.ts';
import { mergedOf, type Merged } from '#src/merge/comparison/replay.ts';
import { LIGHT_ENGINES } from '#src/merge/light-engines.ts';
import { failureSentence } from '#src/merge/words.ts';
import { NOTHING_HIDDEN } from '#src/room/choices.ts';
import { shownName, type Hidden } from '#src/room/hidden.ts';
import { freeName } from '#src/room/identity/names.ts';
import type { Board } from '#src/services/board/board.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { teamTextsOf, textsWrittenIn } from '../../../session/board-teams.ts';
import { authorClockOffsetsOf } from '../../../session/student/board/clock-notes.ts';
import { classAuthors } from '../../../views/board/authors.ts';
import type { Replays } from '../../../views/board/comparison/replays.ts';
import { fieldsOf, ledgerPicture, shownFieldIds, type OpenBoard, type TeamPicture } from './picture.ts';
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
  /** Replays the edits in last write wins, and in those engines that the board itself doesn't run. */
  readonly replays: Replays;
  /** A sentence that says why an engine is missing, or null. */
  readonly missingEngine: string | null;
}

/** A snapshot of the board for the views. Ledgers and comparisons are slow, so they're only made on demand. */
export function openBoardOf(board: Board, context: BoardContext): OpenBoard {
  const { self, names, formerNameOf, hidden = NOTHING_HIDDEN, replays, missingEngine } = context;
  const claimedNameOf = claimedNamesOf(board, [...names.values()], hidden);
  const crdt = () => board.engine('crdt')!.engine;
  const authorOf = classAuthors(names, (node) => formerNameOf(node) ?? claimedNameOf(node));
  const team = teamOf(board, context);
  const leftOut = fieldsWithHiddenNames(hidden, board.records);
  const only = new Set([...shownFieldIds(board.records, team.key)].filter((field) => !leftOut.has(field)));
  /** Null while replays or ledgers are still being worked out. */
  const mergedBy = (wanted: readonly EngineName[], factoryOf: (name: EngineName) => EngineFactory): Merged[] | null => {
    const others = new Map(
      wanted.filter((name) => needsAligning(name) || !board.engine(name)).map((name) => [name, factoryOf(name)]),
    );
    const replayed = replays.catchUp(others, board.records, ({ edit }) => edit);
    if (replayed === null) return null;
    const merged = wanted.map((name) =>
      others.has(name) ? replayed.get(name)!.read() : mergedOf(board.engine(name)!, board.records),
    );
    return replays.areLedgersReady(merged) ? merged : null;
  };
  const comparer: Comparer = (wanted, options) => {
    const merged = mergedBy([...wanted.keys()], (name) => wanted.get(name)!);
    return merged && compare(merged, crdt(), { ...options, only });
  };
  const failureOf = (name: EngineName) => {
    const { failure } = board.engine(name)!.engine;
    return failure === null ? [] : [failureSentence(name, failure)];
  };
  return {
    at: 'open',
    edition: board.edition,
    ...fieldsOf(shownValue(hidden, crdt(), board.records, leftOut), only, team.key),
    team: team.others.length === names.size - 1 ? null : team,
    engines: board.workingEngineNames,
    comparer: board.seen.size > 1 ? comparer : null,
    authorOf,
    edits: () => board.records.map(({ edit }) => edit),
    ledgerOf({ engine: name, fate }) {
      const [merged] = mergedBy([name], () => LIGHT_ENGINES[name as keyof typeof LIGHT_ENGINES]) ?? [];
      if (merged?.failure !== null) return null;
      const { engine, keeper } = merged;
      const ledger = keeper.ledger(engine.fields(), authorClockOffsetsOf(board).offsetOf);
      const entries = ledger.entries
        .filter(({ edit }) => !leftOut.has(fieldOf(edit.action)))
        .map((entry) => ({
          ...entry,
          edit: shownEdit(hidden, entry.edit),
          by: entry.by && shownEdit(hidden, entry.by),
        }));
      return ledgerPicture({ ...ledger, entries }, fate, self, (node) => authorOf(node)!.name);
    },
    missingEngines: [...(missingEngine === null ? [] : [missingEngine]), ...board.engineNames.flatMap(failureOf)],
  };
}

function teamOf(board: Board, { self, names, begunText }: BoardContext): TeamPicture {
  const written = textsWrittenIn(board.records);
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
