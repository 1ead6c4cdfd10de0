import { scenario } from './checks.ts';
import { textMutant, type Mutant } from './mutant.ts';
import { memberThatReturns, olderTermCommitted, retryInTheNextGroup, voteOverACrash } from './raft-checks.ts';

/** Each run is long and has many events. */
const raft = scenario('raft', { seeds: 100, sample: 2 });

const module = 'protocols/raft/election-and-replication.ts';

/** Each breaks one of the paper's safety rules, or one of those that let groups follow each other. */
export const RAFT_MUTANTS: readonly Mutant[] = [
  /** Votes are only in memory, so a crash forgets them. */
  textMutant(
    { name: 'raft-vote-in-memory', module, caughtBy: voteOverACrash, withFaultsOff: 'missed' },
    'votedFor = candidateId;\n        save();',
    'votedFor = candidateId;',
  ),
  /** An entry of an older term counts as committed once a majority has it. */
  textMutant(
    { name: 'raft-commits-older-terms', module, caughtBy: olderTermCommitted, withFaultsOff: 'missed' },
    'onMajority > commitIndex && termAt(onMajority) === currentTerm',
    'onMajority > commitIndex',
  ),
  /** A member votes for the first candidate that asks, even if its log is outdated. */
  textMutant(
    { name: 'raft-votes-for-any-log', module, caughtBy: raft, withFaultsOff: 'missed' },
    'term === currentTerm && isUpToDate &&',
    'term === currentTerm &&',
  ),
  /** A follower removes everything after a message's position, even if the message is old. */
  textMutant(
    { name: 'raft-truncates-for-old-messages', module, caughtBy: raft, withFaultsOff: 'missed' },
    'if (termAt(index) !== entry.term) log.splice',
    'log.splice',
  ),
  /** One member too few makes a majority. */
  textMutant(
    { name: 'raft-commits-with-too-few', module, caughtBy: raft, withFaultsOff: 'missed' },
    'longestFirst[Math.floor(group.length / 2)]',
    'longestFirst[Math.max(0, Math.floor(group.length / 2) - 1)]',
  ),
  /** The next configuration doesn't know which commands have been executed, so a retried one takes effect again. */
  textMutant(
    {
      name: 'store-forgets-its-clients',
      module: 'protocols/store/tree.ts',
      caughtBy: retryInTheNextGroup,
      withFaultsOff: 'missed',
    },
    'clients: [...clients]',
    'clients: []',
  ),
  /** A member that comes back to a configuration has forgotten its votes there, and votes again. */
  textMutant(
    {
      name: 'group-votes-after-its-return',
      module: 'protocols/raft/reconfigurable-raft.ts',
      caughtBy: memberThatReturns,
      withFaultsOff: 'missed',
    },
    '&& !hasLeft',
    '',
  ),
];
