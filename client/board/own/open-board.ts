import { compare, type Comparer } from '#src/merge/comparison.ts';
import type { CrdtEngine } from '#src/merge/crdt/crdt-engine.ts';
import { mergedOf } from '#src/merge/replay.ts';
import type { Board } from '#src/services/board/board.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { authorClockOffsetsOf } from '../../session/student/clock-notes.ts';
import { classAuthors } from '../authors.ts';
import type { Replays } from '../replays.ts';
import { fieldsOf, ledgerPicture, type OpenBoard } from './picture.ts';

export interface BoardContext {
  readonly self: NodeId;
  /** The names of all nodes in the room. */
  readonly names: ReadonlyMap<NodeId, string>;
  /** For the engines that the board doesn't have. */
  readonly replays: Replays;
  readonly missingEngine: string | null;
}

/** Ledgers and comparisons take a while, so they're only made if a view asks for them. */
export function openBoardOf(board: Board, { self, names, replays, missingEngine }: BoardContext): OpenBoard {
  const crdt = () => board.engine('crdt')!.engine as CrdtEngine;
  const authorOf = classAuthors(names);
  const comparer: Comparer = (wanted, options) => {
    const others = new Map([...wanted].filter(([name]) => !board.engine(name)));
    const replayed = replays.catchUp(others, board.records, ({ intent }) => intent);
    if (replayed === null) return null;
    const merged = Array.from(wanted.keys(), (name) =>
      others.has(name) ? replayed.get(name)!.read() : mergedOf(board.engine(name)!, board.records),
    );
    return replays.areLedgersReady(merged) ? compare(merged, crdt(), options) : null;
  };
  return {
    at: 'open',
    edition: board.edition,
    fields: fieldsOf(crdt().value()),
    engines: board.engineNames,
    comparer: board.seen.size > 1 ? comparer : null,
    authorOf,
    edits: () => board.records.map(({ intent }) => intent),
    ledgerOf({ engine: name, fate }) {
      const { engine, keeper } = board.engine(name)!;
      if (!replays.areLedgersReady([{ engine, keeper }])) return null;
      const ledger = keeper.ledger(engine.fields(), authorClockOffsetsOf(board).offsetOf);
      return ledgerPicture(ledger, fate, self, (node) => authorOf(node)!.name);
    },
    missingEngine,
  };
}
