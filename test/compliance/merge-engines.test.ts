import * as automerge from '@automerge/automerge';
import { describe, expect, test } from 'vitest';
import { AutomergeEngine } from '#src/merge/automerge/automerge-engine.ts';
import { ENGINES } from '#src/merge/engine.ts';
import { OUR_ENGINES } from '#src/merge/engines.ts';
import { YjsEngine } from '#src/merge/yjs/yjs-engine.ts';
import { newcomer, type MakeEngine } from '../support/merge-class.ts';
import { mergeEngineCompliance } from './merge-engine.ts';

const ALL: readonly MakeEngine[] = [
  ...OUR_ENGINES,
  (world) => new YjsEngine(world),
  (world) => new AutomergeEngine(world, automerge),
];

const named = ALL.map((make) => ({ name: newcomer(make).engine.name, make }));

test('every engine that can be chosen is in the suite, under a name of its own', () => {
  expect(named.map(({ name }) => name).sort()).toEqual([...ENGINES].sort());
});

describe.each(named)('$name:', ({ make }) => {
  test.each(mergeEngineCompliance)('$title', ({ run }) => run(make));
});
