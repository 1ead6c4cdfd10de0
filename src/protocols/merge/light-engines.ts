import type { EngineName } from './engine.ts';
import { type EngineFactory, OUR_ENGINES_BY_NAME } from './engines.ts';
import { LastWriteWinsByParagraph } from './paragraphs.ts';
import { YjsEngine } from './yjs/yjs-engine.ts';

/** The merge engines whose libraries are WebAssembly, which has to be downloaded and started first. */
export type WebAssemblyEngine = 'automerge' | 'loro';

/** Factories for all merge engines that need no WebAssembly, for a page that compares engines. */
export const LIGHT_ENGINES: { readonly [Name in Exclude<EngineName, WebAssemblyEngine>]: EngineFactory } = {
  ...OUR_ENGINES_BY_NAME,
  'lww-paragraph': (context) => new LastWriteWinsByParagraph(context),
  yjs: (context) => new YjsEngine(context),
  'yjs-read-write': (context) => new YjsEngine(context, 'read and write'),
};
