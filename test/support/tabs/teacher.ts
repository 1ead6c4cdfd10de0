import type { Browser, BrowserContextOptions, Page, Worker } from 'playwright-core';
import type { TeacherConsole } from '#client/session/teacher/console-teacher.ts';
import { Student, type Classroom, type Prepare } from './classroom.ts';
import { until } from '../until.ts';

type Orders = TeacherConsole['teacher'];
export type SimulatedOptions = NonNullable<Parameters<Orders['classmates']>[1]>;
export type Observed = ReturnType<Orders['observe']>;

/** The teacher's page, used through its console. */
export class Teacher {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Resolves when the page has joined the room. */
  static async of(classroom: Classroom, prepare?: Prepare): Promise<Teacher> {
    return new Teacher(await classroom.teach(classroom.teachUrl, prepare)).#joined();
  }

  /** The same with a page that draws every frame, as on a teacher's own computer. */
  static async in(browser: Browser, url: string, options?: BrowserContextOptions): Promise<Teacher> {
    const page = await (await browser.newContext(options)).newPage();
    await page.goto(url);
    return new Teacher(page).#joined();
  }

  /** A refusal rejects with its name and its message. */
  async order<Name extends 'links' | 'partition' | 'heal' | 'choose' | 'node'>(
    name: Name,
    ...args: Parameters<Orders[Name]>
  ): Promise<{ version: number }> {
    return (await this.callConsole(name, args)) as { version: number };
  }

  async observe(): Promise<Observed> {
    return (await this.callConsole('observe', [])) as Observed;
  }

  /** Calls any function of the teacher's console. */
  callConsole(name: string, args: readonly unknown[]): Promise<unknown> {
    return this.page.evaluate(
      ([called, text]) => {
        const teacher = window.netsplit!.teacher as unknown as Record<string, (...args: unknown[]) => unknown>;
        return teacher[called!]!(...(JSON.parse(text!) as unknown[]));
      },
      [name, JSON.stringify(args)],
    );
  }

  /** The live class shares an empty text, without slow motion, and the projector shows how it merges. */
  async shareText(): Promise<void> {
    if ((await this.callConsole('live', [])) === null) await this.callConsole('open', ['live']);
    await this.callConsole('live', [{ shares: 'text', lens: 'merge', hopMs: 0 }]);
  }

  /** Waits until this page has its own link to this many nodes. */
  async watches(count: number): Promise<void> {
    const watched = 'netsplit.teacher.observe().nodes.filter(({ watched }) => watched).length';
    await this.#until(`${count} nodes that are watched`, `${watched} === ${count}`);
  }

  /** Starts simulated students: real nodes in this page's worker. Unless the options say so, they only act in labs. */
  async classmates(count: number, options: SimulatedOptions = {}): Promise<Student[]> {
    await this.page.evaluate(`netsplit.teacher.classmates(${count}, ${JSON.stringify(options)}).then(() => {})`);
    return simulatedStudentsIn(this.page, count);
  }

  /** Whether this many nodes have reported to this page that they apply this version of the room's state. */
  isAppliedByNodes(version: number, nodes: number): Promise<boolean> {
    const orders = `netsplit.trace({ limit: 100000 }).filter((event) => event.type === 'order' && event.version === ${version})`;
    return this.page.evaluate(`${orders}.length === ${nodes}`);
  }

  async #joined(): Promise<this> {
    await this.#until('a page that has joined', `netsplit.self().state === 'joined'`);
    return this;
  }

  async #until(what: string, condition: string): Promise<void> {
    await until(() => this.page.evaluate(condition), { what, everyMs: 100 });
  }
}

export function simulatedWorkerOf(page: Page): Promise<Worker> {
  return until(() => page.workers().find((each) => each.url().includes('simulated-students-worker')), {
    what: 'the worker of the simulated students',
  });
}

/** The first `count` simulated students of a page. */
export async function simulatedStudentsIn(page: Page, count: number): Promise<Student[]> {
  if (count === 0) return [];
  const worker = await simulatedWorkerOf(page);
  return Array.from({ length: count }, (_, seat) => new Student(page, { worker, seat }));
}

/** Waits until each of them applies this version of the room's state. */
export async function waitForRoomState(students: readonly Student[], version: number): Promise<void> {
  await Promise.all(
    students.map((student) =>
      student.until(`room state ${version}`, (net, wanted) => net.network().version >= wanted, version),
    ),
  );
}
