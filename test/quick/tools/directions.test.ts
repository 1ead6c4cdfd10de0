import { join } from 'node:path';
import { ESLint } from 'eslint';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../support/repository.ts';

// The repository's own settings, without the rules that need types: those take half a minute to start.
const eslint = new ESLint({
  cwd: REPOSITORY,
  overrideConfig: { languageOptions: { parserOptions: { projectService: false } } },
  ruleFilter: ({ ruleId }) => ruleId === 'netsplit/import-directions',
});

async function complaints(file: string, code: string): Promise<string[]> {
  const [result] = await eslint.lintText(code, { filePath: join(REPOSITORY, file) });
  return result!.messages.map(({ message }) => message);
}

test.each([
  "import { words } from '#client/views/words/peer-words.ts';",
  "import type { Words } from '../../client/views/words/peer-words.ts';",
  "import '#src/../client/views/words/peer-words.ts';",
  "export * from '#client/views/words/peer-words.ts';",
  "export { words } from '#client/views/words/peer-words.ts';",
  "await import('#client/views/words/peer-words.ts');",
  "type Words = import('#client/views/words/peer-words.ts').Words;",
])('src/ imports nothing from client/: %s', async (code) => {
  expect(await complaints('src/room/new.ts', code)).toEqual([
    expect.stringMatching(
      /^src\/room\/new.ts may not import client\/views\/words\/peer-words.ts: the core knows neither/,
    ),
  ]);
});

test.each([
  ['src/node/clocks/new.ts', "import '../../room/hidden.ts';", 'what is built on it'],
  ['src/room/new.ts', "import 'svelte';", 'packages that run anywhere'],
  [
    'client/ui/New.svelte',
    '<script lang="ts">import type { Json } from \'#src/node/vocabulary.ts\';</script>',
    'only know Svelte',
  ],
  ['client/session/new.ts', "import '#signaling/rooms/room.ts';", 'over the wire'],
  ['client/pages/learn/new.ts', "import '#signaling/in-page/page-server.ts';", 'over the wire'],
  ['signaling/in-page/new.ts', "import '#client/route.ts';", 'over the wire'],
  ['client/views/stage/new.ts', "import '../../pages/teacher/main.ts';", 'what is built on it'],
  ['client/pages/student/new.ts', "import '../teacher/main.ts';", 'the code of another'],
  ['client/views/new.ts', "import '#src/course/labs/two-generals/lab.ts';", 'only the course'],
  ['src/lesson/plan/new.ts', "import '../../course/contents.ts';", 'what is built on it'],
  ['src/simulator/new.ts', "import '../course/system-models/run.ts';", 'what is built on it'],
  ['src/simulator/new.ts', "import '../workshop/student-code/stub.ts';", 'what is built on it'],
  ['src/workshop/student-code/new.ts', "import '../projects/build-raft/rules.ts';", 'what is built on it'],
  ['client/session/connection/new.ts', "import '../student/student-node.ts';", 'what is built on it'],
  ['client/session/observer/new.ts', "import '../simulated/calls.ts';", 'what is built on it'],
  ['client/session/teacher/new.ts', "import '../replay/playback.ts';", 'only has the file'],
  ['cli/new.ts', "import 'vitest/node';", 'no devDependencies'],
])('%s may not say %s', async (file, code, why) => {
  expect(await complaints(file, code)).toEqual([expect.stringContaining(why)]);
});

test('imports in the right direction pass', async () => {
  expect(
    await complaints('client/views/new.ts', "import '#src/protocols/merge/last-write-wins.ts'; import 'svelte';"),
  ).toEqual([]);
  expect(await complaints('src/room/new.ts', "import '../node/clocks/hybrid.ts'; import 'yjs';")).toEqual([]);
});
