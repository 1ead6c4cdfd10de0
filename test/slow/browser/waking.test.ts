import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { pauseSentences } from '#client/pages/student/pause-words.ts';
import { Lan } from '../../support/browsers/lan.ts';
import { IPhone, whyNoIPhone } from '../../support/phones/iphone.ts';
import { Phone } from '../../support/phones/phone.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom, Student } from '../../support/tabs/classroom.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { escaped, part, sees, words } from '../../support/tabs/parts.ts';
import { removeStudent } from '../../support/tabs/press.ts';

/** The phones are emulated in Chromium. */

const excuse = whyNoIPhone();

/** Runs in the page. Notes the state of its links when it's seen again, and whether it ever misses the server. */
function watchWaking() {
  const seen = { linksOnWaking: [] as string[], hasMissedServer: false };
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) seen.linksOnWaking = window.netsplit!.peers().map(({ link }) => link);
  });
  const notices = '[data-testid="server-gone"], [data-testid="server-gone-with-links"]';
  const note = () => (seen.hasMissedServer ||= document.querySelector(notices) !== null);
  new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
  return seen;
}

const tapAnswer = ({ page }: Phone) => page.locator('.answers button').first().tap();

async function countsOneAnswer(teacher: Teacher): Promise<void> {
  const lesson = async () => (await teacher.callConsole('lesson', [])) as { readonly answered: number };
  await until(async () => (await lesson()).answered === 1, { what: 'the tap at the teacher’s page' }, lesson);
}

describe.skipIf(excuse !== null)(`an iPhone that was locked${excuse ? ` (skipped: ${excuse})` : ''}`, () => {
  /** With two others, the phone usually calls on some of its links, and is called on the rest. */
  const LAPTOPS = 2;
  const lan = new Lan();
  let classroom: Classroom;
  let teacher: Teacher;
  let laptops: Student[];
  let phone: IPhone;
  let questionCount = 0;
  let maxPausedSeconds = 0;
  const step = orderedSteps();

  beforeAll(async () => {
    await lan.open();
    classroom = await Classroom.open({ lan });
    teacher = await Teacher.of(classroom);
    laptops = await classroom.join(LAPTOPS);
    phone = await IPhone.on(lan);
    await phone.scan(classroom.joinUrl);
    await isWhole();
    await phone.page.getByRole('switch', { name: STUDENT.plug }).waitFor();
  });
  afterAll(async () => {
    await classroom?.close();
    await lan.close();
  });

  async function isWhole(): Promise<void> {
    await phone.student.hasOpenLinks(LAPTOPS);
    await teacher.watches(LAPTOPS + 1);
  }

  /** The teacher asks a question that hasn't been asked before. @returns its text */
  async function ask(): Promise<string> {
    const question = `Is question ${++questionCount} easy?`;
    await teacher.callConsole('close', []);
    await teacher.callConsole('plan', [{ title: question, steps: [{ question, answers: ['Yes', 'No'] }] }]);
    await teacher.callConsole('next', []);
    await laptops[0]!.until('the question', (net, text) => net.lab.state()?.question === text, question);
    return question;
  }

  /** Locks the phone until both laptops have declared it dead. */
  async function lockUntilDead(options?: { keepsConnections: boolean }): Promise<void> {
    const { id } = await phone.student.call('self');
    await phone.lock(options);
    for (const laptop of laptops)
      await laptop.until('a death', (net, who) => net.peers().find(({ id }) => id === who)?.verdict === 'dead', id);
  }

  step('it shows the question that it has missed, and claims no link before it has one', async () => {
    const { page } = phone;
    const seen = await page.evaluateHandle(watchWaking);
    const lockingAt = Date.now();
    await lockUntilDead();
    const question = await ask();

    await phone.unlock();
    maxPausedSeconds = Math.ceil((Date.now() - lockingAt) / 1_000);
    await words(page, question).waitFor();
    await tapAnswer(phone);
    await countsOneAnswer(teacher);
    await isWhole();

    const { linksOnWaking, hasMissedServer } = await seen.jsonValue();
    expect(linksOnWaking).toHaveLength(2);
    expect(linksOnWaking).not.toContain('open');
    // That's what the page says if it's the socket's own heartbeat that finds out.
    expect(hasMissedServer).toBe(false);
  });

  step('it says how long it was paused, and what the others made of that', async () => {
    const possible = Array.from({ length: maxPausedSeconds + 1 }, (_, seconds) =>
      pauseSentences({ pausedMs: seconds * 1_000, verdict: 'dead', hasRefuted: true }),
    );
    const anyOfThem = new RegExp(`^(${possible.map(escaped).join('|')})$`);
    await words(part(phone.page, 'pause-notice'), anyOfThem).waitFor();
    for (const laptop of laptops)
      await laptop.until('no death', (net) => net.peers().every(({ verdict }) => verdict === 'alive'));
  });

  step('with a new address, a tap counts that was made before it had any link', async () => {
    const question = await ask();
    const { page } = phone;
    await words(page, question).waitFor();
    await page.evaluate(() => {
      const tap = () => document.hidden || document.querySelector<HTMLElement>('.answers button')!.click();
      document.onvisibilitychange = tap;
    });
    await phone.lock();
    // A link survives a short lock, even with a new address.
    await teacher.watches(laptops.length);

    await phone.unlock({ hasNewAddress: true });
    await countsOneAnswer(teacher);
    await isWhole();
    await page.evaluate(() => (document.onvisibilitychange = null));
  });

  step('it loads a lab, although all connections that the browser has kept are dead', async () => {
    await lockUntilDead({ keepsConnections: true });
    await teacher.callConsole('open', ['two-generals']);
    const question = await laptops[0]!.until(
      'the lab',
      ({ lab }) => lab.state()?.name === 'two-generals' && lab.state()!.question,
    );

    await phone.unlock();
    await words(phone.page, question).waitFor();
    await tapAnswer(phone);
    await countsOneAnswer(teacher);
  });
});

/** Runs in the page. How often its only disk has been taken over. */
async function countFences(): Promise<number> {
  const resultOf = <Value>(request: IDBRequest<Value>): Promise<Value> =>
    new Promise<Value>((resolve) => (request.onsuccess = () => resolve(request.result)));
  const { room, id } = window.netsplit!.self();
  const database = await resultOf(indexedDB.open(`netsplit.node.${room}.${id}`));
  const entries = database.objectStoreNames[0]!;
  return resultOf(database.transaction(entries).objectStore(entries).count(IDBKeyRange.upperBound(Infinity)));
}

describe('a phone in an ordinary classroom', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let laptop: Student;
  let phone: Phone;
  let first: Student;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open({ isInsecure: true });
    teacher = await Teacher.of(classroom);
    [laptop] = (await classroom.join(1)) as [Student];
    phone = await Phone.in(classroom.browser);
    await phone.scan(classroom.joinUrl);
    first = phone.student;
    await first.hasOpenLinks(1);
  });
  afterAll(() => classroom?.close());

  const nodeIds = async () => (await teacher.observe()).nodes.map(({ id }) => id).sort();
  const stepsBack = ({ page }: Student) => sees(page, 'refusal-superseded');

  step('a page that was only hidden keeps the links that answer', async () => {
    await phone.page.getByRole('switch', { name: STUDENT.plug }).waitFor();
    await phone.hide();
    await phone.show();
    await first.hasOpenLinks(1);
    const events = await first.call('trace', { limit: 100_000 });
    expect(events.filter(({ type }) => type === 'down')).toEqual([]);
    expect(await part(phone.page, 'pause-notice').count()).toBe(0);
  });

  step('a file that never comes is asked for again', async () => {
    await phone.page.route('**/assets/lab-*.js', () => {}, { times: 1 });
    await teacher.callConsole('open', ['rumours']);
    await tapAnswer(phone);
    await countsOneAnswer(teacher);
    await teacher.callConsole('close', []);
  });

  step('a second scan continues the node, with its name, its disk and its clocks', async () => {
    // Broadcasts aren't on the disk, so one that no other node has yet would go with the old tab.
    await laptop.hasDelivered((await first.call('broadcast', 'before')).id);
    await first.run(({ board }) => board.set('title', 'Mine'));
    const before = { self: await first.call('self'), ids: await nodeIds() };

    await phone.scan(classroom.joinUrl);
    await phone.student.hasOpenLinks(1);
    const { id } = await phone.student.call('broadcast', 'after');
    await laptop.hasDelivered(id);

    const { id: self, name } = before.self;
    expect(await phone.student.call('self')).toMatchObject({ id: self, name, incarnation: 2 });
    expect(await nodeIds()).toEqual(before.ids);
    expect((await laptop.call('delivered')).map(({ vector }) => vector[self!])).toEqual([1, 2]);
    const restart = (await phone.student.call('trace', { limit: 100_000 })).find((event) => event.type === 'restart');
    expect(restart?.entries).toBeGreaterThan(0);
    expect(await phone.page.evaluate(countFences), 'DISK-3').toBe(2);
  });

  step('PHONE-2 the old tab steps back when it’s seen again, and leaves the node alone', async () => {
    await phone.thawFirstTab();
    await stepsBack(first);
    await expect(first.call('broadcast', 'from the old tab')).rejects.toThrow('not a node');
    await laptop.hasDelivered((await phone.student.call('broadcast', 'still here')).id);
    expect(await phone.student.call('disk')).toEqual({ state: 'ready' });
  });

  step('PHONE-2 it can take the node back, and a tab that still runs steps back, too', async () => {
    const ids = await nodeIds();
    await first.page.getByRole('button', { name: STUDENT.continueHere }).click();
    await stepsBack(phone.student);
    await first.hasOpenLinks(1);
    expect(await first.call('self')).toMatchObject({ incarnation: 3 });
    expect(await nodeIds()).toEqual(ids);
  });

  step('after the teacher has removed its node, the next scan makes a new one', async () => {
    const { id, name } = await first.call('self');
    await teacher.page.getByRole('button', { name: TEACHER.classPanel }).click();
    await removeStudent(teacher.page, name);
    await sees(first.page, 'refusal-removed');

    await phone.scan(classroom.joinUrl);
    await phone.student.hasOpenLinks(1);
    expect((await phone.student.call('self')).id).not.toBe(id);
  });

  test('on a computer, a second tab is a second node', async () => {
    const second = new Student(await laptop.page.context().newPage());
    await second.page.goto(classroom.joinUrl);
    await second.hasOpenLinks(2);
    await laptop.hasOpenLinks(2);
  });
});
