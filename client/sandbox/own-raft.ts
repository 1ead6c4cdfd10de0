import type { Raft } from '#src/protocols/raft/contract.ts';
import { studentRaft } from '#src/workshop/student-code/raft/calls.ts';
import { fitForClass } from '#src/workshop/student-code/raft/in-class.ts';
import { type CodeRunner, type ConnectionOptions, PortTransport } from './port-transport.ts';

/** A student's Raft plays in a sandbox in everybody's tab, since nobody else has checked it. */

interface OwnRaftOptions extends Pick<ConnectionOptions, 'within' | 'onFailed'> {
  readonly sandbox: CodeRunner;
  readonly code: string;
}

/** @returns a Raft to start in each configuration that this node enters, and a function that removes its sandbox */
export function ownRaft({ code, sandbox, ...rest }: OwnRaftOptions): { readonly raft: Raft; readonly end: () => void } {
  const transport = new PortTransport(sandbox);
  const raft = studentRaft((host) =>
    transport.connect({ order: () => ({ does: 'play raft', code }), clocks: () => [host.monotonic(), 0], ...rest }),
  );
  return { raft: fitForClass(raft), end: () => transport.remove() };
}
