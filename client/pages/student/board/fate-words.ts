import type { EditFate } from '#src/protocols/merge/comparison/ledger.ts';

/** What a student reads about each fate, which is what became of an edit of the shared board after merging. */
export const FATE_WORDS: {
  readonly [F in EditFate]: { readonly name: string; readonly explanation: string };
} = {
  lost: {
    name: 'Lost',
    explanation: 'Gone from the board, though nobody took it away knowingly.',
  },
  doubled: { name: 'Doubled', explanation: 'On the board twice, though it was written once.' },
  resurrected: {
    name: 'Back again',
    explanation: 'Somebody took something away, and it came back.',
  },
  superseded: {
    name: 'Replaced',
    explanation: 'Gone, and rightly so: the person who replaced it had seen it.',
  },
  visible: { name: 'Visible', explanation: 'Still on the board.' },
};
