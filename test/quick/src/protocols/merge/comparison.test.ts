import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  compare,
  CONTEXT_LENGTH,
  type FieldResult,
  type ComparedPart,
} from '#src/protocols/merge/comparison/comparison.ts';
import { CrdtEngine } from '#src/protocols/merge/crdt/crdt-engine.ts';
import { ALL_ENGINES, type EngineName } from '#src/protocols/merge/engine.ts';
import { fieldId, fieldIdOf, type Edit } from '#src/protocols/merge/edit.ts';
import { replay } from '#src/protocols/merge/comparison/replay.ts';
import {
  checkedCase,
  INITIAL_AUTHOR,
  playCase,
  writerId,
  type MergeCase,
} from '#src/protocols/merge/comparison/merge-case.ts';
import { EVERY_ENGINE } from '../../../../support/merge/every-engine.ts';
import { anySession, play, shown } from '../../../../support/merge/merge-session.ts';
import { tries } from '../../../../support/tries.ts';
import { ledgerOf } from './judge-edits.ts';
import { erase, plus, set, type } from '../../../../support/merge/actions.ts';

const partsOf = ({ versions }: FieldResult) => versions.flat().filter((part): part is ComparedPart => 'text' in part);

describe.each(ALL_ENGINES)('%s, for random edits', (name) => {
  test('COMPARE-1, the result is the engine’s, and the marks are the ledger’s', async () => {
    await fc.assert(
      fc.property(anySession, (session) => {
        const mesh = play(EVERY_ENGINE[name], session);
        mesh.meet();
        const edits = mesh.at(0).known.map(({ edit }) => edit);
        const merged = replay(EVERY_ENGINE[name], edits).read();
        if (name !== 'lww-hybrid') expect(shown(merged.engine)).toEqual(shown(mesh.at(0).engine));

        const order = replay(() => new CrdtEngine(), edits).read().engine;
        const board = merged.engine.value();
        const { entries } = ledgerOf(name, merged.records, merged.engine.fields());
        for (const { kind, key, results } of compare([merged], order, { shouldFold: false }).fields) {
          const [result] = results as [FieldResult];
          const parts = partsOf(result);
          const texts = parts.filter(({ mark }) => mark !== 'lost').map(({ text }) => text);
          const value = board[kind].get(key);
          if (kind === 'text') expect(texts.join('')).toBe(value);
          else if (kind === 'list') expect(texts).toEqual(value);
          else if (kind === 'counter')
            expect([result.total, texts.reduce((sum, by) => sum + Number(by), 0)]).toEqual([value, value]);
          else expect(new Set(texts)).toEqual(new Set([value].flat().map(String)));

          const ofField = entries.filter(({ edit }) => fieldIdOf(edit.action) === fieldId({ kind, key }));
          const withFate = (wanted: string) =>
            new Set(ofField.filter(({ fate }) => fate === wanted).map(({ edit }) => edit.author.node));
          const withMark = (wanted: string) =>
            new Set(parts.filter(({ mark }) => mark === wanted).map(({ author }) => author));
          expect(withMark('lost')).toEqual(withFate('lost'));
          // An edit that is partly lost and partly doubled counts as lost.
          for (const author of withFate('doubled')) expect(withMark('doubled')).toContain(author);
          for (const author of withMark('doubled'))
            expect([...withFate('doubled'), ...withFate('lost')]).toContain(author);
          const isBack = withFate('resurrected').size > 0;
          if (isBack) expect(withMark('resurrected').size + withMark('doubled').size).toBeGreaterThan(0);
          const isFine = ofField.every(({ fate }) => fate === 'visible' || fate === 'superseded');
          if (!isFine) expect(result.verdict).not.toBe('kept');
        }
      }),
      { numRuns: tries(5, 200) },
    );
  });
});

function resultsOf(mergeCase: MergeCase, ...engines: EngineName[]): readonly FieldResult[] {
  return playCase(
    mergeCase,
    engines.map((name) => EVERY_ENGINE[name]),
    (_, compared) => compared().fields[0]!.results,
  );
}

/** 'a[b]c' has a lost b, and '…' is a fold. */
function written({ versions: [parts] }: FieldResult): string {
  return parts!.map((part) => ('count' in part ? '…' : part.mark === 'lost' ? `[${part.text}]` : part.text)).join('');
}

test('lost words stand where they were typed, in their author’s name', () => {
  const apart = { Dove: [type(0, '1'), type(3, '2'), type(5, '3')], Swift: [type(1, '-')] };
  const [lww] = resultsOf({ before: [type(0, 'abc')], apart }, 'lww');
  expect(written(lww!)).toBe('[1]a-b[2]c[3]');
  expect(lww).toMatchObject({ verdict: 'lost', authors: [writerId(0)], isLostToClock: false });
});

test('a register chooses between two values, and only a slow clock makes it lose one', () => {
  const both = { before: [set('old')], apart: { Dove: [set('a')], Swift: [set('b')] } };
  expect(resultsOf(both, 'lww', 'yjs', 'crdt').map(({ verdict }) => verdict)).toEqual([
    'chosen',
    'chosen',
    'all values',
  ]);
  expect(resultsOf({ ...both, slow: 'Swift' }, 'lww')).toMatchObject([{ verdict: 'lost', isLostToClock: true }]);
  const same = { before: [], apart: { Dove: [set('a')], Swift: [set('a')] } };
  for (const result of resultsOf(same, ...ALL_ENGINES))
    expect([result.verdict, written(result)]).toEqual(['kept', 'a']);
});

test('a long text is folded down to the same places in every engine', () => {
  const words = 'word '.repeat(200);
  const mergeCase = {
    before: [type(0, words), type(0, words)],
    apart: { Dove: [type(1_000, 'MINE ')], Swift: [erase(0, 5)] },
  };
  const context = 'word '.repeat(CONTEXT_LENGTH.text / 5);
  expect(resultsOf(mergeCase, 'lww', 'crdt').map(written)).toEqual([
    `…${context}[MINE ]${context}…`,
    `…${context}MINE ${context}…`,
  ]);
  const whole = playCase(
    mergeCase,
    [EVERY_ENGINE.crdt],
    (_, compared) => compared({ shouldFold: false }).fields[0]!.results[0]!,
  );
  expect(written(whole)).toHaveLength(2_000);
});

test('after a split, its edits are never folded, and a counter begins with what all sides had', () => {
  const before = [type(0, 'word '.repeat(200)), plus(2), plus(3)];
  const precedesSplit = ({ author }: Edit) => author.node === INITIAL_AUTHOR;
  const { fields } = playCase(
    { before, apart: { Dove: [type(500, 'MINE '), plus(1)] } },
    [EVERY_ENGINE.crdt],
    (_, compared) => compared({ precedesSplit }),
  );
  const [text, counter] = fields.map(({ results }) => results[0]!);
  expect(written(text!)).toMatch(/^…(word )+MINE (word )+…$/);
  expect(partsOf(counter!)).toMatchObject([
    { text: '5', isBeforeSplit: true },
    { text: '1', isBeforeSplit: false },
  ]);
});

test.each<[string, unknown]>([
  ['no writers', { apart: {} }],
  ['an unknown action', { apart: { Dove: [{ do: 'fly' }] } }],
  ['too many edits', { apart: { Dove: Array(501).fill(plus(1)) } }],
  ['a slow clock that is nobody’s', { apart: { Dove: [] }, slow: 'toString' }],
  ['only a name', 'Dove'],
])('a scene with %s is refused with a reason', (_, mergeCase) => {
  expect(() => checkedCase(mergeCase)).toThrowErrorMatchingSnapshot();
});
