import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Lan } from '../../support/browsers/lan.ts';
import { percentile } from '../../support/percentile.ts';
import { IPhone, whyNoIPhone } from '../../support/phones/iphone.ts';
import { Phone } from '../../support/phones/phone.ts';
import { startTestServer, type TestServer } from '../../support/server/server.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

/** These test the tests' phones, not the product: an emulation that silently does nothing would hide every fault. */

const TICK_MS = 50;

/** A page that is only hidden still runs its timers once a second. This many ticks take longer. */
const TICKS_ASLEEP = 50;

/** A download on a dead connection would hang for minutes. */
const HANGS_MS = 30_000;

/**
 * The next time that a lock closes the browser's idle connections, the page at once opens as many new ones as it may.
 * A student's page can do that by chance, while it recovers from the lock before.
 */
const DOWNLOAD_AT_LAST_MOMENT = `{
  const { benchmarking } = chrome;
  const closeConnections = () => {
    chrome.benchmarking = benchmarking;
    benchmarking.closeConnections();
    for (let i = 0; i < 6; i++) fetch('/health?' + i, { method: 'HEAD' });
  };
  chrome.benchmarking = { closeConnections };
}`;

/** What a page notes for the test. */
interface Diary {
  /** When its timer fired. All pages share this machine's clock. */
  readonly ticks: number[];
  readonly lifecycle: string[];
  /** 0 unless it has been frozen. */
  frozenAt: number;
}

/** Runs in the page. */
function keepDiary(tickMs: number): Diary {
  const diary: Diary = { ticks: [], lifecycle: [], frozenAt: 0 };
  setInterval(() => diary.ticks.push(Date.now()), tickMs);
  document.addEventListener('visibilitychange', () => diary.lifecycle.push(document.visibilityState));
  for (const type of ['freeze', 'resume']) document.addEventListener(type, () => diary.lifecycle.push(type));
  document.addEventListener('freeze', () => (diary.frozenAt = Date.now()));
  return diary;
}

/** Puts a phone to sleep while another page counts ticks, and waits until the phone's own timer fires again. */
async function observeSleep(phone: Phone, awake: Page, sleep: () => Promise<void>, wake: () => Promise<void>) {
  const diary = await phone.page.evaluateHandle(keepDiary, TICK_MS);
  await sleep();
  const asleepAt = Date.now();
  const clock = await awake.evaluateHandle(keepDiary, TICK_MS);
  await until(async () => (await clock.jsonValue()).ticks.length >= TICKS_ASLEEP, { what: 'the other page’s ticks' });
  const wokenAt = Date.now();
  await wake();
  await until(async () => (await diary.jsonValue()).ticks.some((at) => at > wokenAt), { what: 'a tick after waking' });
  const { ticks, lifecycle, frozenAt } = await diary.jsonValue();
  // Chromium confirms a freeze a moment before the page has stopped.
  const from = Math.max(asleepAt, frozenAt);
  return { ticksAsleep: ticks.filter((at) => at > from && at < wokenAt).length, lifecycle };
}

describe('a phone in an ordinary classroom', () => {
  let classroom: Classroom;

  beforeAll(async () => {
    classroom = await Classroom.open({ isInsecure: true });
  });
  afterAll(() => classroom?.close());

  async function phoneAt(path: string): Promise<Phone> {
    const phone = await Phone.in(classroom.browser);
    onTestFinished(async () => {
      // So it says goodbye. The next phone would otherwise be isolated, for as long as the server holds this one's seat.
      await phone.page.goto('about:blank');
      await phone.page.context().close();
    });
    await phone.scan(new URL(path, classroom.joinUrl).href);
    return phone;
  }

  test('it joins with a narrow touch screen, from an origin that isn’t secure', async () => {
    const phone = await phoneAt(classroom.joinUrl);
    await phone.student.is('joined');
    const seen = await phone.page.evaluate(() => ({
      width: innerWidth,
      isTouched: matchMedia('(pointer: coarse)').matches,
      isSecureContext,
    }));
    expect(seen).toEqual({ width: 390, isTouched: true, isSecureContext: false });
  });

  test('its keyboard composes each word, and leaves the last one open until it’s committed', async () => {
    const phone = await phoneAt('/');
    const typed = await phone.page.evaluateHandle(() => {
      const field = document.body.appendChild(document.createElement('textarea'));
      const events: string[] = [];
      field.addEventListener('compositionupdate', ({ data }) => events.at(-1) !== data && events.push(data));
      field.addEventListener('compositionend', ({ data }) => events.push(`commit ${data}`));
      field.focus();
      return { field, events };
    });
    const read = () => typed.evaluate(({ field, events }) => ({ value: field.value, events }));
    const meanwhile: string[] = [];

    await phone.compose('go on', async () => meanwhile.push((await read()).value));
    expect(meanwhile).toEqual(['g', 'go', 'go o', 'go on']);
    expect((await read()).events).toEqual(['g', 'go', 'commit go', 'o', 'on']);
    await phone.commit();
    expect(await read()).toEqual({ value: 'go on', events: ['g', 'go', 'commit go', 'o', 'on', 'commit on'] });
  });

  test('a frozen page is hidden, and its timers stop until it thaws', async () => {
    const phone = await phoneAt(classroom.joinUrl);
    await phone.student.is('joined');
    const other = await phoneAt('/');
    const seen = await observeSleep(
      phone,
      other.page,
      () => phone.freeze(),
      () => phone.thaw(),
    );
    expect(seen).toEqual({ ticksAsleep: 0, lifecycle: ['hidden', 'freeze', 'resume', 'visible'] });
    expect(phone.errors).toEqual([]);
  });

  test('a lost database says that it has closed and refuses transactions, but can be opened again', async () => {
    const phone = await phoneAt('/');
    const open = () =>
      phone.page.evaluateHandle(async () => {
        const request = indexedDB.open('notes');
        request.onupgradeneeded = () => request.result.createObjectStore('notes').put('kept', 'key');
        await new Promise((resolve) => (request.onsuccess = resolve));
        const opened = { database: request.result, hasClosed: false };
        opened.database.onclose = () => (opened.hasClosed = true);
        return opened;
      });
    const read = ({ database }: { database: IDBDatabase }) => {
      const request = database.transaction('notes').objectStore('notes').get('key');
      return new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    };
    const first = await open();

    await phone.loseDatabases();
    expect(await first.evaluate(({ hasClosed }) => hasClosed)).toBe(true);
    await expect(first.evaluate(read)).rejects.toThrow('InvalidStateError');
    expect(await (await open()).evaluate(read)).toBe('kept');
  });

  test('a second scan opens a tab with the same disk and a new session, in front of the frozen first', async () => {
    const phone = await phoneAt('/');
    const first = phone.page;
    const diary = await first.evaluateHandle(keepDiary, TICK_MS);
    await first.evaluate(() => {
      for (const storage of [localStorage, sessionStorage]) storage.setItem('note', 'kept');
      console.error('in the first tab');
    });

    await phone.scan(first.url());
    const notes = await phone.page.evaluate(() => [localStorage.getItem('note'), sessionStorage.getItem('note')]);
    expect(notes).toEqual(['kept', null]);
    expect((await diary.jsonValue()).lifecycle).toEqual(['hidden', 'freeze']);
    expect(phone.errors).toContain('in the first tab');
  });

  test('a slow processor does a fraction of another phone’s work, also after a second scan', async () => {
    const SLOWDOWN = 8;
    const TURNS = 9;
    const [slow, fast] = [await phoneAt('/'), await phoneAt('/')];
    await slow.slowDown(SLOWDOWN);
    await slow.scan(slow.page.url());
    const work = () => {
      let steps = 0;
      for (const end = performance.now() + 100; performance.now() < end;) steps++;
      return steps;
    };
    // They take turns, so that a busy machine slows both alike.
    const shares: number[] = [];
    while (shares.length < TURNS) shares.push((await slow.page.evaluate(work)) / (await fast.page.evaluate(work)));
    expect(percentile(shares, 0.5)).toBeLessThan(1 / 2);
  });
});

const excuse = whyNoIPhone();

describe.skipIf(excuse !== null)(`an iPhone on the Wi-Fi${excuse ? ` (skipped: ${excuse})` : ''}`, () => {
  const lan = new Lan();
  let desk: ReturnType<Lan['addHost']>;
  let server: TestServer;
  let teacher: Teacher;
  let phone: IPhone;
  const step = orderedSteps();

  beforeAll(async () => {
    await lan.open();
    desk = lan.addHost();
    server = await startTestServer(desk);
    teacher = await Teacher.in(await lan.launch(desk.within), server.teachUrl, { reducedMotion: 'reduce' });
    phone = await IPhone.on(lan);
    await phone.scan(server.joinUrl);
    await teacher.watches(1);
  });
  afterAll(async () => {
    await server?.stop();
    await lan.close();
  });

  /** Opens a socket of the test's own, beside the page's. Waits for the server's greeting, and throws if it closes first. */
  async function openSocket() {
    const opened = await phone.page.evaluateHandle(async () => {
      const socket = new WebSocket(`ws://${location.host}/socket.io/?EIO=4&transport=websocket`);
      const messages: unknown[] = [];
      await new Promise((resolve, reject) => {
        socket.onmessage = ({ data }) => resolve(messages.push(data));
        socket.onclose = () => reject(new Error('The socket closed before the server’s greeting.'));
      });
      return { socket, messages };
    });
    const state = () =>
      opened.evaluate(({ socket, messages }) => ({
        isOpen: socket.readyState === WebSocket.OPEN,
        answers: messages.length - 1,
      }));
    // This is socket.io's CONNECT, which a server always answers.
    return { state, ask: () => opened.evaluate(({ socket }) => socket.send('40')) };
  }

  step('while it’s locked, no code runs and no packet arrives', async () => {
    const received: number[] = [];
    const lock = async () => {
      await phone.lock();
      received.push(phone.traffic().receivedBytes);
    };
    const unlock = async () => {
      received.push(phone.traffic().receivedBytes);
      await phone.unlock();
    };
    const seen = await observeSleep(phone, teacher.page, lock, unlock);
    expect(seen).toEqual({ ticksAsleep: 0, lifecycle: ['hidden', 'visible'] });
    expect(received[1]).toBe(received[0]);
  });

  const download = async (limitMs: number) => (await fetch('/health', { signal: AbortSignal.timeout(limitMs) })).ok;

  step('afterwards, an old socket seems open but is dead, while new sockets and downloads work', async () => {
    const old = await openSocket();
    await phone.lock();
    await phone.unlock();

    await old.ask();
    const fresh = await openSocket();
    await fresh.ask();
    await until(async () => (await fresh.state()).answers > 0, { what: 'an answer on the new socket' });
    expect(await phone.page.evaluate(download, HANGS_MS)).toBe(true);
    expect(await old.state()).toEqual({ isOpen: true, answers: 0 });
  });

  step('a download works afterwards, even if the page began others at the last moment before the lock', async () => {
    await phone.page.evaluate(DOWNLOAD_AT_LAST_MOMENT);
    await phone.lock();
    await phone.unlock();
    expect(await phone.page.evaluate(download, HANGS_MS)).toBe(true);
  });

  step('it can wake up with a new address', async () => {
    await phone.lock();
    await phone.unlock({ hasNewAddress: true });
    // Chromium notices the change a moment later, and aborts whatever is connecting then. No page is told when that is.
    await until(openSocket, { what: 'a new socket' });
    const visitors = lan.connectionsOf(desk.within).map(({ remoteAddress }) => remoteAddress);
    expect(visitors.filter((address) => !lan.addresses.includes(address))).not.toEqual([]);
  });
});
