import { scenario } from './checks.ts';
import { textMutant, type Mutant } from './mutant.ts';
import { majorityWithAmnesia, olderTermCommitted, retriedCommand, voteOverACrash } from './raft-checks.ts';

/** Each run is long and has many events. */
const raft = scenario('raft', { seeds: 100, sample: 2 });

const module = 'protocols/raft/election-and-replication.ts';

/** Each breaks one of the paper's safety rules, or one of the store's. */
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
    { name: 'raft-truncates-for-old-messages', module, caughtBy: raft, withFaultsOff: 'caught' },
    'if (termAt(index) !== entry.term) log.splice',
    'log.splice',
  ),
  /** One member too few makes a majority. */
  textMutant(
    { name: 'raft-commits-with-too-few', module, caughtBy: raft, withFaultsOff: 'missed' },
    'longestFirst[Math.floor(group.length / 2)]',
    'longestFirst[Math.max(0, Math.floor(group.length / 2) - 1)]',
  ),
  /** The tree doesn't remember which commands have been executed, so a retried one takes effect again. */
  textMutant(
    {
      name: 'store-forgets-its-clients',
      module: 'protocols/store/tree.ts',
      caughtBy: retriedCommand,
      withFaultsOff: 'missed',
    },
    'if (isOfClient) this.#lastReplies.set(client, { number, reply });',
    '',
  ),
  /** A member that has lost its disk votes again. */
  textMutant(
    {
      name: 'store-votes-with-amnesia',
      module: 'protocols/store/store.ts',
      caughtBy: majorityWithAmnesia,
      withFaultsOff: 'missed',
    },
    'this.abstains = options.hasAmnesia;',
    'this.abstains = false;',
  ),
];
