import type { Board } from '#src/protocols/board/board.ts';
import { editIdOf, type Edit, type EditId } from '#src/protocols/merge/edit.ts';
import type { EditRecord } from '#src/protocols/merge/comparison/ledger.ts';
import type { TimeSync } from '#src/protocols/timesync/time-sync.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { coalesced } from '../../../platform/time/coalesced.ts';
import type { Timers } from '../../../platform/time/timers.ts';

/**
 * Estimates how wrong an author's wall clock was for each edit of the shared board. Last write wins compares wall
 * clocks, so the page uses this to explain why an edit has won or lost.
 */

/** A median needs three clocks: if only two differ, nobody can say which one is wrong. */
const MIN_CLOCKS = 3;

/** Within this time, `TimeSync` has measured a new neighbour's clock, or noticed that a clock has jumped. */
export const UPDATE_AFTER_MS: Milliseconds = 1_000;

/** How far each known clock is ahead of this node's. Includes this node, with 0. */
export type ClockOffsets = ReadonlyMap<NodeId, Milliseconds>;

/** For each edit, how far its author's clock was ahead of the median clock when the edit reached this node. */
export class AuthorClockOffsets {
  private readonly offsetByEdit = new Map<EditId, Milliseconds>();
  /** By author: edits that are waiting until the author's clock is known. */
  private readonly waiting = new Map<NodeId, Edit[]>();
  private processedRecordCount: number;

  /** @param earlierEditCount how many edits are from earlier incarnations. Their clock offsets are unknown. */
  constructor(earlierEditCount = 0) {
    this.processedRecordCount = earlierEditCount;
  }

  get isWaiting(): boolean {
    return this.waiting.size > 0;
  }

  /** @param records all edits that the node knows, in order of arrival */
  update(records: readonly EditRecord[], offsets: ClockOffsets): void {
    for (; this.processedRecordCount < records.length; this.processedRecordCount++) {
      const { edit } = records[this.processedRecordCount]!;
      const { node } = edit.author;
      const authorEdits = this.waiting.get(node);
      if (authorEdits === undefined) this.waiting.set(node, [edit]);
      else authorEdits.push(edit);
    }
    for (const [node, aheadMs] of offsetsFromMedian(offsets)) {
      for (const edit of this.waiting.get(node) ?? []) this.offsetByEdit.set(editIdOf(edit), aheadMs);
      this.waiting.delete(node);
    }
  }

  readonly offsetOf = (edit: Edit): Milliseconds | null => this.offsetByEdit.get(editIdOf(edit)) ?? null;
}

/** Assumes that the median clock is right. */
function offsetsFromMedian(offsets: ClockOffsets): ClockOffsets {
  if (offsets.size < MIN_CLOCKS) return new Map();
  const sorted = [...offsets.values()].sort((a, b) => a - b);
  const median = sorted[sorted.length >> 1]!;
  return new Map(Array.from(offsets, ([node, offset]) => [node, offset - median] as const));
}

export function clockOffsetsOf(self: NodeId, timeSync: Pick<TimeSync, 'views'> | undefined): ClockOffsets {
  const others = (timeSync?.views() ?? []).map(({ id, wallClock }) => [id, wallClock.offsetMs] as const);
  return new Map([[self, 0], ...others]);
}

const OFFSETS_BY_BOARD = new WeakMap<Board, AuthorClockOffsets>();

export function authorClockOffsetsOf(board: Board): AuthorClockOffsets {
  return OFFSETS_BY_BOARD.get(board) ?? new AuthorClockOffsets();
}

/** Keeps the board's `AuthorClockOffsets` up to date as edits arrive. */
export function trackAuthorClocks(board: Board, offsets: () => ClockOffsets, timers: Timers): void {
  let authorOffsets = new AuthorClockOffsets();
  // The node starts later in this task, and only then reads its edits from the disk.
  queueMicrotask(() => OFFSETS_BY_BOARD.set(board, (authorOffsets = new AuthorClockOffsets(board.records.length))));
  let { edition } = board;
  const updateSoon = coalesced(
    timers,
    () => UPDATE_AFTER_MS,
    () => {
      // The edition rises when the teacher wipes the board. Edits are then numbered from 1 again.
      if (edition !== board.edition) OFFSETS_BY_BOARD.set(board, (authorOffsets = new AuthorClockOffsets()));
      ({ edition } = board);
      authorOffsets.update(board.records, offsets());
      return authorOffsets.isWaiting; // True schedules another update.
    },
  );
  board.onChange(updateSoon);
}
