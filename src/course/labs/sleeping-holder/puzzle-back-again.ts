import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './fencing.ts';

/**
 * A puzzle on retries and fencing tokens. The student plays the network in one simulated round, and `solution` numbers
 * that round’s messages in the order in which they leave, from 0. The first player is the storage. It reports who last
 * wrote each of its two files: the `checked` one, which checks tokens, and the `unchecked` one.
 */
export default {
  goal: 'Let the stale write overwrite the newer one, and then bring the newer one back.',
  setup:
    'A writer with the old fencing token 1 writes after the one with token 2, into a file that accepts any write. A writer retries until it hears ‘done’. The storage deduplicates retries, but only until it restarts.',
  hint: 'Write 2 must be saved without its writer hearing ‘done’, and a late ‘done’ is lost if its sender restarts. Then keep the next retry back until write 1 is in.',
  explanation:
    'The storage saved write 2, but its writer never heard ‘done’. The restart wiped the storage’s memory of that request, so it took a late retry for a new write. Here that repaired the file, but it could as well have destroyed newer data. Deduplication only survives a crash if it’s saved with the data.',
  settings: { sleepS: 11 },
  nodeCount: 3,
  seed: 7,
  // The newer write only comes back after the lab's last step, so the nodes keep running.
  runsPastScript: true,
  // The file that checks tokens always ends with the newer write.
  isSolved: ([[{ reported }]]) =>
    reported.uncheckedStaleCount! > 0 && reported.uncheckedAuthor === reported.checkedAuthor,
  result: ([[{ reported }]]) => {
    if (!reported.uncheckedStaleCount) return 'No write overwrote a newer one.';
    const isNewerWriteBack = reported.uncheckedAuthor === reported.checkedAuthor;
    return `Write 1 overwrote write 2, ${isNewerWriteBack ? 'and then write 2 came back' : 'and stayed in the file'}.`;
  },
  stateLabel: (_id, { holdsLock, uncheckedAuthor, checkedAuthor }) => {
    if (uncheckedAuthor) return uncheckedAuthor === checkedAuthor ? 'newest write' : 'overwritten';
    return holdsLock ? 'thinks it has the lock' : null;
  },
  // ‘Done’ for write 2 is delayed, the storage crashes at the first retry, and the writer is paused at a later one.
  solution: [
    { message: 1, do: 'delay' },
    { message: 2, do: 'crash', node: 'receiver' },
    { message: 4, do: 'pause', node: 'sender' },
  ],
} satisfies Puzzle<LabTypes>;
