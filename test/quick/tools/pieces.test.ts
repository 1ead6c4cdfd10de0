import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SUBJECT_PIECES } from '../../long/pieces.ts';
import { REPOSITORY, repositoryFiles } from '../../support/repository.ts';

/** A test that no piece has would never run. */

const textOf = (file: string) => readFileSync(join(REPOSITORY, file), 'utf8');

const TEST_FILES = repositoryFiles('test').filter((file) => file.endsWith('.test.ts'));

const USES_SAMPLE = /^import \{[^}]*\b(sample|tries|PLAYS_ALL|testRecovery)\b/m;

test('each file that CI leaves out or only samples is in one piece of the long tier', () => {
  const files = TEST_FILES.filter((file) => file.startsWith('test/long/') || USES_SAMPLE.test(textOf(file)));
  const piecesOf = (file: string) => SUBJECT_PIECES.filter(({ paths }) => paths.some((path) => file.startsWith(path)));
  expect(files.filter((file) => piecesOf(file).length !== 1)).toEqual([]);
});

test('each path of a piece leads to a test', () => {
  const paths = SUBJECT_PIECES.flatMap((piece) => piece.paths);
  expect(paths.filter((path) => !TEST_FILES.some((file) => file.startsWith(path)))).toEqual([]);
});

test('CONTRIBUTING.md gives each piece a folder, and names no other piece', () => {
  const lastCells = textOf('CONTRIBUTING.md').match(/[^|]+(?=\|$)/gm)!;
  const named = lastCells.flatMap((cell) => cell.match(/(?<=`)[a-z-]+(?=`)/g) ?? []);
  expect(new Set(named)).toEqual(new Set(SUBJECT_PIECES.map(({ name }) => name)));
});
