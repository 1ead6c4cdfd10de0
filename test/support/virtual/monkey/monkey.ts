import { CONFIRMATION_MS } from '#src/lesson/lead/next-and-back.ts';
import type { Press } from '#src/lesson/lead/press.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import { votedOf, liveOf } from '#src/room/lesson.ts';
import { SHARED } from '#src/room/live/live-class.ts';
import { type Student, type TeacherWindow, VirtualClass } from '../virtual-class.ts';
import {
  disagreementOnLaptop,
  EVENTUALLY,
  type Invariant,
  logLine,
  openPhones,
  openWindows,
  positionOf,
  Checker,
} from './invariants.ts';
import { type Action, PLANS, type ActionSequence } from './action-sequence.ts';
import { nameOfVoted } from '#src/room/activity/activity.ts';

/** A teacher and a class that do anything at any time. Afterwards all is quiet, and everything has to come right. */

export interface Run {
  readonly hash: string;
  readonly timingHash: string;
  /** The invariants that broke, with what was wrong. */
  readonly broken: ReadonlyMap<Invariant, string>;
  /** What happened, a line for each action. */
  readonly log: readonly string[];
}

const LOOK_EVERY_MS: Milliseconds = 100;

/** Long enough for whatever is on its way, and for sleepers to link again. */
const SETTLING_MS: Milliseconds = 8_000;

/** Longer than the lead waits for anybody, and than the server takes to miss a phone whose battery is flat. */
const EVENTUALLY_MS: Milliseconds = 60_000;

/** The longest lab takes two minutes, and may have to start over. */
const ROUND_MS: Milliseconds = 300_000;

/** After this long, the teacher goes on without the students whom a round waits for. */
const PATIENCE_MS: Milliseconds = 20_000;

const MAX_INSISTING_MS: Milliseconds = 20_000;

const LAPTOP_SLEEPS_MS: readonly Milliseconds[] = [2_000, 8_000, 40_000];

/** The network, the class's panel, and the live class's lenses. */
const VIEW_KEYS = ['v', 'c', 'g', 'k', 'm', 'e'];

export async function play(sequence: ActionSequence): Promise<Run> {
  const room = await VirtualClass.open(sequence.seed);
  try {
    return await new Monkey(room).play(sequence);
  } finally {
    room.world.end();
  }
}

class Monkey {
  readonly #room: VirtualClass;
  readonly #checker: Checker;
  readonly #log: string[] = [];
  /** The windows that can't reach the server, although it may be up. */
  readonly #offline = new Set<TeacherWindow>();

  constructor(room: VirtualClass) {
    this.#room = room;
    this.#checker = new Checker(room, (line) => this.#tell(line));
  }

  async play({ students, plan: name, itemIndex, actions }: ActionSequence): Promise<Run> {
    const { world, teacher } = this.#room;
    for (let seat = 0; seat < students; seat++) this.#scan();
    await this.#pass(3_000);
    const { plan } = PLANS.find((each) => each.name === name)!;
    await teacher.act(({ session }) => session.teach(plan));
    await teacher.choose({ do: 'enter item', index: itemIndex });
    this.#tell(`${students} students are at step ${itemIndex + 1} of ‘${name}’`);
    await this.#pass(500);
    for (const action of actions) {
      const said = await this.#act(action);
      if (said) this.#tell(said);
      await this.#pass(action.waitMs);
    }
    await this.#calmDown();
    const { hash, timingHash } = world;
    return { hash, timingHash, broken: this.#checker.broken, log: this.#log };
  }

  /** @returns what was done. Nothing if that isn't possible now: without its server, for one, no page loads */
  async #act({ kind, pick }: Action): Promise<string | undefined> {
    const room = this.#room;
    const { server } = room;
    const oneOf = <Item>(items: readonly Item[]): Item | undefined => items[pick % items.length];
    const window = oneOf(openWindows(room).filter(({ shows }) => shows.phase.status === 'inside'));
    const student = oneOf(openPhones(room));
    switch (kind) {
      case 'next':
        return window && this.#press(window, 'PageDown');
      case 'next twice':
        return window && `${await this.#press(window, 'PageDown')}, and ${await this.#press(window, 'PageDown')}`;
      case 'insist':
        return this.#insist();
      case 'back':
        return window && this.#press(window, 'PageUp');
      case 'look':
        return window && this.#press(window, oneOf(VIEW_KEYS)!);
      case 'heal all':
        return window && this.#press(window, 'h');
      case 'go to step': {
        const plan = window?.shows.plan;
        if (!plan) return;
        const index = pick % plan.plan.steps.length;
        await this.#confirm(window, { do: 'enter item', index });
        return `${window.title} goes to step ${index + 1}`;
      }
      case 'another button': {
        const button = oneOf(window?.controls?.more ?? []);
        if (!window || !button) return;
        this.#checker.hasLeftPlan = true;
        await this.#confirm(window, button.kind);
        return `${window.title} clicks ‘${button.label}’`;
      }
      case 'list or text': {
        if (!window) return;
        if (!liveOf(window.shows.roomState.lesson)) {
          this.#checker.hasLeftPlan = true;
          await this.#confirm(window, { do: 'open live class' });
        }
        const shares = SHARED[Math.floor(pick / 7) % SHARED.length]!;
        await this.#confirm(window, { do: 'change live class', change: { do: 'set', settings: { shares } } });
        return `${window.title} begins a ${shares} in the live class`;
      }
      case 'take the lead':
        await window?.act(({ session }) => void session.takeLead());
        return window && `${window.title} takes the lead`;
      case 'window offline':
        if (!window) return;
        if (this.#offline.delete(window)) window.line.mend();
        else this.#offline.add(window) && window.line.cut();
        return `${window.title} is ${this.#offline.has(window) ? 'cut off from' : 'back at'} the server`;
      case 'laptop sleeps': {
        const sleepMs = oneOf(LAPTOP_SLEEPS_MS)!;
        room.closeLaptop();
        await room.pass(sleepMs);
        room.openLaptop({ areSocketsDead: sleepMs > 30_000 && this.#offline.size === 0 });
        return `the laptop has slept for ${sleepMs} ms`;
      }
      case 'reload window':
      case 'reload phone': {
        const tab = kind === 'reload window' ? window : student;
        if (!tab || !server.isUp || (tab === window && this.#offline.has(window))) return;
        await tab.close();
        tab.open();
        return `${tab.title} reloads`;
      }
      case 'second window': {
        const second = room.windows.slice(1).find(({ page }) => page.isAlive);
        const options = { isOnOtherComputer: pick % 2 === 1, isTeachLink: pick % 4 >= 2 };
        if (second === undefined) return server.isUp ? `${room.openWindow(options).title} opens` : undefined;
        if (pick % 3 > 0) return;
        await second.close();
        return `${second.title} closes`;
      }
      case 'tap':
        return student && !student.isHidden ? this.#tap(student, pick) : undefined;
      case 'plug':
        if (!student || student.isHidden) return;
        return student.act(({ session }) => {
          const { plugged } = session.snapshot.self;
          if (plugged) session.unplug();
          else session.plug();
          return `${student.title} ${plugged ? 'unplugs' : 'plugs in'}`;
        });
      case 'sleep':
        student?.sleep();
        return student && `${student.title} falls asleep`;
      case 'wake':
        for (const each of openPhones(room)) each.wake();
        return 'all wake up';
      case 'leave':
        await student?.close();
        return student && `${student.title} leaves`;
      case 'flat battery':
        student?.kill();
        return student && `the battery of ${student.title} is flat`;
      case 'join':
        return server.isUp ? `${this.#scan().title} joins` : undefined;
      case 'server':
        if (server.isUp) server.kill();
        else await server.start();
        return server.isUp ? 'the server returns' : 'the server dies';
    }
  }

  async #press(window: TeacherWindow, key: string): Promise<string> {
    const what = key === 'PageDown' ? `Next (${window.nextButton?.label})` : key === 'PageUp' ? 'Back' : key;
    await window.press(key);
    return `${window.title} presses ${what}`;
  }

  /** The teacher keeps pressing ‘Next’ in the leading window, until the open lab has its result or is replaced. */
  async #insist(): Promise<string | undefined> {
    const room = this.#room;
    const window = openWindows(room).find(({ shows }) => shows.leadPlace === 'here' && shows.server === 'connected');
    const openLab = () => (window?.isLoaded ? votedOf(window.shows.roomState.lesson) : null);
    const lab = openLab();
    // A page that has just been reloaded needs the server for the lab's code.
    if (!window || !lab || lab.phase === 'result' || !room.server.isUp || this.#offline.has(window)) return;
    const startedAt = room.world.now;
    this.#tell(`${window.title} keeps pressing Next in ${nameOfVoted(lab)}, from ‘${lab.phase}’`);
    while (openLab()?.id === lab.id && openLab()?.phase !== 'result' && window.shows.leadPlace === 'here') {
      if (room.world.now - startedAt > MAX_INSISTING_MS) {
        const open = openLab()!;
        const [phase, step] = [open.phase, 'step' in open ? open.step : 0];
        const { waitsFor, next, problem } = window.controls ?? {};
        const why = problem ?? waitsFor ?? next?.kind;
        this.#checker.fail(
          'presses of Next reach a result',
          `${nameOfVoted(lab)} is at ‘${phase}’, step ${step}: ${why}`,
        );
        break;
      }
      await window.press('PageDown');
      await this.#pass(CONFIRMATION_MS.min + LOOK_EVERY_MS);
    }
    return `that took ${Math.round(room.world.now - startedAt)} ms`;
  }

  /** Clicks, and does so again if the page asks for that. */
  async #confirm(window: TeacherWindow, button: Press['button']): Promise<void> {
    await window.choose(button);
    await this.#pass(CONFIRMATION_MS.min + 2 * LOOK_EVERY_MS);
    if (window.controls?.confirmation) await window.choose(button);
  }

  /** Students answer, choose and write by themselves. This is whatever else their page offers. */
  #tap(student: Student, pick: number): Promise<string | undefined> {
    return student.act((page) => {
      const { session } = page;
      const { activity, live } = session.snapshot;
      if (live) {
        if (live.shares === 'text') page.edit({ do: 'type', key: TEXT_KEY, position: 0, text: 'so ' });
        else page.moveThing(live.thing?.isOn ? 'off' : 'on');
        return `${student.title} edits the ${live.shares}`;
      }
      if (activity?.phase !== 'ask') return undefined;
      session.answer(activity.answers[pick % activity.answers.length]!);
      return `${student.title} taps an answer`;
    });
  }

  #scan(): Student {
    const student = this.#room.scan();
    student.onLoad = (content) => {
      this.#checker.followMessagesOf(student, content);
      this.#checker.followOrdersOf(content);
    };
    return student;
  }

  async #calmDown(): Promise<void> {
    const room = this.#room;
    const { server, teacher } = room;
    if (!server.isUp) {
      await this.#expect('two windows agree without a server', () => disagreementOnLaptop(room), PATIENCE_MS);
      await server.start();
    }
    for (const { line } of this.#offline) line.mend();
    this.#tell('all wake up and plug in, and all is quiet');
    for (const student of openPhones(room)) {
      student.wake();
      await student.act(({ session }) => session.plug());
    }
    await this.#pass(SETTLING_MS);
    if (!openWindows(room).some(({ id }) => id === server.roomState.lead)) {
      await room.until('the server', () => teacher.shows.server === 'connected');
      this.#tell((await this.#act({ kind: 'take the lead', pick: 0, waitMs: 0 }))!);
    }
    for (const [name, problemIn] of Object.entries(EVENTUALLY))
      await this.#expect(
        name as Invariant,
        () => problemIn(room, this.#checker),
        name === 'a round ends' ? ROUND_MS : EVENTUALLY_MS,
      );
    if (teacher.nextButton === null || this.#checker.broken.size > 0) return;
    if ((await teacher.offers()).guard === 'twice') return;
    const before = positionOf(teacher);
    this.#tell(await this.#press(teacher, 'PageDown'));
    // If a class has shrunk, ‘Play’ asks its question again. That moves it, too. Saving the lesson doesn't.
    await this.#expect(
      'Next goes on',
      () => positionOf(teacher) === before && !teacher.controls?.isSaved && `${teacher.controls?.problem}`,
      EVENTUALLY_MS,
    );
  }

  /** Meanwhile the teacher does what the button asks of them to get a round to its end. */
  async #expect(invariant: Invariant, problem: () => unknown, withinMs: Milliseconds): Promise<void> {
    const { teacher } = this.#room;
    for (let waitedMs = LOOK_EVERY_MS; problem(); waitedMs += LOOK_EVERY_MS) {
      if (waitedMs > withinMs) return this.#checker.fail(invariant, String(problem()));
      await this.#pass(LOOK_EVERY_MS);
      if (invariant !== 'a round ends' || waitedMs % PATIENCE_MS > 0) continue;
      const kind = teacher.nextButton?.kind;
      if (kind !== 'stop waiting' && kind !== 'forward') continue;
      await this.#confirm(teacher, kind);
      this.#tell(`the teacher clicks ‘${kind}’`);
    }
  }

  async #pass(ms: Milliseconds): Promise<void> {
    for (let leftMs = ms; leftMs > 0; leftMs -= LOOK_EVERY_MS) {
      await this.#room.pass(Math.min(leftMs, LOOK_EVERY_MS));
      this.#checker.look();
    }
  }

  #tell(line: string): void {
    this.#log.push(logLine(this.#room, line));
  }
}
