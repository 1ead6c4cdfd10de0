import { expect, test } from 'vitest';
import { AutomergeEngine, type AutomergeLibrary } from '#src/protocols/merge/automerge/automerge-engine.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import { GuardedEngine } from '#src/protocols/merge/guarded-engine.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { LoroEngine, type LoroLibrary } from '#src/protocols/merge/loro/loro-engine.ts';
import { playCase } from '#src/protocols/merge/comparison/merge-case.ts';
import { newcomer } from '../../../../support/merge/merge-class.ts';
import { FATAL_KEY, throwingEngine, WAYS_TO_THROW } from '../../../../support/merge/throwing-engine.ts';
import { plus, type } from '../../../../support/merge/actions.ts';

test.each(WAYS_TO_THROW)('an engine that throws while %s costs only its own results', (moment) => {
  const mergeCase = {
    before: [type(0, 'a')],
    apart: { Dove: [{ ...plus(1), key: FATAL_KEY }], Swift: [type(1, 'b')] },
  };
  const { lww, crdt } = LIGHT_ENGINES;
  const [withIt, withoutIt] = [
    [lww, throwingEngine(moment), crdt],
    [lww, crdt],
  ].map((engines) => playCase(mergeCase, engines, (_, compared) => compared({ withCosts: true })));
  expect(withIt).toEqual({ ...withoutIt, failures: [{ engine: 'yjs', reason: 'out of order' }] });
});

test('so does a library that can’t even make a document', () => {
  const engines: EngineFactory[] = [
    (world) => new AutomergeEngine(world, {} as AutomergeLibrary),
    (world) => new LoroEngine(world, {} as LoroLibrary),
    LIGHT_ENGINES.crdt,
  ];
  const comparison = playCase({ before: [type(0, 'a')], apart: {} }, engines, (_, compared) => compared());
  expect(comparison).toMatchObject({ engines: ['crdt'], failures: [{ engine: 'automerge' }, { engine: 'loro' }] });
});

test('GUARD-1 an error of the caller within a transaction stops no engine, and isn’t swallowed', () => {
  const engine = new GuardedEngine(newcomer(LIGHT_ENGINES.yjs).engine);
  const mistake = () => {
    throw new Error('the caller’s');
  };
  expect(() => engine.inTransaction(mistake)).toThrow('the caller’s');
  expect(engine.failure).toBeNull();
});
