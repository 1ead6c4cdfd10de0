import { scenario } from './checks.ts';
import { setBackAndCutOff } from './lock-checks.ts';
import { textMutant, type Mutant } from './mutant.ts';

/** Every run has elections, so it takes long. */
const lock = scenario('lock', { seeds: 60, sample: 4 });

/** Common mistakes in locks, which fencing tokens are there to catch. */
export const LOCK_MUTANTS: readonly Mutant[] = [
  textMutant(
    { name: 'lock-ignores-the-token', module: 'protocols/store/lock.ts', caughtBy: lock, withFaultsOff: 'caught' },
    'const isAccepted = token === newest;',
    'const isAccepted = token <= newest;',
  ),
  /** The holder checks its lease with a clock that can be set. */
  textMutant(
    {
      name: 'lock-lease-on-the-wall-clock',
      module: 'protocols/store/lock.ts',
      caughtBy: setBackAndCutOff,
      withFaultsOff: 'missed',
    },
    'return this.#host.monotonic();',
    'return this.#host.wallClock();',
  ),
  /** A new holder gets the token of one that has gone. */
  textMutant(
    { name: 'lock-gives-tokens-again', module: 'protocols/store/tree.ts', caughtBy: lock, withFaultsOff: 'caught' },
    'numberedPath(requestedPath, parent.nextNumber)',
    'numberedPath(requestedPath, this.childrenOf(parentPath).length)',
  ),
];
