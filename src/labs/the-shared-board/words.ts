import type { EngineName } from '../../merge/engine.ts';
import type { Fate } from '../../merge/ledger.ts';

/** Names for the ways of merging, and sentences about what they have lost. */

interface EngineWords {
  readonly name: string;
  /** The name at the start of a sentence. */
  readonly subject: string;
  /** Its rule for two concurrent writes of the same value. */
  readonly rule: string;
  /** Why a write is gone, in a few words. */
  readonly why: string;
}

export const ENGINE_WORDS: { readonly [Name in EngineName]: EngineWords } = {
  lww: {
    name: 'Last write wins',
    subject: '‘The last write wins’',
    rule: 'The write with the later time of day stays.',
    why: 'the later clock won',
  },
  'lww-hybrid': {
    name: 'LWW, hybrid clock',
    subject: 'LWW with hybrid clocks',
    rule: 'The same, by a clock that never falls behind what it has heard.',
    why: 'the later stamp won',
  },
  siblings: {
    name: 'Siblings',
    subject: 'Siblings',
    rule: 'Both stay, side by side, until somebody chooses.',
    why: 'gone',
  },
  crdt: {
    name: 'Our CRDTs',
    subject: 'Our own CRDTs',
    rule: 'Counters add up, sets and texts keep everything, both values stay.',
    why: 'gone',
  },
  yjs: {
    name: 'Yjs',
    subject: 'Yjs',
    rule: 'Texts and lists keep everything; of two values or counts the higher client id’s stays.',
    why: 'the higher client id won',
  },
  automerge: {
    name: 'Automerge',
    subject: 'Automerge',
    rule: 'Texts and lists keep everything, both values stay.',
    why: 'gone',
  },
};

/**
 * For example: ‘The last write wins’ lost 31 of 212 writes. Yjs lost 6. The rest lost none.
 * @param lost how many writes each way of merging has lost
 */
export function lossWords(lost: readonly (readonly [EngineName, number])[], writes: number): string {
  if (writes === 0) return 'Nothing on the board yet.';
  const all = `${writes} ${writes === 1 ? 'write' : 'writes'}`;
  const losers = lost.filter(([, count]) => count > 0);
  if (losers.length === 0) return `${all}, and no engine has lost any.`;
  const reported = losers.map(([name, count], nth) => {
    return `${ENGINE_WORDS[name].subject} lost ${count}${nth === 0 ? ` of ${all}` : ''}.`;
  });
  if (losers.length < lost.length) reported.push('The rest lost none.');
  return reported.join(' ');
}

export const FATE_WORDS: {
  readonly [F in Fate]: { readonly name: string; readonly means: string };
} = {
  lost: {
    name: 'Lost',
    means: 'Gone from the board, though nobody took it away knowingly.',
  },
  doubled: { name: 'Doubled', means: 'On the board twice, though it was written once.' },
  resurrected: {
    name: 'Back again',
    means: 'Somebody took something away, and it came back.',
  },
  superseded: {
    name: 'Replaced',
    means: 'Gone, and rightly so: the person who replaced it had seen it.',
  },
  visible: { name: 'Visible', means: 'Still on the board.' },
};
