import { readdirSync, readFileSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { COMMAND, hashInputs, isFresh, PAGES, publishBuild } from '#cli/setup/build.js';
import { REPOSITORY } from '../../support/repository.ts';
import { addFiles, tempFolder } from '../../support/temp-folder.ts';

const SOURCE = {
  'client/main.ts': 'main',
  'client/views/Roster.svelte': 'roster',
  'src/node/vocabulary.ts': 'words',
  'cli/grader/try.ts': 'try',
  'signaling/in-page/page-server.ts': 'server',
  'signaling/rooms/room.ts': 'room',
  'docs/console.md': 'help',
  'vite.config.ts': 'settings',
  LICENSE: 'licence',
  'package.json': '{}',
  'package-lock.json': '{}',
};

test('the hash is of contents and names, not of times', () => {
  const root = tempFolder(SOURCE);
  const before = hashInputs(root, PAGES);
  utimesSync(join(root, 'client/main.ts'), 0, 0);
  expect(hashInputs(root, PAGES)).toBe(before);
  expect(hashInputs(tempFolder(SOURCE), PAGES)).toBe(before);
});

test.each([
  ['a changed file', { 'client/views/Roster.svelte': 'Roster' }],
  ['a new file', { 'src/node/wire/frame.ts': '' }],
  ['a change of what students download', { 'cli/grader/try.ts': 'Try' }],
  ['a change of the rooms that a learner’s page runs', { 'signaling/rooms/room.ts': 'Room' }],
  ['a change of the console’s help', { 'docs/console.md': 'Help' }],
  ['other settings', { 'vite.config.ts': 'Settings' }],
  ['another version of a package', { 'package-lock.json': '{ }' }],
])('%s makes another hash', (_, change) => {
  const root = tempFolder(SOURCE);
  const before = hashInputs(root, PAGES);
  addFiles(root, change);
  expect(hashInputs(root, PAGES)).not.toBe(before);
});

test('every ingredient of a build is let into the Docker image', () => {
  const allowed = readFileSync(join(REPOSITORY, '.dockerignore'), 'utf8').match(/(?<=^!).+/gm) ?? [];
  const isAllowed = (path: string) => allowed.some((each) => `${path}/`.startsWith(`${each}/`));
  expect([...PAGES.inputs, ...COMMAND.inputs].filter((path) => !isAllowed(path))).toEqual([]);
});

test('what a build has written does not make it stale', () => {
  const root = tempFolder(SOURCE);
  const before = hashInputs(root, PAGES);
  addFiles(root, { 'client/dist/index.html': 'x', 'client/dist.77/index.html': 'half' });
  expect(hashInputs(root, PAGES)).toBe(before);
});

test('a build is fresh for what it was made of, and for nothing else', () => {
  const root = tempFolder({ 'client/dist.1/index.html': 'first', 'client/dist.1/.ingredients': 'a' });
  expect(isFresh(join(root, 'client/dist'), 'a')).toBe(false);
  publishBuild(join(root, 'client/dist'), join(root, 'client/dist.1'), 'a');
  expect(isFresh(join(root, 'client/dist'), 'a')).toBe(true);
  expect(isFresh(join(root, 'client/dist'), 'b')).toBe(false);
});

test('a newer build takes the place of the older one whole', () => {
  const root = tempFolder({
    'client/dist.1/old.js': '',
    'client/dist.1/.ingredients': 'a',
    'client/dist.2/new.js': '',
    'client/dist.2/.ingredients': 'b',
  });
  publishBuild(join(root, 'client/dist'), join(root, 'client/dist.1'), 'a');
  publishBuild(join(root, 'client/dist'), join(root, 'client/dist.2'), 'b');
  expect(readdirSync(join(root, 'client'))).toEqual(['dist']);
  expect(readdirSync(join(root, 'client/dist')).sort()).toEqual(['.ingredients', 'new.js']);
});

test('of two commands that built the same at once, the second steps aside', () => {
  const root = tempFolder({
    'client/dist.1/index.html': 'first',
    'client/dist.1/.ingredients': 'a',
    'client/dist.2/index.html': 'second',
    'client/dist.2/.ingredients': 'a',
  });
  publishBuild(join(root, 'client/dist'), join(root, 'client/dist.1'), 'a');
  publishBuild(join(root, 'client/dist'), join(root, 'client/dist.2'), 'a');
  expect(readdirSync(join(root, 'client'))).toEqual(['dist']);
  expect(readFileSync(join(root, 'client/dist/index.html'), 'utf8')).toBe('first');
});
