import type { Raft } from '#src/protocols/raft/contract.ts';
import { studentRaft } from '#src/workshop/student-code/raft/calls.ts';
import { adaptToClass } from '#src/workshop/student-code/raft/in-class.ts';
import { type CodeRunner, type ConnectionOptions, PortTransport } from './port-transport.ts';

/** Lets a live class run on one student's Raft. That code isn't trusted, so every tab runs it in a sandbox. */

interface SandboxedRaftOptions extends Pick<ConnectionOptions, 'runAsStep' | 'onFailed'> {
  readonly sandbox: CodeRunner;
  readonly code: string;
}

/** The node starts `raft` anew for each configuration of the cluster. `end` removes the sandbox. */
export function sandboxedRaft({ code, sandbox, ...rest }: SandboxedRaftOptions): {
  readonly raft: Raft;
  readonly end: () => void;
} {
  const transport = new PortTransport(sandbox);
  const raft = studentRaft((host) =>
    // `readClocks` gives the monotonic clock and the wall clock. A Raft can't read the second, so that is always 0.
    transport.connect({
      createRequest: () => ({ kind: 'play raft', code }),
      readClocks: () => [host.monotonic(), 0],
      ...rest,
    }),
  );
  // `adaptToClass` adds what a live class needs of a Raft, beyond what students are asked to write.
  return { raft: adaptToClass(raft), end: () => transport.remove() };
}
