import { expect, test } from 'vitest';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { LABS } from '#src/course/contents.ts';
import { HANDBOOK } from '#src/course/handbook/entries.ts';
import { loadAllPages } from '#src/course/handbook/page.ts';
import { matchingTerms } from '#src/course/handbook/search.ts';
import { newLabsIn, TERM } from '#src/course/handbook/term.ts';
import { checkedPlan } from '#src/lesson/plan/check.ts';
import { minutesOf } from '#src/lesson/plan/plan.ts';

const PAGES = [...(await loadAllPages()).values()];
const NAMES = LABS.map(({ name }) => name);

/** The paths of all texts and lists in it that are missing or empty. */
function gapsIn(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return value ? [] : [path];
  const entries = Object.entries(value);
  return entries.length === 0 ? [path] : entries.flatMap(([key, inner]) => gapsIn(inner, `${path}.${key}`));
}

test('the handbook has the course’s labs, and no others', () => {
  expect([...HANDBOOK.keys()].sort()).toEqual(NAMES.toSorted());
});

test.for(PAGES)('the page of $name has all its parts', (page) => {
  const { variants: _mayBeNone, picture: _mayLackArrows, entry, concept, ...parts } = page;
  const { before, ...written } = entry!;
  const { definition, usedIn, linkTitle, href } = concept;
  expect(gapsIn({ ...parts, ...written, knowledge: before.knowledge, definition, usedIn, linkTitle, href })).toEqual(
    [],
  );
  const wrongAnswers = page.answers.filter((answer) => !page.right.includes(answer));
  expect(Object.keys(written.temptations).sort()).toEqual(wrongAnswers.sort());
});

test('the term has every lab, and none before one that it builds on', () => {
  const order = TERM.flatMap((_week, index) => newLabsIn(index));
  expect(order.toSorted()).toEqual(NAMES.toSorted());
  const tooEarly = PAGES.flatMap(({ name, entry }) =>
    entry!.before.labs
      .filter((lab) => !order.slice(0, order.indexOf(name)).includes(lab))
      .map((lab) => `${name} needs ${lab}`),
  );
  expect(tooEarly).toEqual([]);
});

test('the term has twelve valid plans of an hour at most', async () => {
  expect(TERM).toHaveLength(12);
  for (const { plan } of TERM)
    expect(minutesOf(await checkedPlan(plan, CATALOGUE), CATALOGUE), plan.title).toBeLessThanOrEqual(60);
});

const search = (query: string) => PAGES.filter((page) => matchingTerms(page, query).length > 0).map(({ name }) => name);

test('each lab is found by its term', () => {
  expect(PAGES.filter(({ name, concept }) => !search(concept.name).includes(name))).toEqual([]);
});

test.for([
  ['Linearisability', 'answer-or-refuse'],
  ['two phase commits', 'all-or-nothing'],
  ['idempot', 'did-it-arrive'],
])('‘%s’ finds %s, but not a lab on another subject', ([query, lab]) => {
  expect(search(query!)).toContain(lab);
  expect(search(query!)).not.toContain('the-cloakroom');
});

test('a lab is only found if it has all the words', () => {
  expect(search('commit')).toContain('all-or-nothing');
  expect(search('commit hashing')).toEqual([]);
});
