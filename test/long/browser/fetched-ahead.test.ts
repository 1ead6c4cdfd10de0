import { expect, onTestFinished, test } from 'vitest';
import { Classroom, hasFetchedAutomerge } from '../../support/tabs/classroom.ts';
import { sees } from '../../support/tabs/parts.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { holds } from '../../support/until.ts';

/** Only a real browser has the cache that this relies on. `slow/class/fetch-ahead.test.ts` has the rest. */

declare global {
  interface Window {
    largestModuleBytes?: number;
  }
}

/** Runs in the page, before its own code. */
function watchWebAssembly(): void {
  const { instantiate } = WebAssembly;
  WebAssembly.instantiate = ((bytes: BufferSource, imports?: WebAssembly.Imports) => {
    window.largestModuleBytes = Math.max(window.largestModuleBytes ?? 0, bytes.byteLength);
    return instantiate(bytes, imports);
  }) as typeof instantiate;
}

test('Automerge is fetched ahead, but only starts with the live class, even if the server has died meanwhile', async () => {
  const classroom = await Classroom.open();
  onTestFinished(() => classroom.close());
  const teacher = new Teacher(await classroom.teach());
  const students = await classroom.join(2, undefined, (page) => page.addInitScript(watchWebAssembly));
  await teacher.watches(2);
  for (const { page } of [teacher, ...students]) await holds(page, hasFetchedAutomerge, undefined);
  await classroom.server.kill();
  await sees(teacher.page, 'server-gone');
  const largestModuleBytes = () => students[0]!.page.evaluate(() => window.largestModuleBytes ?? 0);
  expect(await largestModuleBytes()).toBe(0);

  await teacher.callConsole('open', ['live']);
  await students[0]!.until('a seat', ({ live }) => live.state().replicas.automerge);
  await students[1]!.until('its move', ({ live }) => live.state().replicas.automerge && live.add());

  await students[0]!.until('the thing in Automerge', ({ live }) => live.state().replicas.automerge?.length === 4);
  expect(await largestModuleBytes()).toBeGreaterThan(1_000_000);
});
