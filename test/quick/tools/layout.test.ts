import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { REPOSITORY, repositoryFiles } from '../../support/repository.ts';

/** The rules of the layout that no linter sees. */

const FILES = repositoryFiles();

test('every test file belongs to a tier', () => {
  const tests = FILES.filter((file) => /\.(test|spec)\.[cm]?[jt]s$/.test(file));
  expect(tests.filter((file) => !/^test\/(quick|slow|long)\/.+\.test\.ts$/.test(file))).toEqual([]);
});

test('src/course/labs/ has only labs', () => {
  const strays = FILES.filter(
    (file) => file.startsWith('src/course/labs/') && file !== 'src/course/labs/README.md',
  ).filter((file) => !FILES.includes(`src/course/labs/${file.split('/')[3]}/lab.ts`));
  expect(strays).toEqual([]);
});

// The table in `tools/directions.js` knows these folders. A file beside them could import anything.
test.each([
  ['src/', ['course', 'lesson', 'node', 'protocols', 'room', 'simulator', 'workshop']],
  ['src/lesson/', ['lab-kit', 'lead', 'observer', 'plan']],
  [
    'client/session/',
    ['connection', 'loading', 'observer', 'publishing', 'remote', 'replay', 'simulated', 'student', 'teacher'],
  ],
])('all code in %s is in one of its folders', (parent, folders) => {
  const code = FILES.filter((file) => file.startsWith(parent) && file.endsWith('.ts'));
  expect([...new Set(code.map((file) => file.slice(parent.length).split('/')[0]))].sort()).toEqual(folders);
});

// ESLint checks the layers from `main.ts` on, but doesn't read HTML.
test.each(FILES.filter((file) => /^client\/pages\/.*\.html$/.test(file)))(
  '%s only loads its own main.ts, and scripts of public/',
  (file) => {
    const scripts = readFileSync(join(REPOSITORY, file), 'utf8').match(/<script.*?<\/script>/gs) ?? [];
    const allowed = [
      `<script type="module" src="/pages/${file.split('/')[2]}/main.ts"></script>`,
      ...FILES.filter((each) => each.startsWith('client/public/')).map(
        (each) => `<script src="${each.replace('client/public', '')}"></script>`,
      ),
    ];
    expect(scripts.filter((script) => !allowed.includes(script))).toEqual([]);
  },
);
