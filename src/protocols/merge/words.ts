import type { EngineName } from './engine.ts';

/** The names that pages show for each merge engine: a way of merging concurrent edits. */

interface EngineWords {
  readonly name: string;
  /** The name at the start of a sentence. */
  readonly subject: string;
}

/** Tells a student or teacher that an engine has thrown. Each engine is a row in the table that compares them. */
export function failureSentence(engine: EngineName, reason: string): string {
  return `${ENGINE_WORDS[engine].subject} stopped with an error, so its result is missing. The other ways of merging go on. The error was: ${reason}`;
}

export const ENGINE_WORDS: { readonly [Name in EngineName]: EngineWords } = {
  lww: { name: 'Last write wins', subject: '‘The last write wins’' },
  'lww-hybrid': { name: 'LWW, hybrid clock', subject: 'LWW with hybrid clocks' },
  siblings: { name: 'Siblings', subject: 'Siblings' },
  crdt: { name: 'Our CRDTs', subject: 'Our own CRDTs' },
  yjs: { name: 'Yjs', subject: 'Yjs' },
  automerge: { name: 'Automerge', subject: 'Automerge' },
  'lww-paragraph': { name: 'LWW by paragraph', subject: 'LWW by paragraph' },
  'yjs-read-write': { name: 'Yjs, read and write', subject: 'Yjs with one shared number' },
  loro: { name: 'Loro', subject: 'Loro' },
};
