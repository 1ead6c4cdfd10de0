import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { REPOSITORY, repositoryFiles } from '../../support/repository.ts';
import * as controls from '../../support/tabs/controls.ts';

/** A test that expects no such part would still pass if its id had gone from the pages. So both sides must agree. */

const textOf = (pattern: RegExp): string =>
  repositoryFiles()
    .filter((file) => pattern.test(file) && !file.endsWith('page-hooks.test.ts'))
    .map((file) => readFileSync(join(REPOSITORY, file), 'utf8'))
    .join('\n');

const [PAGES, TESTS] = [textOf(/^client\/.*\.svelte$/), textOf(/^test\/.*\.ts$/)];

/** Of an id that ends in a state, this only finds the beginning, up to its hyphen. */
const idsIn = (text: string, pattern: RegExp) => [...new Set([...text.matchAll(pattern)].map(([, id]) => id!))];

const ATTRIBUTE = /data-testid="([a-z-]+)/g;

/** The first text among the arguments, outside the brackets of the first one. */
const ARGUMENT = /(?<![.\w])(?:part|sees)\(\s*(?:[^,()]|\((?:[^()]|\([^()]*\))*\))+,\s*['`]([a-z][a-z\d-]*)/g;

const onPages = idsIn(PAGES, ATTRIBUTE);
const inTests = [...idsIn(TESTS, ARGUMENT), ...idsIn(TESTS, ATTRIBUTE)];

const fits = (wanted: string, id: string) => (id.endsWith('-') ? wanted.startsWith(id) : wanted === id);

test('every part that a test looks for is on a page', () => {
  expect(inTests.filter((wanted) => !onPages.some((id) => fits(wanted, id)))).toEqual([]);
});

test('every test id on a page is looked for', () => {
  expect(onPages.filter((id) => !inTests.some((wanted) => fits(wanted, id)))).toEqual([]);
});

test('every control’s name is used', () => {
  const names = Object.entries(controls).flatMap(([group, all]) => Object.keys(all).map((key) => `${group}.${key}`));
  expect(names.filter((name) => !new RegExp(`\\b${name}\\b`).test(TESTS))).toEqual([]);
});
