import { decodeEditsOf } from '#src/protocols/board/messages.ts';
import type * as batches from '#src/protocols/board/batches.ts';
import type * as engine from '#src/protocols/merge/engine.ts';
import type * as log from '#src/protocols/board/log.ts';
import { scenario } from './checks.ts';
import { mutant, textMutant, type Mutant } from './mutant.ts';

/** Each run takes a quarter of a second, because every edit goes through four engines and an oracle. */
const onTheBoard = scenario('board', { sample: 8 });

/** Bugs of merge rules, of the board beneath them, and of the ledger that judges them. */
export const MERGE_MUTANTS: readonly Mutant[] = [
  /** Of two writes at the same time, the last to arrive wins. That's a different one at each replica. */
  textMutant(
    {
      name: 'lww-breaks-ties-by-arrival',
      module: 'protocols/merge/lww-register.ts',
      caughtBy: onTheBoard,
      withFaultsOff: 'caught',
    },
    'compareTimestamps(timestamp, this.#latest.timestamp) > 0',
    'timestamp.timeMs >= this.#latest.timestamp.timeMs',
  ),

  /** Syncs leave out the removals, so removed items come back. */
  mutant<typeof batches>(
    {
      name: 'repair-forgets-removals',
      module: 'protocols/board/batches.ts',
      caughtBy: onTheBoard,
      withFaultsOff: 'missed',
    },
    ({ BatchLog }) => ({
      BatchLog: class extends BatchLog {
        override missing(digest: Parameters<batches.BatchLog['missing']>[0]) {
          return super
            .missing(digest)
            .filter((batch) => decodeEditsOf(batch)!.every(({ action }) => action.do !== 'remove'));
        }
      },
    }),
  ),

  /** Removing an item removes all its additions, even those that the author hadn't seen. */
  textMutant(
    {
      name: 'set-removes-what-was-not-seen',
      module: 'protocols/merge/crdt/crdt-engine.ts',
      caughtBy: onTheBoard,
      withFaultsOff: 'caught',
    },
    'content !== action.item || !hasSeenId(seen, edit)',
    'content !== action.item',
  ),

  /** Concurrent text at the same position stays in order of arrival. */
  mutant<typeof engine>(
    {
      name: 'sequence-without-a-tie-break',
      module: 'protocols/merge/engine.ts',
      caughtBy: onTheBoard,
      withFaultsOff: 'caught',
    },
    ({ compareAtoms }) => ({
      compareAtoms: (a, b) => (a.edit === b.edit ? compareAtoms(a, b) : -1),
    }),
  ),

  /** The board is only in memory. */
  mutant<typeof log>(
    {
      name: 'board-forgets-at-a-restart',
      module: 'protocols/board/log.ts',
      caughtBy: onTheBoard,
      withFaultsOff: 'missed',
    },
    ({ EditStore }) => ({
      EditStore: class extends EditStore {
        override append(): void {}
      },
    }),
  ),

  /** Edits are applied before those that their authors had seen, which may still be on their way. */
  mutant<typeof log>(
    {
      name: 'board-takes-answers-first',
      module: 'protocols/board/log.ts',
      caughtBy: onTheBoard,
      withFaultsOff: 'caught',
    },
    ({ EditLog }) => ({
      EditLog: class extends EditLog {
        override classify(wireEdit: Parameters<log.EditLog['classify']>[0]) {
          return super.classify({ ...wireEdit, causes: [] });
        }
      },
    }),
  ),

  /**
   * The ledger relies on what an author's board showed, so it misses the loss of a write that a slow clock
   * hid at once.
   */
  textMutant(
    {
      name: 'ledger-misses-what-was-hidden',
      module: 'protocols/merge/comparison/ledger.ts',
      caughtBy: onTheBoard,
      withFaultsOff: 'missed',
    },
    'operation === null ? 0',
    'operation === null || !wasVisible ? 0',
  ),
];
