import { setTimeout as delay } from 'node:timers/promises';
import type { Page, JSHandle } from 'playwright-core';
import { PAUSES_MS } from '#client/session/simulated/behaviour.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { type Plan, titleOf } from '#src/lesson/plan/plan.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { Phone } from '../../support/phones/phone.ts';
import { type Classroom, Student } from '../../support/tabs/classroom.ts';
import { part } from '../../support/tabs/parts.ts';
import { press } from '../../support/tabs/press.ts';
import { readyButton, ROUND_MS } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { shoot, type Shot } from '../../support/tabs/camera.ts';
import { ClassWatch, type Glance } from './class-watch.ts';
import { type Naps, PHONE_KINDS, PhoneStudent } from './phone-student.ts';
import { inSeconds, type Report, StepReport } from './report.ts';
import { MAX_WAIT_MS, WaitTimer } from './waits.ts';
import { LAB } from '../../support/tabs/controls.ts';
import type { SimulatedConsole } from '#client/session/simulated/simulated-students.ts';

/** How long the teacher and the sleepy phone take for things. */
export interface Pace extends Naps {
  /** For a screen that is only read. */
  readonly readMs: Milliseconds;
  /** For a step of a class lab, in which everybody writes. */
  readonly writeMs: Milliseconds;
  /** For missing answers and choices. Then the teacher goes on without them. */
  readonly patienceMs: Milliseconds;
  /** Then the teacher ends a round. */
  readonly roundMs: Milliseconds;
}

/** Brisker than a real lesson, in which the teacher also talks. */
export const USUAL_PACE: Pace = {
  readMs: 4_000,
  writeMs: PAUSES_MS.beforeErasing[0],
  patienceMs: 2 * MAX_WAIT_MS,
  roundMs: ROUND_MS,
  awakeMs: 60_000,
  asleepMs: 20_000,
};

const PROJECTOR = { width: 1280, height: 720 };
const LARGE_PROJECTOR = { width: 1920, height: 1080 };

const SEATS_PER_NAP = 12;
const GLANCE_EVERY_MS: Milliseconds = 500;

/** By then, a round has usually got beyond its first step. */
const ROUND_PICTURE_AFTER_MS: Milliseconds = 10_000;

/** A key that has had no effect by then, on a page that isn't busy, is pressed again. */
const KEY_COUNTS_WITHIN_MS: Milliseconds = 5_000;

/** Enough for a round and its new starts. A step that takes longer ends the rehearsal, whatever hangs. */
const MAX_STEP_MS: Milliseconds = 4 * ROUND_MS;

const isRunning = ({ next }: Glance) =>
  [LAB.endRound, LAB.stopWaiting, LAB.leaveBehind].some((label) => label === next);

/** Differs whenever the lesson has moved on. */
const positionOf = (glance: Glance) =>
  [
    glance.at,
    glance.activity?.number,
    glance.activity?.phase,
    glance.moment,
    isRunning(glance) || [glance.next, glance.activity?.kind !== 'question' && glance.activity?.step],
  ].join();

/** A teacher with a clicker, three students on phones, and simulated ones with habits. */
export class RehearsedClass {
  readonly teacher: Teacher;
  readonly students: readonly PhoneStudent[];
  readonly #pace: Pace;
  /** Those of the teacher's page include its worker's. */
  readonly #errors: readonly { readonly page: string; readonly all: () => readonly string[]; reported: number }[];
  readonly #watch: ClassWatch;
  readonly #waits = new WaitTimer();
  readonly #steps = [new StepReport(0, 'The class arrives')];
  readonly #ending = new AbortController();
  readonly #simulated: JSHandle<SimulatedConsole[]>;
  /** What the projector has shown: each screen once, and whether the class played during it. */
  readonly screens = new Map<string, { readonly isPlayed: boolean }>();
  pressCount = 0;
  /** How long the class has played its labs' rounds. */
  playedMs: Milliseconds = 0;
  /** The plan's step in which phones were last put to sleep. */
  #nappedAt = -1;
  #latest: Glance | null = null;

  private constructor(
    teacher: Teacher,
    teachersErrors: string[],
    students: readonly PhoneStudent[],
    simulated: JSHandle<SimulatedConsole[]>,
    pace: Pace,
  ) {
    this.#simulated = simulated;
    this.teacher = teacher;
    this.students = students;
    this.#pace = pace;
    this.#errors = [
      { page: 'The teacher’s page', all: () => teachersErrors, reported: 0 },
      ...students.map(({ kind, phone }) => ({ page: `The ${kind} phone`, all: () => phone.errors, reported: 0 })),
    ];
    this.#watch = new ClassWatch(teacher, () => students.filter(({ isAsleep }) => isAsleep).map(({ id }) => id));
  }

  /** Resolves once all but the latecomers are there. @param size counts the three on phones */
  static async gather(classroom: Classroom, size: number, pace = USUAL_PACE): Promise<RehearsedClass> {
    let errors: string[] = [];
    const teacher = await Teacher.of(classroom, (page: Page) => {
      ({ errors } = new Student(page));
      return page.setViewportSize(PROJECTOR);
    });
    const students: PhoneStudent[] = [];
    for (const kind of PHONE_KINDS)
      students.push(await PhoneStudent.join(kind, await Phone.in(classroom.browser), classroom.joinUrl));
    const joining = teacher.page.evaluateHandle(
      (count) => window.netsplit!.teacher!.classmates(count, { alive: true, habits: true }),
      size - students.length,
    );
    const simulated = await withinStepLimit(joining, 'The simulated students didn’t join');
    return new RehearsedClass(teacher, errors, students, simulated, pace);
  }

  /** It never rejects: if the plan can't be taught to its end, the report has the steps until then, and says why. */
  async teach(plan: Plan, onStep: (step: StepReport) => void = () => {}): Promise<Report> {
    const titles = [...plan.steps.map((item) => titleOf(item, CATALOGUE)), 'The plan is over'];
    let failure: string | null = null;
    const endStep = () => {
      this.#noteWait(this.#waits.end());
      this.#noteErrors();
      this.#step.end();
      onStep(this.#step);
    };
    try {
      await this.teacher.callConsole('plan', [plan]);
      this.#latest = await this.#watch.glance();
      const background = Promise.race([this.#keepWatching(), ...this.students.map((each) => this.#attend(each))]);
      for (const [index, title] of [...titles, null].entries()) {
        await withinStepLimit(Promise.race([this.#teachStep(index - 1), background]), 'It didn’t end');
        if (title === null) break;
        endStep();
        this.#steps.push(new StepReport(index + 1, title));
      }
    } catch (error) {
      failure = `The rehearsal stopped in step ${this.#step.number}. ${String(error)}`;
    }
    this.#ending.abort();
    endStep();
    return { title: plan.title, steps: this.#steps, failure };
  }

  get sleeperCount(): number {
    return this.#watch.sleepers.size;
  }

  get #step(): StepReport {
    return this.#steps.at(-1)!;
  }

  get #now(): Glance {
    return this.#latest!;
  }

  #attend(student: PhoneStudent): Promise<never> {
    const surroundings = {
      watch: this.#watch,
      position: () => (this.#now.activity?.phase === 'play' ? positionOf(this.#now) : null),
      reportLostTap: (sentence: string) => this.#step.add('tap', sentence),
      reportInput: (input: 'votes' | 'moves') => this.#step.countInput(student.kind, input),
    };
    return student.attend(surroundings, this.#pace, this.#ending.signal);
  }

  async #keepWatching(): Promise<never> {
    for (;;) {
      const since = performance.now();
      await delay(GLANCE_EVERY_MS, null, { signal: this.#ending.signal });
      this.#latest = await this.#watch.glance();
      this.#noteScreen(performance.now() - since);
      await this.#startNaps();
      this.#noteWait(this.#waits.see(this.#latest.wait, performance.now()));
      this.#noteErrors();
    }
  }

  /** Habits alone put a sixth of a class to sleep. So in each lab, some more phones lock just as its round has begun. */
  async #startNaps(): Promise<void> {
    const { at, activity } = this.#now;
    if (activity?.phase !== 'play' || activity.kind === 'question' || activity.step === 0 || at === this.#nappedAt)
      return;
    this.#nappedAt = at;
    await this.#simulated.evaluate(
      (consoles, { item, seatsPerNap, asleepMs }) => {
        // Those with habits sit on odd seats.
        for (const student of consoles
          .filter((_, seat) => seat % seatsPerNap === (2 * item) % seatsPerNap)
          .slice(0, consoles.length / seatsPerNap)) {
          void student.sleep();
          setTimeout(() => void student.wake(), asleepMs);
        }
      },
      { item: at, seatsPerNap: SEATS_PER_NAP, asleepMs: this.#pace.asleepMs },
    );
  }

  #noteScreen(shownMs: Milliseconds): void {
    const { at, activity, isLive, isBusy } = this.#now;
    const isPlaying = activity?.phase === 'play';
    if (isPlaying) this.playedMs += shownMs;
    // A team lab's script begins with a step of the kit's own, which the class doesn't see.
    if (isBusy || (isPlaying && activity.kind === 'lab' && activity.step === 0)) return;
    const within = activity?.kind === 'question' ? [] : [activity?.briefedCount, activity?.step];
    this.screens.set([at, activity?.phase, activity?.slide, ...within].join(), { isPlayed: isPlaying || isLive });
  }

  #noteWait(sentence: string | null): void {
    if (sentence !== null) this.#step.add('wait', sentence);
  }

  #noteErrors(): void {
    for (const source of this.#errors)
      for (const error of source.all().slice(source.reported)) {
        this.#step.add('error', `${source.page}: ${error}`);
        source.reported += 1;
      }
  }

  /** Resolves once the plan has left this step, or is over. */
  async #teachStep(index: number): Promise<void> {
    while (this.#now.at === index) {
      const glance = this.#now;
      if (glance.isBusy) await this.#waitUntil(() => !this.#now.isBusy, Infinity);
      else if (isRunning(glance)) await this.#watchRound();
      else {
        await this.#letClassWork(glance);
        await this.#takePicture(glance.next === null ? 'The end' : `Before ‘${glance.next}’`);
        if (glance.next === null) return;
        await this.#moveOn(glance, () => (glance.isLive ? this.#twice(() => this.#pressKey()) : this.#pressKey()));
      }
    }
  }

  async #letClassWork({ activity, isLive }: Glance): Promise<void> {
    const { readMs, writeMs, patienceMs } = this.#pace;
    const isClassWriting = isLive || (activity?.phase === 'play' && activity.kind === 'class lab');
    await delay(isClassWriting ? writeMs : readMs, null, { signal: this.#ending.signal });
    if (activity?.phase === 'ask') await this.#waitUntil(() => this.#now.missingAnswers === 0, patienceMs - readMs);
  }

  /** Resolves once the round has ended, in whatever way. */
  async #watchRound(): Promise<void> {
    const { patienceMs, roundMs } = this.#pace;
    const round = this.#now;
    const hasEnded = () => positionOf(this.#now) !== positionOf(round);
    const offersToGoOn = () => this.#now.next === LAB.stopWaiting;
    const endAt = performance.now() + roundMs;
    const timeLeftMs = () => endAt - performance.now();

    if (await this.#waitUntil(hasEnded, ROUND_PICTURE_AFTER_MS)) return;
    await this.#takePicture('The round runs');
    while (timeLeftMs() > 0 && !hasEnded()) {
      await this.#waitUntil(() => hasEnded() || offersToGoOn(), timeLeftMs());
      if (await this.#waitUntil(() => !offersToGoOn(), Math.min(patienceMs, timeLeftMs()))) continue;
      await this.#takePicture(`Before ‘${LAB.stopWaiting}’`);
      if (offersToGoOn()) await this.#twice(() => this.#pressKey());
      await this.#waitUntil(() => !offersToGoOn(), KEY_COUNTS_WITHIN_MS);
    }
    if (hasEnded()) return;

    this.#step.add('stuck', `The round was still running after ${inSeconds(roundMs)}, so the teacher ended it.`);
    await this.#takePicture('The round doesn’t end');
    // If somebody has to choose, the key wouldn't end the round.
    const end = () => (this.#now.next !== LAB.endRound ? press(this.teacher.page, LAB.endRound) : this.#pressKey());
    await this.#moveOn(round, () => this.#twice(end));
  }

  /** Presses the key until the lesson has moved on from this position. */
  async #moveOn(from: Glance, act = () => this.#pressKey()): Promise<void> {
    const hasMoved = () => positionOf(this.#now) !== positionOf(from);
    while (!hasMoved()) {
      await act();
      await this.#waitUntil(hasMoved, KEY_COUNTS_WITHIN_MS);
      await this.#waitUntil(() => !this.#now.isBusy, Infinity);
      // The page may learn of its own change a moment after it has stopped being busy.
      if (!(await this.#waitUntil(hasMoved, KEY_COUNTS_WITHIN_MS)))
        this.#step.add('tap', `The teacher pressed the key for ‘${from.next}’, and nothing happened.`);
    }
  }

  async #pressKey(): Promise<void> {
    const { page } = this.teacher;
    await readyButton(page).waitFor({ timeout: ROUND_MS });
    await page.keyboard.press('PageDown');
    this.pressCount += 1;
  }

  /** The first press only asks whether the teacher means it. If the lesson has moved on meanwhile, nothing asks. */
  async #twice(pressOnce: () => Promise<void>): Promise<void> {
    await pressOnce();
    const prompt = part(this.teacher.page, 'confirmation').waitFor({ timeout: KEY_COUNTS_WITHIN_MS });
    await prompt.then(pressOnce, () => {});
  }

  /** @returns whether it came true in time */
  async #waitUntil(isTrue: () => boolean, withinMs: Milliseconds): Promise<boolean> {
    const giveUpAt = performance.now() + withinMs;
    while (!isTrue() && performance.now() < giveUpAt)
      await delay(GLANCE_EVERY_MS, null, { signal: this.#ending.signal });
    return isTrue();
  }

  /** Of the first phone, which never sleeps. */
  async #takePicture(caption: string): Promise<void> {
    const step = this.#step;
    const at = inSeconds(step.elapsedMs);
    const [projector, phone] = await Promise.all([
      shoot(this.teacher.page, 'projector'),
      shoot(this.students[0]!.phone.page, 'phone'),
    ]);
    const picture = { caption: `${caption}, at ${at}`, projector: projector.png, phone: phone.png };
    step.addPicture(picture, [...projector.faults, ...(await this.#faultsOnLargeProjector()), ...phone.faults]);
  }

  async #faultsOnLargeProjector(): Promise<Shot['faults']> {
    const { page } = this.teacher;
    await page.setViewportSize(LARGE_PROJECTOR);
    const { faults } = await shoot(page, 'projector');
    await page.setViewportSize(PROJECTOR);
    return faults.map(({ kind, text }) => ({ kind, text: `large ${text}` }));
  }
}

/** A page that hangs never answers Playwright, so only a timer out here can end the wait. */
async function withinStepLimit<Result>(work: Promise<Result>, otherwise: string): Promise<Result> {
  const done = new AbortController();
  const limit = delay(MAX_STEP_MS, null, { signal: done.signal }).then(() => {
    throw new Error(`${otherwise} within ${inSeconds(MAX_STEP_MS)}.`);
  });
  return Promise.race([work, limit]).finally(() => done.abort());
}
