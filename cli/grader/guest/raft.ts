import { raftProgram } from '#src/workshop/student-code/raft/host.ts';
import { Stub } from '#src/workshop/student-code/stub.ts';
import { modules, serve, transport } from './transport.ts';

/** Runs a student's Raft in QuickJS, for `../student-raft.ts`. */

let stub: Stub;

serve({
  load() {
    stub = new Stub(transport, raftProgram([...modules.values()][0]!));
  },
  receive: (event) => stub.receive(event),
});
