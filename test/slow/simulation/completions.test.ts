import { expect, test } from 'vitest';
import { NON_PROTOCOL_FILES, sourcesOf } from '#client/sandbox/sources.ts';
import { labHelp } from '#client/pages/write/editor/editor-help.ts';
import { EXERCISE_LABS } from '#src/course/contents.ts';

test.each(EXERCISE_LABS)('the editor of $name offers its settings, and all that it uses', async ({ name, load }) => {
  const texts = [...(await sourcesOf(name))].flatMap(([file, text]) => (NON_PROTOCOL_FILES.includes(file) ? [] : text));
  const { hostMembers } = labHelp(() => texts);
  const offered = (...path: string[]) => hostMembers(path).map((member) => member.name);
  const lab = await load();
  expect(offered('settings').sort()).toEqual(Object.keys(lab.settings).sort());
  const used = [...texts.join('\n').matchAll(/(?<![/\w])host\.(\w+)/g)].map(([, member]) => member);
  expect(offered()).toEqual(expect.arrayContaining(used));
});
