import { MAX_EDITS, MAX_REPLICAS, MAX_WRITING_INCARNATION, type Replica } from '../../node/replica.ts';
import { type BoardAction, EditRefused, isRemoval } from '../merge/edit.ts';
import type { BoardEngine } from '../merge/engines.ts';
import type { EditLog } from './log.ts';

/**
 * Keeps the board within what a phone can hold. A node stops writing well before it stops accepting others' edits, so
 * that those still fit which are on their way.
 */

/** The stored size at which a node accepts no more. It can store 64 MiB for all its protocols, and base64 adds a third. */
export const MAX_BOARD_BYTES = 28 * 1024 * 1024;
export const MAX_BYTES_FOR_OWN_EDITS = 24 * 1024 * 1024;

const FULL_BOARD_EDITS = 0.9 * MAX_EDITS;

/** Engines keep even erased letters, and this many take about 40 MB. Others' edits are accepted up to twice as many. */
const FULL_BOARD_LETTERS = 200_000;

/** The most visible content in any engine: about 40 pages. */
export const MAX_CONTENT_BYTES = 128 * 1024;

/** The visible content is only measured after this many changes, because measuring is slow. */
const MEASURE_EVERY_CHANGES = 16;

export interface BoardUsage {
  readonly log: EditLog;
  readonly storedBytes: number;
  readonly engines: readonly BoardEngine[];
}

export class BoardCapacity {
  readonly #usage: () => BoardUsage;
  /** An engine whose visible content has reached the limit. */
  #overfullEngine: BoardEngine | undefined;
  #changeCount = 0;

  constructor(usage: () => BoardUsage) {
    this.#usage = usage;
  }

  noteChange(): void {
    this.#changeCount += 1;
    if (this.#changeCount % MEASURE_EVERY_CHANGES === 0) this.measureContent();
  }

  measureContent(): void {
    this.#overfullEngine = this.#usage().engines.find(({ engine }) => engine.showsMoreThan(MAX_CONTENT_BYTES));
  }

  /** Whether this many more edits of another author fit. */
  accepts(author: Replica, editCount: number): boolean {
    const { log, storedBytes } = this.#usage();
    const isFull = storedBytes >= MAX_BOARD_BYTES || log.typedLetterCount > 2 * FULL_BOARD_LETTERS;
    return !isFull && log.hasRoomFor(author, editCount);
  }

  /** Throws an `EditRefused` unless this node's own edit fits. */
  assertWritable(self: Replica, action: BoardAction): void {
    if (self.incarnation > MAX_WRITING_INCARNATION)
      throw new EditRefused(
        `This node has started more than ${MAX_WRITING_INCARNATION} times, so it can only read. Join in a new tab to write.`,
      );
    const whyFull = this.#whyFull(self);
    if (whyFull !== null) throw new EditRefused(`This board is full: ${whyFull}. Ask your teacher for a new board.`);
    if (this.#overfullEngine === undefined || isRemoval(action)) return;
    const limitText = `${MAX_CONTENT_BYTES / 1024} KiB (by ${this.#overfullEngine.name})`;
    throw new EditRefused(`There is no more room on this board: it shows ${limitText}. Take something away first.`);
  }

  #whyFull(self: Replica): string | null {
    const { log, storedBytes } = this.#usage();
    const formatted = (limit: number) => limit.toLocaleString('en');
    if (log.records.length >= FULL_BOARD_EDITS)
      return `it has had ${formatted(FULL_BOARD_EDITS)} edits, and keeps them all to count what was lost`;
    if (storedBytes >= MAX_BYTES_FOR_OWN_EDITS)
      return `its edits take ${MAX_BYTES_FOR_OWN_EDITS / 1024 ** 2} MiB, and each tab keeps them all to count what was lost`;
    if (log.typedLetterCount >= FULL_BOARD_LETTERS)
      return `${formatted(FULL_BOARD_LETTERS)} letters were typed on it, and it keeps what was erased, too`;
    if (!log.hasRoomFor(self, 1))
      return `${formatted(MAX_REPLICAS)} tabs have written on it, and one that was reloaded counts as another`;
    return null;
  }
}
