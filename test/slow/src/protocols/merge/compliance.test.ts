import { describe, expect, test } from 'vitest';
import { ALL_ENGINES } from '#src/protocols/merge/engine.ts';
import { EVERY_ENGINE } from '../../../../support/merge/every-engine.ts';
import { newcomer } from '../../../../support/merge/merge-class.ts';
import { mergeEngineCompliance } from '../../../../compliance/merge-engine.ts';

const named = Object.values(EVERY_ENGINE).map((make) => ({ name: newcomer(make).engine.name, make }));

test('every engine that can be chosen is in the suite, under a name of its own', () => {
  expect(named.map(({ name }) => name).sort()).toEqual([...ALL_ENGINES].sort());
});

describe.each(named)('$name:', ({ make }) => {
  test.each(mergeEngineCompliance)('$title', ({ run }) => run(make));
});
