import { scenario } from './checks.ts';
import { type Mutant, textMutant } from './mutant.ts';

/** In a larger grid, replies are spread over more time, which some of these bugs need. */
const election = scenario('election', { nodes: 8, seeds: 400, sample: 2 });

const inGrid = (name: string, file: string, withFaultsOff: Mutant['withFaultsOff']) =>
  ({ name, module: `protocols/raft/grid/${file}`, caughtBy: election, withFaultsOff }) as const;

/** A reader who hadn't seen the scenario chose these. Its sleepers, plugs and walls stay when faults are off. */
export const ELECTION_MUTANTS: readonly Mutant[] = [
  /** When its Raft restarts, a voter has its term but not its vote. */
  textMutant(
    inGrid('grid-vote-not-restored', 'grid-raft.ts', 'caught'),
    '      persisted,',
    '      persisted: { term: persisted.term, log: persisted.log },',
  ),
  /** A late flood of the configuration before reaches the new Raft. */
  textMutant(
    inGrid('grid-old-epoch-not-fenced', 'grid-raft.ts', 'missed'),
    'if (epoch === own.epoch) return',
    'if (epoch <= own.epoch) return',
  ),
  /** A leader never commits the stop sign that an earlier one has left. */
  textMutant(
    inGrid('grid-inherited-stop-sign-abandoned', 'grid-raft.ts', 'missed'),
    'if (log.length > 0) return this.#stopSign()?.voters ?? null;',
    'if (log.length > 0) return null;',
  ),
  /** A probe waits for as many new voters as make a majority of the old ones. */
  textMutant(
    inGrid('grid-probe-counts-old-majority', 'grid-raft.ts', 'missed'),
    'majorityOf(voters.length)',
    'majorityOf(this.#stored.configuration.voters.length)',
  ),
  /** A sleeper's election timeout runs on. */
  textMutant(
    inGrid('grid-campaigns-while-away', 'grid-raft.ts', 'caught'),
    'this.#isAway ? Infinity : waitMs + turn * this.#pace.turnMs',
    'waitMs + turn * this.#pace.turnMs',
  ),
  /** The floods of a node that has restarted pass for old ones. */
  textMutant(
    inGrid('grid-flood-order-ignores-incarnation', 'relay.ts', 'missed'),
    '(incarnation - latest.incarnation || number - latest.number) > 0',
    'number > latest.number',
  ),
  /** A node that enters a configuration while a request waits never floods again. */
  textMutant(
    inGrid('grid-cancelled-flush-stays-pending', 'relay.ts', 'missed'),
    '[this.#queue, this.#cancelFlush] = [[], null];',
    'this.#queue = [];',
  ),
  /** A hold of Raft's clock doesn't replace a longer one. */
  textMutant(
    inGrid('grid-hold-never-shortens', 'pacing.ts', 'caught'),
    '[now, now + forMs]',
    '[now, Math.max(this.#heldUntil, now + forMs)]',
  ),
];
