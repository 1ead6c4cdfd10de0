import type { Raft } from '#src/protocols/raft/contract.ts';
import { studentRaft } from '#src/workshop/student-code/raft/calls.ts';
import { refuseAsync } from '#client/sandbox/script.ts';
import guest from './guest/raft.ts?sandboxed';
import { Sandbox } from './sandbox/sandbox.ts';

/** The largest group that a run has. */
const MAX_NODES = 5;

export interface StudentRaft {
  readonly raft: Raft;
  readonly sandbox: Sandbox;
}

/** A Raft whose nodes run a student's file in QuickJS. Call `sandbox.beginRun()` before each run. */
export async function openRaft(file: string, text: string): Promise<StudentRaft> {
  const code = { [file]: text };
  refuseAsync(code);
  const sandbox = await Sandbox.open({ guest, code, load: [], nodes: MAX_NODES });
  return { raft: studentRaft((host) => sandbox.connect(host.self)), sandbox };
}
