import { CRDT_FILE, type CrdtType } from '#src/workshop/student-code/crdt/contract.ts';
import { carryOut, crdtsIn, type Exports, type Method } from '#src/workshop/student-code/crdt/calls.ts';
import { modules, serve } from './transport.ts';

/** Calls the functions of a student's CRDTs. `../grade-crdt.ts` asks for the calls, and judges what they return. */

let exports: Exports;

serve({
  load() {
    exports = crdtsIn(modules.get(CRDT_FILE)!);
  },
  receive: ([type, method, args]: [CrdtType, Method, string]) => carryOut(exports, type, method, args),
});
