import * as v from 'valibot';
import type { CrdtCaller } from '#src/workshop/projects/build-crdt/checked-crdt.ts';
import { CRDT_FILE } from '#src/workshop/student-code/crdt/contract.ts';
import { type CheckedStep, type CheckOptions, checkSteps } from '#src/workshop/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { UNREADABLE } from '#src/workshop/student-code/mistake.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { BadCode } from '#client/sandbox/script.ts';
import guest from './guest/crdt.ts?sandboxed';
import { type GradingListener, type StepResult, stoppedAt } from './result.ts';
import { dependsOnComputer, Sandbox } from './sandbox/sandbox.ts';

/** Which CRDTs to grade, and how. */
export interface GradeCrdtRequest {
  /** The text of the student's file. */
  readonly crdt: string;
  /** The numbers of the steps to grade, in order. */
  readonly steps: readonly number[];
  /** Seeds the long random sequences of operations, so that a student can’t know them in advance. */
  readonly secret: string;
}

/** Pure functions have nothing to keep apart, so all nodes of a story share one engine. */
const ONLY_NODE = 'crdt' as NodeId;

const replySchema = v.union([v.strictObject({ json: v.string() }), v.strictObject({ mistake: v.string() })]);

/** Plays the stories that the page plays, and reports the result of each step to the listener. */
export async function gradeCrdt(
  { crdt: code, steps, secret }: GradeCrdtRequest,
  listener: GradingListener,
): Promise<void> {
  let current = steps[0]!;
  // Each step gets a new engine, because one type's trouble mustn't cost another type its mark.
  const open = async (number: number): Promise<CheckOptions> => {
    current = number;
    listener.onProgress(steps.indexOf(number) / steps.length);
    const sandbox = await Sandbox.open({ guest, code: { [CRDT_FILE]: code }, load: [], nodes: 1 });
    return { load: () => copyIn(sandbox), problemOf, secret };
  };
  try {
    for await (const [number, checked] of checkSteps(steps, open)) listener.onResult(resultOf(number, checked));
  } catch (error) {
    // The file itself can't be run, so no other step would get any further.
    listener.onResult(stoppedAt(current, 0, error));
  }
}

function resultOf(step: number, checked: CheckedStep | null): StepResult {
  const { needs, type } = CRDT_STEPS[step - 1]!;
  const result = { step, runs: checked?.stories ?? 0, mark: 0, problem: null, finding: null, printed: [] };
  if (checked === null) return { ...result, problem: `This step is checked once step ${needs} is passed.` };
  const { finding } = checked;
  if (finding === null) return { ...result, mark: 1 };
  return {
    ...result,
    finding: { rule: finding.law ?? '', says: finding.says, story: null, lines: [], seed: 0 },
    crdtStory: { type, finding },
  };
}

/** A copy of the student's CRDTs whose functions are called in the sandbox. */
function copyIn(sandbox: Sandbox): CrdtCaller {
  sandbox.beginRun();
  const enter = sandbox.incarnate(ONLY_NODE, null);
  return (type, method, args) => {
    const reply = enter([type, method, args]);
    if (!v.is(replySchema, reply)) throw new Error(UNREADABLE);
    return reply;
  };
}

const problemOf: CheckOptions['problemOf'] = (error) => {
  if (dependsOnComputer(error)) throw error;
  return error instanceof BadCode ? error.problem : { message: (error as Error).message, line: null };
};
