// This comes first, because it adds globals that the labs' libraries need.
import { modules, serve, transport } from './transport.ts';
import { labProgram } from '#src/workshop/student-code/lab/host.ts';
import { outlineOf } from '#src/workshop/student-code/lab/messages.ts';
import { Stub } from '#src/workshop/student-code/stub.ts';
import { linkLab } from '#client/sandbox/lab-linker.ts';

/**
 * Runs inside the QuickJS sandbox, as one node with a student's protocol for a lab. The stub delivers the simulator's
 * events to that code, and sends its calls out to `../student-lab.ts`.
 */

let stub: Stub;

serve({
  load(labName: string) {
    // `linkLab` runs the lab's files (`modules`), among them the student's, and returns the lab that they define.
    const program = labProgram((globals) => linkLab(labName, (file) => modules.get(file), globals));
    stub = new Stub(transport, program);
    // The simulator is outside the sandbox, and needs to know the types and field names of the student's messages.
    return outlineOf(program.messages);
  },
  receive: (event) => stub.receive(event),
});
