import type { Board } from '#src/protocols/board/board.ts';
import { idOf, type Edit, type EditId } from '#src/protocols/merge/edit.ts';
import type { EditRecord } from '#src/protocols/merge/comparison/ledger.ts';
import type { TimeSync } from '#src/protocols/timesync/time-sync.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { coalesced, type Timers } from '../../../platform/time/timers.ts';

/** A median needs three clocks: if only two differ, nobody can say which one is wrong. */
const MIN_CLOCKS = 3;

/** Within this time, the time sync has measured a new neighbour's clock, or noticed that a clock has jumped. */
export const UPDATE_AFTER_MS: Milliseconds = 1_000;

/** How far each known clock is ahead of this node's. Includes this node, with 0. */
export type Offsets = ReadonlyMap<NodeId, Milliseconds>;

/** For each edit, how far its author's clock was ahead of the median clock when the edit arrived here. */
export class AuthorClockOffsets {
  private readonly offsetByEdit = new Map<EditId, Milliseconds>();
  /** By author: edits that are waiting until the author's clock is known. */
  private readonly waiting = new Map<NodeId, Edit[]>();
  private processed: number;

  /** @param earlierEdits the number of edits from earlier incarnations. Their clock offsets are unknown */
  constructor(earlierEdits = 0) {
    this.processed = earlierEdits;
  }

  get isWaiting(): boolean {
    return this.waiting.size > 0;
  }

  /** @param records all edits that the node knows, in order of arrival */
  update(records: readonly EditRecord[], offsets: Offsets): void {
    for (; this.processed < records.length; this.processed++) {
      const { edit } = records[this.processed]!;
      const { node } = edit.author;
      const others = this.waiting.get(node);
      if (others === undefined) this.waiting.set(node, [edit]);
      else others.push(edit);
    }
    for (const [node, ahead] of offsetsFromMedian(offsets)) {
      for (const edit of this.waiting.get(node) ?? []) this.offsetByEdit.set(idOf(edit), ahead);
      this.waiting.delete(node);
    }
  }

  readonly offsetOf = (edit: Edit): Milliseconds | null => this.offsetByEdit.get(idOf(edit)) ?? null;
}

/** Assumes that the median clock is right. */
function offsetsFromMedian(offsets: Offsets): Offsets {
  if (offsets.size < MIN_CLOCKS) return new Map();
  const sorted = [...offsets.values()].sort((a, b) => a - b);
  const median = sorted[sorted.length >> 1]!;
  return new Map(Array.from(offsets, ([node, offset]) => [node, offset - median] as const));
}

export function offsetsOf(self: NodeId, timeSync: Pick<TimeSync, 'views'> | undefined): Offsets {
  const others = (timeSync?.views() ?? []).map(({ id, wall }) => [id, wall.offsetMs] as const);
  return new Map([[self, 0], ...others]);
}

const OFFSETS_BY_BOARD = new WeakMap<Board, AuthorClockOffsets>();

export function authorClockOffsetsOf(board: Board): AuthorClockOffsets {
  return OFFSETS_BY_BOARD.get(board) ?? new AuthorClockOffsets();
}

export function trackAuthorClocks(board: Board, offsets: () => Offsets, timers: Timers): void {
  let authorOffsets = new AuthorClockOffsets();
  // The node starts later in this task, and only then reads its edits from the disk.
  queueMicrotask(() => OFFSETS_BY_BOARD.set(board, (authorOffsets = new AuthorClockOffsets(board.records.length))));
  let { edition } = board;
  const updateSoon = coalesced(
    timers,
    () => UPDATE_AFTER_MS,
    () => {
      // A new board numbers its edits from 1 again.
      if (edition !== board.edition) OFFSETS_BY_BOARD.set(board, (authorOffsets = new AuthorClockOffsets()));
      ({ edition } = board);
      authorOffsets.update(board.records, offsets());
      return authorOffsets.isWaiting;
    },
  );
  board.onChange(updateSoon);
}
