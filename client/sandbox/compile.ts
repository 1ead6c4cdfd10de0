import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { CRDT_FILE } from '#src/workshop/student-code/crdt/contract.ts';
import type { Raft } from '#src/protocols/raft/contract.ts';
import { loadCrdts, type CrdtExports } from '#src/workshop/student-code/crdt/calls.ts';
import {
  type StudentGlobals,
  type CompiledModule,
  moduleSourceOf,
  PROTOCOL_GLOBALS,
} from '#src/workshop/student-code/globals.ts';
import { studentLab } from '#src/workshop/student-code/lab/calls.ts';
import { labProgram } from '#src/workshop/student-code/lab/host.ts';
import { outlineOf } from '#src/workshop/student-code/lab/messages.ts';
import { studentRaft } from '#src/workshop/student-code/raft/calls.ts';
import { raftProgram } from '#src/workshop/student-code/raft/host.ts';
import type { StudentProgram } from '#src/workshop/student-code/stub.ts';
import { connectDirectly } from './direct-transport.ts';
import { linkLab } from './lab-linker.ts';
import { countTurn, EndlessLoop, insertTurnCounters, resetLoopGuard } from './loop-guard.ts';
import { type CodeProblem, type ProtocolCode, RAFT_FILE } from './requests.ts';
import { StudentCodeError, FILE_AND_LINE, refuseAsync, STUDENTS_FOLDER, toScript } from './script.ts';

/** Compiles and runs students' code, with a guard against endless loops. Only call this in a sandbox or a test. */

/** For simulated runs: the same lab, but with the student's protocol in `code` instead of its own. */
export function compileLab(builtIn: TeamLab, code: ProtocolCode): TeamLab {
  const load = labLoader(builtIn.name, code);
  resetLoopGuard();
  const messageFieldNames = outlineOf(load().messages);
  return studentLab(builtIn, messageFieldNames, () => connectDirectly(load));
}

/** Loads a lab from the text of its unchanged files, because the sandbox can't import them. */
export function builtInLab(name: string, files: ProtocolCode): TeamLab {
  return labLinkerOf(name, files, toScript)(PROTOCOL_GLOBALS);
}

/** For simulated runs: a Raft whose nodes each run a fresh copy of the student's file. */
export function compileRaft(text: string): Raft {
  const load = raftLoader(text);
  return studentRaft(() => connectDirectly(load));
}

/** Each call of the result runs the file afresh, and returns its exports. */
export function compileCrdt(text: string): () => CrdtExports {
  const module = evaluateModule(CRDT_FILE, guardedScript(CRDT_FILE, text));
  return () => {
    resetLoopGuard();
    return loadCrdts(module);
  };
}

/** Each call of the result makes a copy of the protocol for one incarnation of one node. */
export function labLoader(name: string, code: ProtocolCode): () => ReturnType<typeof labProgram> {
  refuseAsync(code);
  const linkWithGlobals = labLinkerOf(name, code, guardedScript);
  return () => labProgram(linkWithGlobals);
}

export function raftLoader(text: string): () => StudentProgram {
  refuseAsync({ [RAFT_FILE]: text });
  const module = evaluateModule(RAFT_FILE, guardedScript(RAFT_FILE, text));
  return () => raftProgram(module);
}

/** Compiles a lab's files. Each call of the result runs them with these globals, and returns the lab they define. */
function labLinkerOf(
  name: string,
  code: ProtocolCode,
  scriptOf: typeof guardedScript,
): (globals: StudentGlobals) => TeamLab {
  const modules = new Map(
    Object.entries(code).map(([file, text]) => [file, evaluateModule(file, scriptOf(file, text))]),
  );
  return (globals) => linkLab(name, (file) => modules.get(file), globals);
}

/** Compiles a file, with a call of `countTurn` in every loop and function. After too many calls, it throws. */
function guardedScript(file: string, text: string): string {
  return toScript(file, text, insertTurnCounters);
}

function evaluateModule(file: string, script: string): CompiledModule {
  const source = `(countTurn) => ${moduleSourceOf(script)}\n//# sourceURL=${STUDENTS_FOLDER}${file}`;
  // reason: running what a student has written is what the sandbox is for.
  return ((0, eval)(source) as (counter: typeof countTurn) => CompiledModule)(countTurn);
}

/** The protocol's line that is running now, such as 'commit.ts:12'. Skips the file that only describes the lab. */
export function currentSourceLine(): string | null {
  const matches = (new Error().stack ?? '').split('\n').flatMap((line) => FILE_AND_LINE.exec(line) ?? []);
  // Each match takes three places: the whole text, the file and the line.
  for (let i = 0; i < matches.length; i += 3)
    if (matches[i + 1] !== 'lab.ts') return `${matches[i + 1]}:${matches[i + 2]}`;
  return null;
}

/** Turns anything that a student's code has thrown into a message with a file and a line. */
export function problemOf(error: unknown): CodeProblem {
  if (error instanceof StudentCodeError) return error.problem;
  const { message = String(error) } = Object(error) as Error;
  return { message, ...sourceLocationOf(error), ...(error instanceof EndlessLoop && { line: error.line }) };
}

/** Where the student's code was when this error was made. */
export function sourceLocationOf(error: unknown): Omit<CodeProblem, 'message'> {
  const [, file = null, line] = FILE_AND_LINE.exec((Object(error) as Error).stack ?? '') ?? [];
  return { file, line: line === undefined ? null : Number(line) };
}
