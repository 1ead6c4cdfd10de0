import { Random } from '../../../node/runtime/random.ts';
import { Mistake } from '../../student-code/mistake.ts';
import { CheckedCrdt, type CrdtCaller, FailedCall } from './checked-crdt.ts';
import { type CrdtFinding, findingOf, describeEvents } from './finding.ts';
import { type Specification, NODE_NAMES } from './specifications.ts';
import { CRDT_STEPS, type CrdtStep } from './steps.ts';
import {
  applyEvent,
  possibleEdits,
  emptyRun,
  possibleEvents,
  runKeyOf,
  MESSAGE_EVENTS,
  describeEvent,
  type CrdtRun,
  type RunEvent,
  type LawViolation,
  violationIn,
} from './run.ts';

/**
 * Looks for a run (a sequence of edits and merges at three nodes) that breaks a student's CRDT, like a bounded model
 * checker. It plays all short runs breadth first, so the first failure that it finds is a shortest one. Then it plays
 * some long random runs, and shrinks a failing one by leaving out events (delta debugging). The steps are those of the
 * project ‘Build a CRDT’, numbered from 1.
 */

const LONG_RUNS = 30;
const LONG_RUN_EVENTS = 40;

export interface CheckOptions {
  /** Makes a fresh copy of the student's file. If the first copy can't be made, `checkStep` throws that error. */
  readonly load: () => CrdtCaller;
  /** Says what the code has thrown, and in which line. */
  readonly problemOf: (error: unknown) => { readonly message: string; readonly line: number | null };
  /** Seeds the random choices of the long runs. */
  readonly secret?: string;
}

export interface CheckedStep {
  /** How many runs were played. */
  readonly runs: number;
  /** The failed run, described for the student. Null if the step is passed. */
  readonly finding: CrdtFinding | null;
}

/**
 * Checks the steps with these numbers, in order. A step's result is null if its `requiredStep` hasn't passed.
 *
 * @param prepareStep makes the student's file ready for this step
 */
export async function* checkSteps(
  stepNumbers: readonly number[],
  prepareStep: (number: number) => CheckOptions | Promise<CheckOptions>,
): AsyncGenerator<readonly [number: number, result: CheckedStep | null]> {
  const passedSteps = new Set<number>();
  for (const number of stepNumbers) {
    const step = CRDT_STEPS[number - 1]!;
    const isUnlocked = step.requiredStep === undefined || passedSteps.has(step.requiredStep);
    const result = isUnlocked ? checkStep(step, await prepareStep(number)) : null;
    if (result?.finding === null) passedSteps.add(number);
    yield [number, result];
  }
}

export function checkStep(step: CrdtStep, { load, problemOf, secret = '' }: CheckOptions): CheckedStep {
  const crdt = new CheckedCrdt(step.type, load);
  const search = new CrdtSearch(crdt);
  try {
    const failedRun =
      search.playShortRuns(step.specifications, step.depth) ?? search.playLongRuns(step.specifications, secret);
    // Variables outside the CRDT's state can look like any other bug, so they're ruled out before a law is blamed.
    search.currentEvent = null;
    crdt.assertNoHiddenState();
    return { runs: search.runCount, finding: failedRun && findingOf(step, failedRun.run, failedRun.violation) };
  } catch (error) {
    if (!(error instanceof FailedCall)) throw error;
    const { cause, method, call } = error;
    // A `Mistake` is our own message about a broken contract. Anything else was thrown by the student's code.
    const { message, line } = cause instanceof Mistake ? { message: cause.message, line: null } : problemOf(cause);
    const { currentEvent } = search;
    const events = currentEvent
      ? [
          ...describeEvents(currentEvent.runBefore),
          { says: describeEvent(currentEvent.runBefore, currentEvent.event), nodes: [] },
        ]
      : [];
    const finding: CrdtFinding = {
      law: null,
      says:
        cause instanceof Mistake
          ? message
          : `Your ${method} stopped${line === null ? '' : ` at line ${line}`}: ${message}`,
      evidence: method === 'start' ? '' : `The call was ${call}.`,
      line,
      events,
      // All runs of up to `depth` events are played first, shortest first.
      isShortest: events.length <= step.depth + 1,
      results: [],
    };
    return { runs: search.runCount, finding };
  }
}

interface FailedRun {
  readonly run: CrdtRun;
  readonly violation: LawViolation;
}

/** The random draws that pick one event of a long run. Unlike the event, they stay valid when the run is shrunk. */
interface EventDraw {
  /** The node that edits, or null for a message. */
  readonly editingNode: number | null;
  /** From 0 to 1: how far into the list of possible events the chosen one is. */
  readonly fraction: number;
}

class CrdtSearch {
  runCount = 0;
  /** The event that is being played, with the run before it. It explains an error that the student's code throws. */
  currentEvent: CrdtRun['last'] = null;
  readonly #crdt: CheckedCrdt;

  constructor(crdt: CheckedCrdt) {
    this.#crdt = crdt;
  }

  /** Plays every run of up to `depth` events. Of equivalent runs (the same `runKeyOf`), only one is continued. */
  playShortRuns(specifications: readonly Specification[], depth: number): FailedRun | null {
    let runs = specifications.map((specification) => emptyRun(this.#crdt, specification));
    const violation = violationIn(this.#crdt, runs[0]!);
    if (violation) return { run: runs[0]!, violation };
    const seenKeys = new Map(runs.map((run) => [run.specification, new Set([runKeyOf(run)])]));
    for (let length = 1; length <= depth; length++) {
      const longerRuns: CrdtRun[] = [];
      for (const runBefore of runs) {
        const keys = seenKeys.get(runBefore.specification)!;
        for (const event of possibleEvents(runBefore)) {
          this.runCount += 1;
          const { run, violation } = this.#play(runBefore, event);
          if (violation) return { run, violation };
          if (length === depth) continue;
          const key = runKeyOf(run);
          if (!keys.has(key)) longerRuns.push(run);
          keys.add(key);
        }
      }
      runs = longerRuns;
    }
    return null;
  }

  playLongRuns(specifications: readonly Specification[], secret: string): FailedRun | null {
    const random = new Random(`crdt ${secret}`);
    for (let nth = 0; nth < LONG_RUNS; nth++) {
      this.runCount += 1;
      const specification = specifications[nth % specifications.length]!;
      const draws = randomDraws(random);
      const failedRun = this.#playDraws(specification, draws);
      if (failedRun) return this.#shrink(specification, draws, failedRun);
    }
    return null;
  }

  #play(runBefore: CrdtRun, event: RunEvent): { readonly run: CrdtRun; readonly violation: LawViolation | null } {
    this.currentEvent = { runBefore, event };
    const run = applyEvent(this.#crdt, runBefore, event);
    return { run, violation: violationIn(this.#crdt, run) };
  }

  #playDraws(specification: Specification, draws: readonly EventDraw[]): FailedRun | null {
    let runBefore = emptyRun(this.#crdt, specification);
    for (const { editingNode, fraction } of draws) {
      const events = editingNode === null ? MESSAGE_EVENTS : possibleEdits(runBefore, editingNode);
      const event = events[Math.floor(fraction * events.length)];
      if (!event) continue;
      const { run, violation } = this.#play(runBefore, event);
      if (violation) return { run, violation };
      runBefore = run;
    }
    return null;
  }

  /** Leaves out events for as long as something still breaks. */
  #shrink(specification: Specification, draws: readonly EventDraw[], failedRun: FailedRun): FailedRun {
    for (const chunkLength of [8, 4, 2, 1])
      for (let chunkStart = draws.length - chunkLength; chunkStart >= 0; chunkStart--) {
        const fewerDraws = draws.toSpliced(chunkStart, chunkLength);
        const smallerFailedRun = this.#playDraws(specification, fewerDraws);
        if (smallerFailedRun) return this.#shrink(specification, fewerDraws, smallerFailedRun);
      }
    return failedRun;
  }
}

/** Slightly more than half of the events are edits. One node makes most of them, so that its counts get high. */
function randomDraws(random: Random): EventDraw[] {
  const anyNode = () => random.below(NODE_NAMES.length);
  const busiestNode = anyNode();
  return Array.from({ length: LONG_RUN_EVENTS }, () => {
    const editingNode = random.next() < 0.5 ? busiestNode : anyNode();
    return { editingNode: random.next() < 0.55 ? editingNode : null, fraction: random.next() };
  });
}
