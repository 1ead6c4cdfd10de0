import { callCrdt, exportedCrdt, type CrdtExports, type CrdtMethod } from '#src/workshop/student-code/crdt/calls.ts';
import type { CrdtCaller } from '#src/workshop/projects/build-crdt/checked-crdt.ts';
import { replayText, type TextCrdt } from '#src/workshop/projects/build-crdt/replay.ts';
import { type CheckOptions, checkSteps } from '#src/workshop/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { compileCrdt, problemOf } from '../compile.ts';
import type { CrdtReport, ReplayCrdtRequest, ReplayReport, TryCrdtRequest } from '../crdt-requests.ts';
import { resetLoopGuard } from '../loop-guard.ts';

/** Handles the requests about a student's CRDTs inside the sandbox's worker: testing them, and replaying edits. */

/** The page stops a worker that reports nothing, so a long replay says this often that it's still busy. */
const BUSY_REPORT_EVERY_MS = 1_000;

/** Compiles a student's file for `checkSteps`. Each call of the code gets a fresh budget against endless loops. */
export function checkOptionsOf(code: string): CheckOptions {
  const evaluateFile = compileCrdt(code);
  const load = (): CrdtCaller => {
    const exports = evaluateFile();
    return (type, method, args) => {
      resetLoopGuard();
      return callCrdt(exports, type, method, args);
    };
  };
  return { load, problemOf };
}

/** Tests the code in each step of the project ‘Build a CRDT’, and reports on each step that was checked. */
export async function tryCrdt({ code }: TryCrdtRequest, report: (report: CrdtReport) => void): Promise<void> {
  try {
    const options = checkOptionsOf(code);
    const stepNumbers = CRDT_STEPS.map((_, i) => i + 1);
    for await (const [step, result] of checkSteps(stepNumbers, () => options)) if (result) report({ step, ...result });
    report({ isOver: true });
  } catch (error) {
    report({ problem: problemOf(error) });
  }
}

export function replayCrdt({ code, edits }: ReplayCrdtRequest, report: (report: ReplayReport) => void): void {
  let reportedAt = performance.now();
  const beforeCall = () => {
    // Each call gets a fresh budget against endless loops, because the board may have any number of edits to replay.
    resetLoopGuard();
    if (performance.now() - reportedAt < BUSY_REPORT_EVERY_MS) return;
    reportedAt = performance.now();
    report({ isBusy: true });
  };
  try {
    const exports = compileCrdt(code)();
    report({ outcome: exports.text === undefined ? null : replayText(withBeforeCall(exports, beforeCall), edits) });
  } catch (error) {
    report({ problem: problemOf(error) });
  }
}

function withBeforeCall(exports: CrdtExports, beforeCall: () => void): TextCrdt {
  const crdt = exportedCrdt(exports, 'text');
  const wrap =
    (method: CrdtMethod) =>
    (...args: unknown[]): unknown => {
      beforeCall();
      return Reflect.apply(crdt[method], crdt, args);
    };
  return { start: wrap('start'), edit: wrap('edit'), merge: wrap('merge'), value: wrap('value') };
}
