import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { ownStatus } from '#client/pages/student/node/about-me.ts';
import { PAGE_MISSING_TEXT } from '#client/session/student/arrival.ts';
import type { StudentSnapshot } from '#client/session/student/snapshot/student-snapshot.ts';
import { LOOK_WORDS } from '#client/views/marks/node-look.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import {
  Classroom,
  fullMesh,
  INSECURE_HOST,
  openLinks,
  waitForShownState,
  Student,
} from '../../support/tabs/classroom.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { until } from '../../support/until.ts';
import { STUDENT } from '../../support/tabs/controls.ts';
import { escaped, part, words } from '../../support/tabs/parts.ts';

/** The script that draws a student's page. */
const PAGE = '**/assets/page-*';

const serverGone = (page: Page) => part(page, 'server-gone').or(part(page, 'server-gone-with-links')).first();

/** What a node that has paused itself says, with any number of seconds left. */
function pausedSentence(): RegExp {
  const snapshot = { self: { state: 'paused', pausedForMs: 42_000 }, imposedFaults: { stoppedByTeacher: false } };
  const { plain } = ownStatus(snapshot as StudentSnapshot);
  expect(plain).toContain('42');
  return new RegExp(escaped(plain).replace('42', '\\d+'));
}

describe('a node in a tab, over plain http', () => {
  let classroom: Classroom;
  let teacher: Page;
  let first: Student;
  let others: Student[];
  /** The server dies right after it has joined, so it only gets its page when the server is back. */
  let late: Student;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open({ isInsecure: true });
    teacher = await classroom.teach();
    [first, ...others] = (await classroom.join(3)) as [Student, ...Student[]];
    await fullMesh(classroom.students);
  });
  afterAll(() => classroom?.close());

  const all = () => [first, ...others];
  const eventsOf = (node: Student, type: TraceEvent['type']) =>
    node.run((net, wanted) => net.trace({ limit: 100_000 }).filter((event) => event.type === wanted), type);
  const isHeard = async (speaker: Student, text: string) => {
    const { id } = await speaker.call('broadcast', text);
    await Promise.all(all().map((node) => node.hasDelivered(id)));
  };

  step('it needs no secure context, and asks nobody but its own server for anything', async () => {
    expect(await first.page.evaluate(() => [isSecureContext, typeof crypto.subtle])).toEqual([false, 'undefined']);
    const hosts = await first.page.evaluate(() =>
      performance.getEntriesByType('resource').map(({ name }) => new URL(name).hostname),
    );
    expect(new Set(hosts)).toEqual(new Set([INSECURE_HOST]));
    await waitForShownState(teacher, first, LOOK_WORDS.joined);
  });

  step('the console explains each of its calls, and no others', async () => {
    const printed = first.page.waitForEvent('console', (message) => message.type() === 'info');
    await first.page.evaluate('netsplit.help()');
    const reference = readFileSync(new URL('../../../docs/console.md', import.meta.url), 'utf8');
    const [, summary] = /^## clocks: (.+)$/m.exec(reference)!;
    expect((await printed).text()).toMatch(new RegExp(`clocks +${escaped(summary!)}`));
    const own = await first.page.evaluate<string[]>(`(${callsOf})(netsplit, 'netsplit')`);
    const ofTeacher = await teacher.evaluate<string[]>(`(${callsOf})(netsplit, 'netsplit')`);
    const all = new Set([...own, ...ofTeacher]);
    const explained = new Set(reference.match(/\.\w+/g));
    expect([...all].filter((call) => !explained.has(call.slice(call.lastIndexOf('.'))))).toEqual([]);
    // `netsplit.write` and `netsplit.merge` are on other pages.
    const named = reference.match(/netsplit(\.\w+)+(?=\()/g)!.filter((call) => !/\.(write|merge)\./.test(call));
    expect(named.filter((call) => !all.has(call))).toEqual([]);
  });

  step('a reload is a crash: the same node in its next incarnation, over the same disk', async () => {
    const [before, clocks] = [await first.call('self'), await first.call('clocks')];
    expect(await first.call('disk')).toEqual({ state: 'ready' });
    await first.page.reload();
    await first.is('joined');
    await fullMesh(all());
    const { id, name, incarnation } = await first.call('self');
    expect({ id, name, incarnation }).toEqual({
      id: before.id,
      name: before.name,
      incarnation: before.incarnation! + 1,
    });
    expect(await eventsOf(first, 'restart')).toMatchObject([{ entries: 1 }]);
    expect((await first.call('clocks'))!.lamport).toBeGreaterThan(clocks!.lamport);
    await isHeard(first, 'second life');
  });

  step('a duplicated tab is another node, and the original keeps its name', async () => {
    const before = await first.call('self');
    const session = await first.session();
    // The original answers its copy at once. If it can't, the server tells the two apart.
    for (const isMute of [false, true]) {
      const page = await first.page.context().newPage();
      await page.addInitScript(
        ([copy, mute]) => {
          if (mute) BroadcastChannel.prototype.postMessage = () => undefined;
          // Copied only once, so that what the page removes later stays removed.
          if (sessionStorage.getItem('copied')) return;
          for (const [key, value] of Object.entries({ ...copy, copied: 'yes' })) sessionStorage.setItem(key, value);
        },
        [session, isMute] as const,
      );
      const duplicate = new Student(page);
      await page.goto(classroom.joinUrl);
      await duplicate.is('joined');
      await fullMesh([...all(), duplicate]);
      expect((await duplicate.call('self')).id).not.toBe(before.id);
      expect(await first.call('self')).toEqual(before);
      await page.close();
      await fullMesh(all());
    }
  });

  step('without its plug it hears nobody; with it, what it has missed', async () => {
    await first.page.getByRole('switch', { name: STUDENT.plug }).click();
    await first.is('unplugged');
    await Promise.all(others.map((node) => node.hasOpenLinks(others.length - 1)));
    const { id } = await others[0]!.call('broadcast', 'in between');
    await others[1]!.hasDelivered(id);
    expect((await first.call('delivered')).map((one) => one.id)).not.toContain(id);
    await first.page.getByRole('switch', { name: STUDENT.plug }).click();
    await fullMesh(all());
    await first.hasDelivered(id);
  });

  step('paused it is silent, and others can only suspect it; then it goes on', async () => {
    const { id } = await first.call('self');
    await first.call('pause', 60_000);
    const unheard = await first.call('broadcast', 'said while frozen');
    // Before the pages, which may draw late: a few seconds later, the verdict is ‘dead’.
    const peer = others[0]!.until(
      'a suspicion',
      (net, paused) => net.peers().find((one) => one.id === paused && one.verdict === 'suspect'),
      id!,
    );
    expect((await peer).link).toBe('open');
    await words(first.page, pausedSentence()).waitFor();
    await waitForShownState(teacher, first, LOOK_WORDS.paused);
    // Replaces the rest of the minute.
    await first.call('pause', 1);
    await first.is('joined');
    await Promise.all(others.map((node) => node.hasDelivered(unheard.id)));
  });

  step('crashed it says no word more, and is buried; its button brings the next incarnation', async () => {
    const { id, incarnation } = await first.call('self');
    await first.call('crash');
    await waitForShownState(teacher, first, LOOK_WORDS.crashed);
    expect((await first.call('trace', { limit: 100_000 })).at(-1)?.type).toBe('crash');
    await expect(first.call('broadcast', 'anybody?')).rejects.toThrow('This node has crashed.');
    for (const node of others)
      await node.until(
        'a burial',
        (net, dead) => net.peers().some((one) => one.id === dead && one.verdict === 'dead'),
        id!,
      );
    await first.page.getByRole('button', { name: STUDENT.restart, exact: true }).click();
    await first.is('joined');
    await fullMesh(all());
    expect(await first.call('self')).toMatchObject({ id, incarnation: incarnation! + 1 });
    await isHeard(first, 'alive again');
    await first.call('restart', { keepDisk: false });
    await fullMesh(all());
    expect((await eventsOf(first, 'restart')).at(-1)).toMatchObject({ entries: 0 });
  });

  step('hidden it keeps its time, even if the page’s own timers never fire again', async () => {
    await first.page.evaluate(() => {
      window.setTimeout = (() => 0) as unknown as typeof setTimeout;
      Object.defineProperty(document, 'hidden', { value: true });
      document.dispatchEvent(new Event('visibilitychange'));
    });
    const sent = (net: { metrics(): Record<string, { messagesSent: number }> }) =>
      net.metrics()['timesync']?.messagesSent ?? 0;
    const before = await first.run(sent);
    await first.until(
      'messages that only time makes',
      (net, then) => (net.metrics()['timesync']?.messagesSent ?? 0) > then + 1,
      before,
    );
    expect(first.page.workers()).toHaveLength(1);
    await first.page.reload();
    await first.is('joined');
  });

  step('the server is killed: the class goes on, and finds a lost link again through a third tab', async () => {
    late = await classroom.enter(classroom.joinUrl, (page) => page.route(PAGE, (route) => route.abort()));
    others.push(late);
    await fullMesh(all());
    await isHeard(others[0]!, 'so that all fetch the code for broadcasts');
    // Otherwise the teacher's page could introduce them.
    await teacher.close();
    await classroom.server.kill('SIGKILL');
    for (const { page } of all()) if (page !== late.page) await serverGone(page).waitFor();
    await words(late.page, PAGE_MISSING_TEXT).waitFor();
    await isHeard(others[1]!, 'still here');
    const passed = async () => {
      const counts = await Promise.all(all().map((node) => node.call('signals')));
      return counts.reduce((sum, { introductionsPassed = 0 }) => sum + introductionsPassed, 0);
    };
    const before = await passed();
    const downs = await Promise.all(others.map((node) => eventsOf(node, 'down')));
    // Closes the connection itself beneath the page, as when a network path breaks.
    expect(await first.page.evaluate(() => window.testConnections!.closeOne())).toBe(true);
    await Promise.any(
      others.map((node, i) =>
        until(async () => (await eventsOf(node, 'down')).length > downs[i]!.length, { what: 'a lost link' }),
      ),
    );
    await fullMesh(all());
    expect(await passed()).toBeGreaterThan(before);
  });

  step('the server is back: the same room with all who are in it, and others get in', async () => {
    const { code, key } = classroom.server;
    const incarnations = () =>
      Promise.all(all().map((node) => node.run((net) => [net.self().id!, net.self().incarnation])));
    const before = await incarnations();
    await classroom.server.restart();
    expect(classroom.server).toMatchObject({ code, key });
    await late.page.unroute(PAGE);
    for (const { page } of all()) await serverGone(page).waitFor({ state: 'hidden' });
    const newcomer = await classroom.enter();
    await fullMesh([...all(), newcomer]);
    teacher = await classroom.teach();
    expect(await incarnations()).toEqual(before);
    expect(await openLinks(newcomer)).toEqual(before.map(([id]) => id).sort());
    for (const node of [...all(), newcomer]) await waitForShownState(teacher, node, LOOK_WORDS.joined);
  });
});

/** Runs in the page. @returns the names of all functions in an object, and in the objects that it holds */
function callsOf(holder: object, name: string): string[] {
  return Object.entries(holder).flatMap(([key, held]: [string, unknown]) => {
    if (typeof held === 'function') return [`${name}.${key}`];
    return typeof held === 'object' && held !== null ? callsOf(held, `${name}.${key}`) : [];
  });
}
