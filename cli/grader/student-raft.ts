import type { Raft } from '#src/protocols/raft/contract.ts';
import { studentRaft } from '#src/workshop/student-code/raft/calls.ts';
import { refuseAsync } from '#client/sandbox/script.ts';
import guestScript from './guest/raft.ts?sandboxed';
import { QuickJsSandbox } from './sandbox/sandbox.ts';

/** The largest Raft cluster in any of the grader's runs. */
const MAX_NODES = 5;

export interface StudentRaft {
  readonly raft: Raft;
  readonly sandbox: QuickJsSandbox;
}

/** A Raft for the simulator whose nodes run a student's file in QuickJS. Call `sandbox.beginRun()` before each run. */
export async function loadStudentRaft(file: string, text: string): Promise<StudentRaft> {
  const code = { [file]: text };
  // A simulation can't wait for promises, so this throws if the code has `async`.
  refuseAsync(code);
  const sandbox = await QuickJsSandbox.open({ guestScript, code, loadArguments: [], maxNodes: MAX_NODES });
  return { raft: studentRaft((host) => sandbox.connect(host.self)), sandbox };
}
