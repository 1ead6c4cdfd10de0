import * as automerge from '@automerge/automerge';
import * as loro from 'loro-crdt';
import { AutomergeEngine } from '#src/protocols/merge/automerge/automerge-engine.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { LoroEngine } from '#src/protocols/merge/loro/loro-engine.ts';

export const EVERY_ENGINE: { readonly [Name in EngineName]: EngineFactory } = {
  ...LIGHT_ENGINES,
  automerge: (world) => new AutomergeEngine(world, automerge),
  loro: (world) => new LoroEngine(world, loro),
};
