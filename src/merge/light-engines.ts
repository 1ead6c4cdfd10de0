import { CrdtEngine } from './crdt/crdt-engine.ts';
import type { EngineName } from './engine.ts';
import type { EngineFactory } from './engines.ts';
import { LastWriteWins } from './lww.ts';
import { LastWriteWinsByParagraph } from './paragraphs.ts';
import { Siblings } from './siblings.ts';
import { YjsEngine } from './yjs/yjs-engine.ts';

/** The engines that have to be downloaded and started first. */
export type WebAssemblyEngine = 'automerge' | 'loro';

/** All other engines, for a page that compares them. */
export const LIGHT_ENGINES: { readonly [Name in Exclude<EngineName, WebAssemblyEngine>]: EngineFactory } = {
  lww: (world) => new LastWriteWins('lww', world),
  'lww-hybrid': (world) => new LastWriteWins('lww-hybrid', world),
  'lww-paragraph': (world) => new LastWriteWinsByParagraph(world),
  siblings: () => new Siblings(),
  crdt: () => new CrdtEngine(),
  yjs: (world) => new YjsEngine(world),
  'yjs-read-write': (world) => new YjsEngine(world, 'read and write'),
};
