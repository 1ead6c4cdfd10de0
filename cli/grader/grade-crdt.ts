import * as v from 'valibot';
import type { CrdtCaller } from '#src/workshop/projects/build-crdt/checked-crdt.ts';
import { CRDT_FILE } from '#src/workshop/student-code/crdt/contract.ts';
import { type CheckedStep, type CheckOptions, checkSteps } from '#src/workshop/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { UNREADABLE } from '#src/workshop/student-code/mistake.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { StudentCodeError } from '#client/sandbox/script.ts';
import guestScript from './guest/crdt.ts?sandboxed';
import { type GradingListener, type StepResult, resultOfError } from './result.ts';
import { mayBeComputersFault, QuickJsSandbox } from './sandbox/sandbox.ts';

/**
 * Grades a student's CRDTs. The project has numbered steps, each for one data type. A step is checked with many
 * sequences of operations and merges, and the student's functions run in a QuickJS sandbox.
 */

export interface GradeCrdtRequest {
  /** The text of the student's file. */
  readonly crdt: string;
  /** The numbers of the steps to grade, in order. */
  readonly steps: readonly number[];
  /** Seeds the long random sequences of operations, so that a student can’t know them in advance. */
  readonly secret: string;
}

/** The student's functions are pure, so all replicas can share one QuickJS interpreter, under this id. */
const SHARED_NODE_ID = 'crdt' as NodeId;

/** What a call into the sandbox returns: the function's result as JSON, or a sentence about the student's mistake. */
const replySchema = v.union([v.strictObject({ json: v.string() }), v.strictObject({ mistake: v.string() })]);

/** Runs the same checks as the project's web page. */
export async function gradeCrdt(
  { crdt: code, steps, secret }: GradeCrdtRequest,
  listener: GradingListener,
): Promise<void> {
  let currentStep = steps[0]!;
  // Each step gets a new sandbox, so that an endless loop in one data type doesn't cost the next its mark.
  const openStep = async (step: number): Promise<CheckOptions> => {
    currentStep = step;
    listener.onProgress(steps.indexOf(step) / steps.length);
    const sandbox = await QuickJsSandbox.open({
      guestScript,
      code: { [CRDT_FILE]: code },
      loadArguments: [],
      maxNodes: 1,
    });
    return { load: () => sandboxedCaller(sandbox), problemOf, secret };
  };
  try {
    for await (const [step, checked] of checkSteps(steps, openStep)) listener.onResult(stepResultOf(step, checked));
  } catch (error) {
    // The file itself can't be run, so no other step would get any further.
    listener.onResult(resultOfError(currentStep, 0, error));
  }
}

/** @param checked null if the step was skipped, because it builds on a step that has failed */
function stepResultOf(step: number, checked: CheckedStep | null): StepResult {
  const { requiredStep, type } = CRDT_STEPS[step - 1]!;
  const result = { step, runs: checked?.runs ?? 0, mark: 0, problem: null, finding: null, printedLines: [] };
  if (checked === null) return { ...result, problem: `This step is checked once step ${requiredStep} is passed.` };
  // A finding is the first mistake that was found: the `law` that it breaks, and a sentence that `says` how.
  const { finding } = checked;
  if (finding === null) return { ...result, mark: 1 };
  return {
    ...result,
    finding: { rule: finding.law ?? '', says: finding.says, counterexample: null, lines: [], seed: 0 },
    crdtCounterexample: { type, finding },
  };
}

/** Loads a fresh copy of the student's code, and returns a function that calls into it. */
function sandboxedCaller(sandbox: QuickJsSandbox): CrdtCaller {
  sandbox.beginRun();
  // The guest is the program inside the sandbox. It gets no dispatcher (null), because CRDTs may make no calls out.
  const callGuest = sandbox.startNode(SHARED_NODE_ID, null);
  return (type, method, args) => {
    const reply = callGuest([type, method, args]);
    if (!v.is(replySchema, reply)) throw new Error(UNREADABLE);
    return reply;
  };
}

/** Describes an error for the student. One that this computer may have caused is rethrown, and so costs no mark. */
const problemOf: CheckOptions['problemOf'] = (error) => {
  if (mayBeComputersFault(error)) throw error;
  return error instanceof StudentCodeError ? error.problem : { message: (error as Error).message, line: null };
};
