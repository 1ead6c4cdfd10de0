import * as v from 'valibot';
import { expect, test } from 'vitest';
import { someOptionsSchema } from '#src/room/protocol-options-schema.ts';
import { MAX_HIDDEN, NOTHING_HIDDEN } from '#src/room/protocol-options.ts';
import { hasHiddenName, shownLetters } from '#src/room/hidden-text.ts';
import { isHidden, shownName, shownWords } from '#src/room/hidden.ts';
import { hideAuthor, hideWords, showAuthor, showWords } from '#src/room/hiding.ts';
import { testNodeId } from '../../../support/node-ids.ts';

const [rude, kind] = [testNodeId(1), testNodeId(2)];
const insult = hideWords(rude, 'You stink. ')(NOTHING_HIDDEN);

test('HIDE-1 words are hidden wherever their author has them, and a hidden author’s all are', () => {
  expect(shownWords(insult, rude, 'You stink. Really')).toBe('(hidden)');
  expect(shownWords(insult, rude, 'Rome')).toBe('Rome');
  expect(isHidden(insult, kind, 'You stink.')).toBe(false);
  expect(isHidden(hideAuthor(rude, 'Otter')(NOTHING_HIDDEN), rude, 'Rome')).toBe(true);
});

test.each([
  ['Rome. You stink. Oslo. You stink. ', 'Rome. ••• •••••• Oslo. ••• •••••• '],
  ['Rome. You sti', 'Rome. ••• •••'],
  ['ink. Oslo', '•••• Oslo'],
  [' stink ', ' ••••• '],
  ['.', '.'],
  ['You are right.', 'You are right.'],
])('‘%s’ is drawn as ‘%s’', (run, shown) => expect(shownLetters(insult, rude, run)).toBe(shown));

test('showing words again leaves the others hidden, and showing their author leaves nothing', () => {
  const two = hideWords(rude, 'snot')(insult);
  expect(showWords([{ by: rude, text: 'snot' }])(two)).toEqual(insult);
  expect(showAuthor(rude)(hideAuthor(rude, 'Poohead')(two))).toEqual(NOTHING_HIDDEN);
});

test('a hidden author keeps an animal’s name, and no name of their own', () => {
  const hidden = hideAuthor(rude, 'Otter')(NOTHING_HIDDEN);
  expect(shownName(hidden, rude, 'Otter')).toBe('Otter');
  expect(shownName(hidden, rude, 'Otter stinks')).toMatch(/^Student \d{3}$/);
  expect(shownName(hidden, kind, 'Ada')).toBe('Ada');
});

test('a long text is hidden in pieces that a room takes, but not without end', () => {
  const long = Array.from({ length: 300 }, (_, nth) => `😀${nth}`).join(' ');
  const hidden = hideWords(rude, long)(NOTHING_HIDDEN);
  expect(v.is(someOptionsSchema, { hidden })).toBe(true);
  expect(shownLetters(hidden, rude, long)).toBe(long.replace(/\S/g, '•'));
  const words = Array.from({ length: MAX_HIDDEN + 1 }, (_, nth) => ({ by: rude, text: `${nth}` }));
  expect(v.is(someOptionsSchema, { hidden: { ...hidden, words } })).toBe(false);
});

test.each([
  ['Poo Head', 'raft-poo_head', true],
  ['💩', '💩', true],
  ['the', 'matthew', false],
])('the hidden name ‘%s’ is in the file’s name ‘%s’: %s', (name, fileName, isIn) =>
  expect(hasHiddenName(hideAuthor(rude, name)(NOTHING_HIDDEN), fileName)).toBe(isIn),
);
