import { AlignedReplay } from '#src/protocols/merge/comparison/aligned-replay.ts';
import { Replay } from '#src/protocols/merge/comparison/replay.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import type { PageEngines } from '../../../../views/board/comparison/engines.svelte.ts';

/** Students edit Yjs's text. Every other engine gets each edit beside the letters that its author meant there. */
export const alignedWithYjs =
  (engines: PageEngines) =>
  (factory: EngineFactory, name: EngineName): Replay =>
    name === 'yjs' ? new Replay(factory) : new AlignedReplay(factory, engines.get('yjs'));
