import { carryOut, crdtIn, type Exports, type Method } from '#src/workshop/student-code/crdt/calls.ts';
import type { CrdtCaller } from '#src/workshop/projects/build-crdt/checked-crdt.ts';
import type { Crdt, CrdtAction, CrdtType } from '#src/workshop/student-code/crdt/contract.ts';
import { replayField } from '#src/workshop/projects/build-crdt/replay.ts';
import { type CheckOptions, checkSteps } from '#src/workshop/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';
import { compileCrdt, problemOf } from '../compile.ts';
import type { CrdtReport, ReplayCrdtRequest, ReplayReport, TryCrdtRequest } from '../crdt-requests.ts';
import { resetLoopGuard } from '../loop-guard.ts';

/** What the sandbox's worker does with a student's CRDTs. */

const BUSY_EVERY_MS = 1_000;

export function checkOptionsOf(code: string): CheckOptions {
  const runFile = compileCrdt(code);
  const load = (): CrdtCaller => {
    const exports = runFile();
    return (type, method, args) => {
      resetLoopGuard();
      return carryOut(exports, type, method, args);
    };
  };
  return { load, problemOf };
}

export async function tryCrdt({ code }: TryCrdtRequest, report: (report: CrdtReport) => void): Promise<void> {
  try {
    const options = checkOptionsOf(code);
    const numbers = CRDT_STEPS.map((_, i) => i + 1);
    for await (const [step, result] of checkSteps(numbers, () => options)) if (result) report({ step, ...result });
    report({ isOver: true });
  } catch (error) {
    report({ problem: problemOf(error) });
  }
}

/** Reports once for each field of the shared board, in their order, unless the file itself can't be run. */
export function replayCrdt({ code, fields }: ReplayCrdtRequest, report: (report: ReplayReport) => void): void {
  let reportedAt = performance.now();
  const beforeCall = () => {
    // Each call gets a fresh budget of steps, because the board may have any number of edits to replay.
    resetLoopGuard();
    if (performance.now() - reportedAt < BUSY_EVERY_MS) return;
    reportedAt = performance.now();
    report({ isBusy: true });
  };
  try {
    const exports = compileCrdt(code)();
    for (const { type, edits } of fields) {
      try {
        report({
          outcome:
            exports[type] === undefined ? null : replayField(instrumented(exports, type, beforeCall), type, edits),
        });
      } catch (error) {
        report({ stopped: problemOf(error) });
      }
    }
  } catch (error) {
    report({ problem: problemOf(error) });
  }
}

function instrumented(exports: Exports, type: CrdtType, beforeCall: () => void): Crdt<unknown, CrdtAction> {
  const crdt = crdtIn(exports, type);
  const callOf =
    (method: Method) =>
    (...args: unknown[]): unknown => {
      beforeCall();
      return Reflect.apply(crdt[method], crdt, args);
    };
  return { start: callOf('start'), edit: callOf('edit'), merge: callOf('merge'), value: callOf('value') };
}
