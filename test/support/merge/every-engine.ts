import * as automerge from '@automerge/automerge';
import * as loro from 'loro-crdt';
import { AutomergeEngine } from '#src/merge/automerge/automerge-engine.ts';
import type { EngineName } from '#src/merge/engine.ts';
import type { EngineFactory } from '#src/merge/engines.ts';
import { LIGHT_ENGINES } from '#src/merge/light-engines.ts';
import { LoroEngine } from '#src/merge/loro/loro-engine.ts';

export const EVERY_ENGINE: { readonly [Name in EngineName]: EngineFactory } = {
  ...LIGHT_ENGINES,
  automerge: (world) => new AutomergeEngine(world, automerge),
  loro: (world) => new LoroEngine(world, loro),
};
