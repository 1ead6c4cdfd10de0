import type { EngineName } from './engine.ts';

/** The names and descriptions that pages show for each merge engine: a way of merging concurrent edits. */

interface EngineWords {
  readonly name: string;
  /** The name at the start of a sentence. */
  readonly subject: string;
  /** Its rule for two concurrent writes of the same value. */
  readonly rule: string;
  /** Why this engine has lost a write, in a few words. It's just 'gone' for engines that shouldn't lose any. */
  readonly lossReason: string;
}

/** Tells a student or teacher that an engine has thrown. Each engine is a row in the table that compares them. */
export function failureSentence(engine: EngineName, reason: string): string {
  return `${ENGINE_WORDS[engine].subject} stopped with an error, so its result is missing. The other ways of merging go on. The error was: ${reason}`;
}

export const ENGINE_WORDS: { readonly [Name in EngineName]: EngineWords } = {
  lww: {
    name: 'Last write wins',
    subject: '‘The last write wins’',
    rule: 'The write with the later time of day stays.',
    lossReason: 'the later clock won',
  },
  'lww-hybrid': {
    name: 'LWW, hybrid clock',
    subject: 'LWW with hybrid clocks',
    rule: 'The same, by a clock that never falls behind what it has heard.',
    lossReason: 'the later stamp won',
  },
  siblings: {
    name: 'Siblings',
    subject: 'Siblings',
    rule: 'Both stay, side by side, until somebody chooses.',
    lossReason: 'gone',
  },
  crdt: {
    name: 'Our CRDTs',
    subject: 'Our own CRDTs',
    rule: 'Counters add up, sets and texts keep everything, both values stay.',
    lossReason: 'gone',
  },
  yjs: {
    name: 'Yjs',
    subject: 'Yjs',
    rule: 'Counters add up, and texts and lists keep everything. Of two values, it chooses one.',
    lossReason: 'the higher client id won',
  },
  automerge: {
    name: 'Automerge',
    subject: 'Automerge',
    rule: 'Texts and lists keep everything, both values stay.',
    lossReason: 'gone',
  },
  'lww-paragraph': {
    name: 'LWW by paragraph',
    subject: 'LWW by paragraph',
    rule: 'The later write of each paragraph stays.',
    lossReason: 'the later clock won',
  },
  'yjs-read-write': {
    name: 'Yjs, read and write',
    subject: 'Yjs with one shared number',
    rule: 'A common mistake: everybody reads a counter, adds to it, and writes it back.',
    lossReason: 'the higher client id won',
  },
  loro: {
    name: 'Loro',
    subject: 'Loro',
    rule: 'Counters add up, texts keep everything, and lists can move an item. Of two values, it chooses one.',
    lossReason: 'the later Lamport time won',
  },
};
