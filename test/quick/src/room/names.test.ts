import { expect, test } from 'vitest';
import { cleanName, freeName, problemWithName } from '#src/room/identity/names.ts';
import { MAX_NAME_LENGTH } from '#src/node/wire/signaling-limits.ts';

test.each(['Ada', 'Zoë', 'Анна', 'سارة', '李', '7', 'Ada 🦊', 'Ann Teacher', 'Thea'])('%s is a name', (name) => {
  expect(problemWithName(name, [])).toBe(null);
});

test.each([
  ['a Hangul filler', '\u3164'],
  ['fillers that become others', '\uffa0 \u115f'],
  ['an empty Braille cell', '\u2800'],
  ['an accent alone', '\u0301'],
  ['a tower of accents', `a${'\u0301'.repeat(20)}`],
  ['emoji alone', '🦊🦊'],
  ['punctuation', '...'],
])('%s is no name', (_what, name) => {
  expect(problemWithName(name, [])).toBe('bad-name');
});

test.each([
  'Teacher',
  'TEACHER ✅',
  'Теасһег',
  'Τεαϲηеr',
  'T3ach3r',
  'T e a c h e r',
  'Téacher',
  'Ｔｅａｃｈｅｒ',
  'The teacher',
  'Teacher 2',
  'Teach\u3164er',
])('no student can be called %s', (name) => {
  expect(problemWithName(name, [])).toBe('bad-name');
});

test.each(['ada l', 'ADA L', ' Ada  L', 'AdaL', 'Ａda L', 'Ada\ufe0f L'])(
  '%s is taken if somebody is called Ada L',
  (name) => {
    expect(problemWithName(name, ['Otter', 'Ada L'])).toBe('name-taken');
  },
);

test('accents are compared as they look, however they are written', () => {
  expect(problemWithName('Zoe\u0308', ['Zoë'])).toBe('name-taken');
  expect(problemWithName('Zoe', ['Zoë'])).toBe(null);
});

test('a taken name gets the next free number, and still fits', () => {
  expect(freeName('Ada', ['Otter'])).toBe('Ada');
  expect(freeName('Ada', ['ada'])).toBe('Ada 2');
  expect(freeName('Ada 2', ['Ada', 'Ada 2'])).toBe('Ada 3');
  expect([freeName('\u3164', []), freeName('Teacher', ['Student'])]).toEqual(['Student', 'Student 2']);
  const long = '𝒳'.repeat(MAX_NAME_LENGTH / 2);
  expect(freeName(long, [long])).toBe(`${'𝒳'.repeat(MAX_NAME_LENGTH / 2 - 1)} 2`);
});

test('a taken name that would be the teacher’s once it’s shortened for its number is replaced', () => {
  const name = 'teacher'.padEnd(MAX_NAME_LENGTH - 2, '\u3164') + 'xx';
  expect([freeName(name, []), freeName(name, [name, 'Student 2'])]).toEqual([name, 'Student 3']);
});

test('what joins emoji, or piles up on a letter, is no part of a name', () => {
  expect(cleanName(`a${'\u0301'.repeat(20)}`)).toBe(`a${'\u0301'.repeat(6)}`);
  expect(cleanName(' Ada 👩\u200d💻\u202e\ud83d ')).toBe('Ada 👩💻');
});
