import { describe, expect, test } from 'vitest';
import type { MergeVerdict } from '#src/protocols/merge/comparison/comparison.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import { EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
import { fieldKindOf, type BoardAction } from '#src/protocols/merge/edit.ts';
import { playCase, type MergeCase } from '#src/protocols/merge/comparison/merge-case.ts';
import { BARE } from '../../../../support/merge/bare-libraries.ts';
import { EVERY_ENGINE } from '../../../../support/merge/every-engine.ts';

/** What the example's own engine shows, which is why the example is there. */
const ANOMALIES: Record<string, readonly [unknown, MergeVerdict]> = {
  'far-apart': ['On Monday, bring cake.', 'lost'],
  'two-paragraphs': ['Exam on Monday at nine\nRoom 10, upstairs', 'kept'],
  'same-typo': ['Helllo world', 'repeated'],
  'typed-backwards': ['Our mascot is a dcoagt', 'interleaved'],
  'erased-around-you': ['Come at six. warm ', 'kept'],
  'both-move': [['Waterloo', 'Jolene', 'Waterloo', 'Imagine'], 'doubled'],
  'moved-and-removed': [['Waterloo', 'Jolene', 'Imagine'], 'resurrected'],
  'shopping-cart': [['bread', 'eggs', 'milk'], 'resurrected'],
  'three-goals': [5, 'lost'],
  'two-captains': [['Ada', 'Grace'], 'all values'],
  'slow-clock': ['Room 12', 'lost'],
};

function played(mergeCase: MergeCase, engine: EngineName): readonly [unknown, MergeVerdict] {
  const [edit] = mergeCase.before as [BoardAction];
  return playCase(mergeCase, [EVERY_ENGINE[engine]], ([merged], compared) => [
    merged!.engine.value()[fieldKindOf(edit)].get(edit.key),
    compared().fields[0]!.results[0]!.verdict,
  ]);
}

describe.each(EXAMPLES)('$name', ({ name, mergeCase, featuredEngine }) => {
  test('shows its anomaly', () => {
    expect(played(mergeCase, featuredEngine)).toEqual(ANOMALIES[name]);
  });

  test.each(['yjs', 'automerge', 'loro'] as const)('gives what bare %s gives', (library) => {
    expect(played(mergeCase, library)[0]).toEqual(BARE[library](mergeCase, fieldKindOf(mergeCase.before[0]!)));
  });
});

test.each([
  ['two-captains', 'chosen'],
  ['three-goals', 'kept'],
  ['typed-backwards', 'kept'],
  ['both-move', 'chosen'],
])('Loro’s verdict for %s is %s', (name, verdict) => {
  expect(played(EXAMPLES.find((example) => example.name === name)!.mergeCase, 'loro')[1]).toBe(verdict);
});

test.each([
  ['automerge', 'interleaved'],
  ['crdt', 'kept'],
] as const)('if three add two items each to the top of a list, the verdict for %s is %s', (engine, verdict) => {
  const onTop = (...items: string[]) =>
    items.map((item) => ({ do: 'insert', key: 'list', position: 0, item }) as const);
  const apart = { Dove: onTop('apples', 'red'), Swift: onTop('tea', 'hot'), Vole: onTop('salt', 'sea') };
  expect(played({ before: onTop('milk'), apart }, engine)[1]).toBe(verdict);
});
