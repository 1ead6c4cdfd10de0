import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Manifest } from 'vite';
import { expect, test } from 'vitest';
import { buildIfStale, PAGES } from '#cli/setup/build.js';
import { LABS } from '#src/course/contents.ts';
import { HANDBOOK } from '#src/course/handbook/entries.ts';
import { REPOSITORY } from '../../support/repository.ts';

buildIfStale(REPOSITORY, PAGES);

test('BOOK-4 no file that a student’s page or the remote can import has a text of the handbook', async () => {
  const read = (file: string) => readFile(join(REPOSITORY, 'client/dist', file), 'utf8');
  const manifest = JSON.parse(await read('.vite/manifest.json')) as Manifest;
  async function entriesReachedFrom(document: string): Promise<number> {
    const keys = new Set([document]);
    for (const key of keys) {
      const { imports = [], dynamicImports = [] } = manifest[key]!;
      // A shared file has the teacher's own `import()`s, too. The lint rules keep other pages from calling that code.
      const callable = dynamicImports.filter((source) => !source.startsWith('session/teacher/'));
      for (const next of [...imports, ...callable]) keys.add(next);
    }
    const code = (await Promise.all([...keys].map((key) => read(manifest[key]!.file)))).join();
    return [...HANDBOOK.values()].filter(({ precisely }) => code.includes(precisely.leftOut)).length;
  }
  const counts = await Promise.all(['student.html', 'remote.html', 'teacher.html'].map(entriesReachedFrom));
  expect(counts).toEqual([0, 0, LABS.length]);
});
