import type * as engine from '#src/protocols/merge/engine.ts';
import type * as storage from '#src/protocols/board/storage.ts';
import { scenario } from './checks.ts';
import { mutant, textMutant, type Mutant } from './mutant.ts';

/** Each run takes a quarter of a second, because every edit goes through four engines and an oracle. */
export const onTheBoard = scenario('board', { sample: 8 });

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
  mutant<typeof storage>(
    {
      name: 'board-forgets-at-a-restart',
      module: 'protocols/board/storage.ts',
      caughtBy: onTheBoard,
      withFaultsOff: 'missed',
    },
    ({ BoardStorage }) => ({
      BoardStorage: class extends BoardStorage {
        override flush(): void {}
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
