import * as v from 'valibot';
import type { CrdtCaller } from '#src/projects/build-crdt/checked-crdt.ts';
import { CRDT_FILE } from '#src/projects/build-crdt/contract.ts';
import { type CheckOptions, checkStep } from '#src/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/projects/build-crdt/steps.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { BadCode } from '#client/sandbox/script.ts';
import guest from './guest/crdt.ts?sandboxed';
import { type GradingListener, stoppedAt } from './result.ts';
import { dependsOnComputer, type Enter, Sandbox } from './sandbox/sandbox.ts';

/** Which CRDTs to grade, and how. */
export interface GradeCrdtRequest {
  /** The text of the student's file. */
  readonly crdt: string;
  /** The numbers of the steps to grade, in order. */
  readonly steps: readonly number[];
  /** Seeds the long random sequences of operations, so that a student can’t know them in advance. */
  readonly secret: string;
}

/** The sandbox limits the work of one run. A new run begins after this many calls of the student's functions. */
const CALLS_PER_RUN = 500;

/** Pure functions have nothing to keep apart, so all nodes of a story share one engine. */
const ONLY_NODE = 'crdt' as NodeId;

const replySchema = v.union([v.strictObject({ json: v.string() }), v.strictObject({ mistake: v.string() })]);

/** Plays the stories that the page plays, and reports the result of each step to the listener. */
export async function gradeCrdt(
  { crdt: code, steps, secret }: GradeCrdtRequest,
  listener: GradingListener,
): Promise<void> {
  const passed = new Set<number>();
  for (const [index, number] of steps.entries()) {
    listener.onProgress(index / steps.length);
    const step = CRDT_STEPS[number - 1]!;
    const result = { step: number, runs: 0, mark: 0, problem: null, finding: null, printed: [] };
    if (step.needs !== undefined && !passed.has(step.needs)) {
      listener.onResult({ ...result, problem: `This step is checked once step ${step.needs} is passed.` });
      continue;
    }
    try {
      // Each step gets a new engine, because one type's trouble mustn't cost another type its mark.
      const sandbox = await Sandbox.open({ guest, code: { [CRDT_FILE]: code }, load: [], nodes: 1 });
      const { stories, finding } = checkStep(step, { load: () => copyIn(sandbox), problemOf, secret });
      if (finding === null) passed.add(number);
      listener.onResult({
        ...result,
        runs: stories,
        mark: finding ? 0 : 1,
        finding: finding && { rule: finding.law ?? '', says: finding.says, story: null, lines: [], seed: 0 },
        ...(finding && { crdtStory: { type: step.type, finding } }),
      });
    } catch (error) {
      // The file itself can't be run, so no other step would get any further.
      return listener.onResult(stoppedAt(number, 0, error));
    }
  }
}

/** A copy of the student's CRDTs whose functions are called in the sandbox. */
function copyIn(sandbox: Sandbox): CrdtCaller {
  const beginRun = (): Enter => {
    sandbox.beginRun();
    return sandbox.incarnate(ONLY_NODE, {});
  };
  let enter = beginRun();
  let calls = 0;
  return (type, method, args) => {
    calls += 1;
    if (calls % CALLS_PER_RUN === 0) enter = beginRun();
    const reply = enter('call', type, method, args);
    if (!v.is(replySchema, reply)) throw new Error('It sent something that I can’t read.');
    return reply;
  };
}

const problemOf: CheckOptions['problemOf'] = (error) => {
  if (dependsOnComputer(error)) throw error;
  return error instanceof BadCode ? error.problem : { message: (error as Error).message, line: null };
};
