import { scenario, scenarioWithAutomerge } from './checks.ts';
import { textMutant, type Mutant } from './mutant.ts';

const onYjs = scenario('board-yjs', { sample: 8 });
const onAutomerge = scenarioWithAutomerge({ sample: 4 });

/** Bugs in how we use other people's libraries. */
export const LIBRARY_MUTANTS: readonly Mutant[] = [
  /** A node that has lost its disk keeps its client number, and counts from 0 again. */
  textMutant(
    {
      name: 'yjs-client-outlives-its-disk',
      module: 'protocols/merge/yjs/yjs-engine.ts',
      caughtBy: onYjs,
      withFaultsOff: 'missed',
    },
    'replicaKeyOf(replica)',
    'replicaKeyOf({ ...replica, incarnation: 1 })',
  ),

  /** Of concurrent values, only the one that's shown counts as being on the board. */
  textMutant(
    {
      name: 'automerge-forgets-its-conflicts',
      module: 'protocols/merge/automerge/automerge-engine.ts',
      caughtBy: onAutomerge,
      withFaultsOff: 'caught',
    },
    '.getAll(object, key);',
    '.getAll(object, key).slice(object === ROOT ? -1 : 0);',
  ),
];
