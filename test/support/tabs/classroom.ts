import type { Browser, Page, Worker } from 'playwright-core';
import type { NetsplitConsole } from '#client/session/student/console/console.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { launchBrowser, type BrowserOptions } from '../browsers/browser.ts';
import { rendererOf } from '../browsers/renderer.ts';
import type { Lan } from '../browsers/lan.ts';
import { startTestServer, type ServerOptions, type TestServer } from '../server/server.ts';
import { until } from '../until.ts';
import { LIVE, REPLAY, ROOM, TEACHER } from './controls.ts';
import { faces, showNetwork } from './press.ts';

/** How long one step may take in a class of slow laptops before it counts as hanging. */
const STEP_MS = 60_000;

/** Polling many tabs on every animation frame would keep them from linking. */
const POLL_MS = 100;

/** Over http, any name but localhost is like a school's address: not a secure context. */
export const INSECURE_HOST = 'class.test';

export interface ClassroomOptions {
  readonly browser?: BrowserOptions;
  readonly server?: ServerOptions;
  /** The pages come from `INSECURE_HOST`, which only this classroom's browser can find. */
  readonly isInsecure?: boolean;
  /** The server and the browser run on a new host of this LAN, which must be open. */
  readonly lan?: Lan;
}

/** Prepares a page before it loads. */
export type Prepare = (page: Page) => Promise<unknown>;

/** The page never draws a frame, like a hidden tab, which leaves the processor to others. */
export const withoutFrames: Prepare = (page) =>
  page.addInitScript(() => {
    window.requestAnimationFrame = () => 0;
  });

/** Runs in the page. Automerge is the last of what a tab fetches ahead. */
export const hasFetchedAutomerge = (): boolean =>
  performance.getEntriesByType('resource').some(({ name }) => /automerge.*\.wasm$/.test(name));

const CALM = { reducedMotion: 'reduce' } as const;

/** Enough to read the page, few enough to leave the processor to the class. */
const FRAMES_A_SECOND = 5;

/** A real server, and one browser with a context per student. */
export class Classroom {
  readonly server: TestServer;
  readonly browser: Browser;
  readonly students: Student[] = [];
  readonly #isInsecure: boolean;

  private constructor(server: TestServer, browser: Browser, { isInsecure = false }: ClassroomOptions) {
    this.server = server;
    this.browser = browser;
    this.#isInsecure = isInsecure;
  }

  static async open(options: ClassroomOptions = {}): Promise<Classroom> {
    if (options.lan) {
      const desk = options.lan.addHost();
      return new Classroom(await startTestServer(desk), await options.lan.launch(desk.within), options);
    }
    const { browser, server } = options.isInsecure ? withInsecureHost(options) : options;
    return new Classroom(await startTestServer(server), await launchBrowser(browser), options);
  }

  get joinUrl(): string {
    return this.#named(this.server.joinUrl);
  }

  get teachUrl(): string {
    return this.#named(this.server.teachUrl);
  }

  async close(): Promise<void> {
    await this.browser.close();
    await this.server.stop();
  }

  /** Opens the link for `count` students at once, and waits until each of them is a node. */
  async join(count: number, url = this.joinUrl, prepare?: Prepare): Promise<Student[]> {
    const joined = await Promise.all(Array.from({ length: count }, () => this.enter(url, prepare)));
    await Promise.all(joined.map((student) => student.is('joined')));
    return joined;
  }

  /**
   * Opens the link for one student, and doesn't wait until it has joined. @param prepare runs before the page
   * loads
   */
  async enter(url = this.joinUrl, prepare: Prepare = async () => {}): Promise<Student> {
    const context = await this.browser.newContext(CALM);
    await context.addInitScript(keepConnections);
    const page = await context.newPage();
    await prepare(page);
    return this.#open(page, url);
  }

  /** @returns a function that kills the process of the student's tab */
  async prepareKill({ page }: Student): Promise<() => Promise<void>> {
    const renderer = await rendererOf(page);
    return async () => {
      const crashed = page.waitForEvent('crash');
      renderer.kill();
      await crashed;
    };
  }

  /** Reopens a killed tab with its session storage, as browsers do: the same node's next incarnation. */
  async reopen({ page: killed }: Student, session: Session): Promise<Student> {
    const page = await killed.context().newPage();
    await page.addInitScript(takeUpSession, session);
    const student = await this.#open(page, killed.url());
    await killed.close();
    return student;
  }

  /** @param prepare runs before the page loads */
  async teach(url = this.teachUrl, prepare?: Prepare): Promise<Page> {
    const context = await this.browser.newContext(CALM);
    await context.addInitScript((everyMs) => {
      window.requestAnimationFrame = (draw) => window.setTimeout(() => draw(performance.now()), everyMs);
      window.cancelAnimationFrame = (frame) => window.clearTimeout(frame);
    }, 1_000 / FRAMES_A_SECOND);
    const page = await context.newPage();
    await prepare?.(page);
    await page.goto(url);
    return page;
  }

  /** Opens a lab's editor in another tab of this student's browser. */
  async openEditor({ page }: Student, lab: string): Promise<Page> {
    const editor = await page.context().newPage();
    await editor.goto(new URL(`/write/${lab}`, this.joinUrl).href);
    await editor.waitForFunction(() => 'write' in (window.netsplit ?? {}));
    return editor;
  }

  /** Opens the recording of a teacher's page at its end. That of a long lesson takes a while. */
  async replay(teacher: Page): Promise<Page> {
    const showClass = teacher.getByRole('button', { name: TEACHER.classPanel });
    // In the live class, the panel's own tab is only there once the panel is open.
    await showClass
      .or(teacher.getByRole('button', { name: LIVE.students, exact: true }))
      .first()
      .click();
    const patiently = { timeout: 240_000 };
    const download = teacher.waitForEvent('download', patiently);
    await teacher.getByRole('button', { name: ROOM.exportRecording }).click();
    const replay = await (await this.browser.newContext()).newPage();
    await replay.goto(`${this.server.origin}/replay`);
    await replay.locator('input[type=file]').setInputFiles(await (await download).path());
    await replay.getByLabel(REPLAY.moment).press('End', patiently);
    return replay;
  }

  #named(url: string): string {
    return this.#isInsecure ? Object.assign(new URL(url), { hostname: INSECURE_HOST }).href : url;
  }

  async #open(page: Page, url: string): Promise<Student> {
    const student = new Student(page);
    this.students.push(student);
    await page.goto(url);
    return student;
  }
}

function withInsecureHost({ browser, server }: ClassroomOptions): ClassroomOptions {
  return {
    browser: { ...browser, args: [...(browser?.args ?? []), `--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`] },
    server: { ...server, args: [...(server?.args ?? []), '--allowed-hosts', INSECURE_HOST] },
  };
}

/** A tab's session storage, which the browser gives back when it restores the tab. */
export type Session = Readonly<Record<string, string>>;

/** Runs in the page. */
function readSession(): Session {
  return { ...sessionStorage };
}

/** Runs in a restored page before its own code. */
function takeUpSession(session: Session): void {
  for (const [key, value] of Object.entries(session))
    if (sessionStorage.getItem(key) === null) sessionStorage.setItem(key, value);
}

/** Waits until a teacher's page shows this student's node in this state, which is one of `LOOK_WORDS`. */
export async function waitForShownState(page: Page, student: Student, state: string): Promise<void> {
  const { name } = await student.call('self');
  await showNetwork(page);
  await faces(page)
    .getByRole('button', { name: TEACHER.nodeInState(name, state) })
    .waitFor({ timeout: STEP_MS });
}

declare global {
  interface Window {
    /** The page's real peer connections, for tests that count them or break one. */
    testConnections?: { made(): number; unclosed(): number; closeOne(): boolean };
  }
}

/** Runs in each page before its own code, and remembers the connections that it makes. */
function keepConnections(): void {
  const made: RTCPeerConnection[] = [];
  const Real = window.RTCPeerConnection;
  window.RTCPeerConnection = class extends Real {
    constructor(...given: ConstructorParameters<typeof Real>) {
      super(...given);
      made.push(this);
    }
  };
  window.testConnections = {
    made: () => made.length,
    unclosed: () => made.filter(({ signalingState }) => signalingState !== 'closed').length,
    closeOne() {
      const open = made.find(({ connectionState }) => connectionState === 'connected');
      open?.close();
      return open !== undefined;
    },
  };
}

/** Functions of the console itself. Use `run` for nested ones, such as `live.add`. */
type Call = Exclude<keyof NetsplitConsole, 'board' | 'lab' | 'live'>;

/** One node of the class, used as a curious student would: through its console. */
export class Student {
  readonly page: Page;
  /** The page's errors. Tests assert that there are none. */
  readonly errors: string[] = [];
  readonly #console: string;
  readonly #thread: Pick<Worker, 'evaluate'>;

  /** @param simulated where a simulated student lives; by default, it's the tab's own node */
  constructor(page: Page, simulated?: { readonly worker: Worker; readonly seat: number }) {
    this.page = page;
    this.#thread = simulated?.worker ?? page;
    this.#console = simulated ? `classmates[${simulated.seat}]` : 'window.netsplit';
    page.on('pageerror', (error) => this.errors.push(String(error)));
    page.on('console', (message) => {
      if (message.type() === 'error') this.errors.push(message.text());
    });
  }

  /** Runs on the node's thread, so `act` can only use the node's console and `arg`, which must be JSON. */
  run<Answer, Arg = undefined>(
    act: (netsplit: NetsplitConsole, arg: Arg) => Answer | Promise<Answer>,
    arg?: Arg,
  ): Promise<Answer> {
    return this.#thread.evaluate(`(${act})(${this.#console}, ${JSON.stringify(arg)})`);
  }

  async call<Name extends Call>(
    name: Name,
    ...args: Parameters<NetsplitConsole[Name]>
  ): Promise<Awaited<ReturnType<NetsplitConsole[Name]>>> {
    const answer: unknown = await this.#thread.evaluate(`${this.#console}.${name}(...${JSON.stringify(args)})`);
    return answer as Awaited<ReturnType<NetsplitConsole[Name]>>;
  }

  /** Calls `ask` until it returns something other than false, null or undefined, and returns that. */
  until<Answer, Arg = undefined>(
    what: string,
    ask: (netsplit: NetsplitConsole, arg: Arg) => Answer | Promise<Answer>,
    arg?: Arg,
    deadlineMs = STEP_MS,
  ): Promise<NonNullable<Exclude<Awaited<Answer>, false>>> {
    const question = () => this.run(ask, arg) as Promise<Awaited<Answer>>;
    return until(question, { what, deadlineMs, everyMs: POLL_MS }, () => this.run(ask, arg));
  }

  /** Waits until the node is in this state. */
  async is(state: string): Promise<void> {
    await this.until(`a node that is ${state}`, (net, wanted) => net.self().state === wanted, state);
  }

  /** Waits until exactly `count` links are open, and returns when that was, by this tab's clock. */
  hasOpenLinks(count: number, timeout = STEP_MS): Promise<number> {
    return this.until(
      `${count} open links`,
      (net, wanted) =>
        net.peers().filter(({ link }) => link === 'open').length === wanted &&
        performance.timeOrigin + performance.now(),
      count,
      timeout,
    );
  }

  session(): Promise<Session> {
    return this.page.evaluate(readSession);
  }

  async hasDelivered(...ids: readonly string[]): Promise<void> {
    await this.until(
      `${ids.length} broadcasts`,
      (net, wanted) => {
        const delivered = new Set(net.delivered().map(({ id }) => id));
        return wanted.every((id) => delivered.has(id));
      },
      ids,
    );
  }
}

/** Waits until every two of them have an open link. */
export async function fullMesh(students: readonly Student[], timeout = STEP_MS): Promise<void> {
  await Promise.all(students.map((student) => student.hasOpenLinks(students.length - 1, timeout)));
}

export function idsOf(students: readonly Student[]): Promise<NodeId[]> {
  return Promise.all(students.map(async (student) => (await student.call('self')).id!));
}

/** A student in a browser that no classroom owns. */
export async function studentIn(browser: Browser, joinUrl: string): Promise<Student> {
  const student = new Student(await (await browser.newContext()).newPage());
  await student.page.goto(joinUrl);
  return student;
}

/** Two of them, linked to each other. */
export async function pairAt(joinUrl: string, browser: Browser): Promise<[Student, Student]> {
  const pair = await Promise.all([studentIn(browser, joinUrl), studentIn(browser, joinUrl)]);
  await fullMesh(pair);
  return pair;
}

/** The ids of all nodes to which this student has an open link, sorted. */
export async function openLinks(student: Student): Promise<string[]> {
  const peers = await student.call('peers');
  return peers
    .filter((peer) => peer.link === 'open')
    .map((peer) => peer.id)
    .sort();
}
