import { carryOut, CRDT_GLOBALS, type Exports, type Method } from '#src/projects/build-crdt/calls.ts';
import type { CrdtType } from '#src/projects/build-crdt/contract.ts';
import { modules, serve } from './bridge.ts';

/** Calls the functions of a student's CRDTs. `../grade-crdt.ts` asks for the calls, and judges what they return. */

const exports: Exports = {};

serve({
  load() {
    Object.assign(globalThis, CRDT_GLOBALS);
    for (const module of modules.values()) module(exports, CRDT_GLOBALS.require);
  },

  call: (type: CrdtType, method: Method, args: string) => carryOut(exports, type, method, args),
});
