import type { EngineName } from './engine.ts';
import { type EngineFactory, OUR_ENGINES_BY_NAME } from './engines.ts';
import { LastWriteWinsByParagraph } from './paragraphs.ts';
import { YjsEngine } from './yjs/yjs-engine.ts';

/** The engines that have to be downloaded and started first. */
export type WebAssemblyEngine = 'automerge' | 'loro';

/** All other engines, for a page that compares them. */
export const LIGHT_ENGINES: { readonly [Name in Exclude<EngineName, WebAssemblyEngine>]: EngineFactory } = {
  ...OUR_ENGINES_BY_NAME,
  'lww-paragraph': (world) => new LastWriteWinsByParagraph(world),
  yjs: (world) => new YjsEngine(world),
  'yjs-read-write': (world) => new YjsEngine(world, 'read and write'),
};
