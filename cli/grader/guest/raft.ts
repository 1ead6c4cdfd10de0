import { raftProgram } from '#src/workshop/student-code/raft/host.ts';
import { Stub } from '#src/workshop/student-code/stub.ts';
import { modules, serve, transport } from './transport.ts';

/**
 * Runs inside the QuickJS sandbox, as one node with a student's Raft. The stub delivers the simulator's events to that
 * code, and sends its calls out to `../student-raft.ts`.
 */

let stub: Stub;

serve({
  load() {
    // A Raft is a single file, whatever its name.
    stub = new Stub(transport, raftProgram([...modules.values()][0]!));
  },
  receive: (event) => stub.receive(event),
});
