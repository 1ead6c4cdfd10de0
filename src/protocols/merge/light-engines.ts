import type { EngineName } from './engine.ts';
import { type EngineFactory, OUR_ENGINES_BY_NAME } from './engines.ts';
import { LastWriteWinsByParagraph } from './paragraphs.ts';
import { YjsEngine } from './yjs/yjs-engine.ts';

/** The engines for merging concurrent edits whose WebAssembly has to be downloaded and started first. */
export type WebAssemblyEngine = 'automerge' | 'loro';

/** Factories for all merge engines that need no WebAssembly, for a page that compares engines. */
export const LIGHT_ENGINES: { readonly [Name in Exclude<EngineName, WebAssemblyEngine>]: EngineFactory } = {
  ...OUR_ENGINES_BY_NAME,
  'lww-paragraph': (context) => new LastWriteWinsByParagraph(context),
  yjs: (context) => new YjsEngine(context),
  // Yjs with a naive counter: one number that everybody reads, changes and writes back.
  'yjs-read-write': (context) => new YjsEngine(context, 'read and write'),
};
