import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { DISK_PROBLEM_TEXTS } from '#client/pages/student/disk-words.ts';
import { MAX_KEPT_DISKS } from '#client/platform/storage/tab-disk.ts';
import { diskCompliance } from '../../compliance/disk.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { testNodeId } from '../../support/node-ids.ts';
import { Phone } from '../../support/phones/phone.ts';
import { words } from '../../support/tabs/parts.ts';
import { holds } from '../../support/until.ts';
import { served } from '../../support/bare-pages/serve.ts';

describe('a node whose browser keeps nothing', () => {
  let classroom: Classroom;
  let witness: Student;

  beforeAll(async () => {
    classroom = await Classroom.open();
    [witness] = (await classroom.join(1)) as [Student];
  });
  afterAll(() => classroom?.close());

  test('that forbids storage: it is in the mesh all the same, and its page says what follows', async () => {
    const student = await classroom.enter(undefined, (page) =>
      page.addInitScript(() =>
        Object.defineProperty(window, 'indexedDB', {
          get() {
            throw new DOMException('The operation is insecure.', 'SecurityError');
          },
        }),
      ),
    );
    await student.is('joined');
    await fullMesh([witness, student]);
    expect(await student.call('disk')).toEqual({ state: 'none', trouble: 'refused' });
    await words(student.page, DISK_PROBLEM_TEXTS.refused).waitFor();
    const sent = await student.call('broadcast', 'heard');
    await witness.hasDelivered(sent.id);
    await student.page.context().close();
  });

  test('that never opens its storage: the node waits no longer than it must', async () => {
    const student = await classroom.enter(undefined, (page) =>
      page.addInitScript(() => {
        IDBFactory.prototype.open = () =>
          Object.create(IDBOpenDBRequest.prototype, {
            addEventListener: { value: () => {} },
          }) as IDBOpenDBRequest;
      }),
    );
    await student.is('joined');
    expect(await student.call('disk')).toEqual({ state: 'none', trouble: 'blocked' });
    await student.page.context().close();
  });

  test('that closes its database in the background: the node goes on, and what it writes is kept', async () => {
    const phone = await Phone.in(classroom.browser);
    await phone.scan(classroom.joinUrl);
    const { student } = phone;
    await student.is('joined');
    await student.run(({ board }) => board.set('colour', 'red'));
    await phone.loseDatabases();
    await student.run(({ board }) => board.set('colour', 'green'));
    // An edit only leaves its node once it's on the disk.
    await witness.until('the edit', async ({ board }) => (await board.state('crdt'))['colour'] === 'green');
    expect([await student.call('disk'), (await student.call('self')).incarnation]).toEqual([{ state: 'ready' }, 1]);

    await student.call('unplug');
    await student.call('restart');
    expect(await student.run(({ board }) => board.state('crdt'))).toMatchObject({ colour: 'green' });
    expect(await student.call('disk')).toEqual({ state: 'ready' });
    await student.page.context().close();
  });

  test('that has no room left: the node dies with its disk, and lives on without', async () => {
    const { origin } = classroom.server;
    const student = await classroom.enter(undefined, async (page) => {
      const devtools = await page.context().newCDPSession(page);
      await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 });
    });
    await holds(student.page, () => window.netsplit!.disk().state === 'none');
    await student.is('joined');
    await fullMesh([witness, student]);

    expect(await student.call('disk')).toEqual({ state: 'none', trouble: 'full' });
    const incarnations = (await student.call('trace')).filter(({ type }) => ['start', 'crash'].includes(type));
    expect(incarnations.map(({ type, incarnation }) => [type, incarnation])).toEqual([
      ['start', 1],
      ['crash', 1],
      ['start', 2],
    ]);
    expect((await student.call('self')).incarnation).toBe(2);
    await words(student.page, DISK_PROBLEM_TEXTS.full).waitFor();
    const sent = await student.call('broadcast', 'heard again');
    await witness.hasDelivered(sent.id);
    await student.page.context().close();
  });
});

describe('the disks of a browser', () => {
  const open = served('disk-shelf');
  let page: Page;
  beforeAll(async () => void (page = await open()));

  diskCompliance(
    (name, ...args) => page.evaluate(`window.shelf.${name}(...${JSON.stringify(args)})`) as Promise<never>,
  );

  test('of nodes that are gone the last used are kept, and of those that live all', async () => {
    const living = await open();
    const held = await living.evaluate(() => window.shelf!.hold());
    const others = Array.from({ length: MAX_KEPT_DISKS + 3 }, (_, i) => testNodeId(i));
    for (const id of others) await page.evaluate((each) => window.shelf!.leave(each), id);
    await page.evaluate(() => window.shelf!.tidy());

    const names = await page.evaluate(
      (ids) => ids.map((id) => window.shelf!.nameOf(id)).sort(),
      [held, ...others.slice(-MAX_KEPT_DISKS)],
    );
    const kept = await page.evaluate(() => window.shelf!.kept());
    expect(kept).toEqual(names);
    // The living node's disk is listed too, so that a later tidy-up finds it.
    expect(await page.evaluate(() => localStorage.length)).toBe(names.length);
  });
});
