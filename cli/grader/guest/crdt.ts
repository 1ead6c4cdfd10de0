import { CRDT_FILE, type CrdtType } from '#src/workshop/student-code/crdt/contract.ts';
import { callCrdt, loadCrdts, type CrdtExports, type CrdtMethod } from '#src/workshop/student-code/crdt/calls.ts';
import { modules, serve } from './transport.ts';

/**
 * Runs inside the QuickJS sandbox, and calls the functions of a student's CRDTs. Outside of it, `../grade-crdt.ts` asks
 * for the calls and checks what they return.
 */

let studentExports: CrdtExports;

serve({
  load() {
    studentExports = loadCrdts(modules.get(CRDT_FILE)!);
  },
  receive: ([type, method, argsJson]: [CrdtType, CrdtMethod, string]) =>
    callCrdt(studentExports, type, method, argsJson),
});
