import type { EngineName } from './engine.ts';

/** What pages and labs call the ways of merging. */

interface EngineWords {
  readonly name: string;
  /** The name at the start of a sentence. */
  readonly subject: string;
  /** Its rule for two concurrent writes of the same value. */
  readonly rule: string;
  /** Why a write is gone, in a few words. */
  readonly why: string;
}

/** Tells a student or teacher that an engine has thrown. */
export function failureSentence(engine: EngineName, reason: string): string {
  return `${ENGINE_WORDS[engine].subject} stopped with an error, so that row is missing. The other ways of merging go on. The error was: ${reason}`;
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
    rule: 'Counters add up, and texts and lists keep everything. Of two values, it chooses one.',
    why: 'the higher client id won',
  },
  automerge: {
    name: 'Automerge',
    subject: 'Automerge',
    rule: 'Texts and lists keep everything, both values stay.',
    why: 'gone',
  },
  'lww-paragraph': {
    name: 'LWW by paragraph',
    subject: 'LWW by paragraph',
    rule: 'The later write of each paragraph stays.',
    why: 'the later clock won',
  },
  'yjs-read-write': {
    name: 'Yjs, read and write',
    subject: 'Yjs with one shared number',
    rule: 'A common mistake: everybody reads a counter, adds to it, and writes it back.',
    why: 'the higher client id won',
  },
  loro: {
    name: 'Loro',
    subject: 'Loro',
    rule: 'Counters add up, texts keep everything, and lists can move an item. Of two values, it chooses one.',
    why: 'the later Lamport time won',
  },
};
