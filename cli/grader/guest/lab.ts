// This comes first, because it adds globals that the labs' libraries need.
import { modules, serve, transport } from './transport.ts';
import { labProgram } from '#src/workshop/student-code/lab/host.ts';
import { outlineOf } from '#src/workshop/student-code/lab/messages.ts';
import { Stub } from '#src/workshop/student-code/stub.ts';
import { linkLab } from '#client/sandbox/lab-linker.ts';

/** Runs a student's protocol for a lab in QuickJS, for `../student-lab.ts`. */

let stub: Stub;

serve({
  load(lab: string) {
    const program = labProgram((globals) => linkLab(lab, (file) => modules.get(file), globals));
    stub = new Stub(transport, program);
    return outlineOf(program.messages);
  },
  receive: (event) => stub.receive(event),
});
