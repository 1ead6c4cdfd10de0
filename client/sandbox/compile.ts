import type { AnyLab } from '#src/lab-kit/lab.ts';
import { type StudentHost, studentHost } from '#src/projects/build-raft/ask-until.ts';
import type { Player, Raft } from '#src/services/raft/contract.ts';
import { countTurn, EndlessLoop, resetLoopGuard, insertTurnCounters } from './loop-guard.ts';
import { linkLab } from './lab-linker.ts';
import { type CodeProblem, type ProtocolCode, RAFT_FILE } from './protocol-code.ts';
import { BadCode, FILE_AND_LINE, STUDENTS_FOLDER, toScript } from './script.ts';
import { upgradeLab } from './upgrade-lab.ts';
import { CRDT_GLOBALS, type Exports } from '#src/projects/build-crdt/calls.ts';
import { CRDT_FILE } from '#src/projects/build-crdt/contract.ts';

/** Compiles and links a lab's files, with a guard against endless loops. Only call this in a sandbox or a test. */
export function compileLab(name: string, code: ProtocolCode): AnyLab {
  const upgraded = upgradeLab(code);
  const lab = linkLab(name, (file) => {
    const text = upgraded[file];
    if (text === undefined) return undefined;
    return (exports, require) =>
      functionOf(file, text, ['exports', 'require', 'countTurn'])(exports, require, countTurn);
  });
  const create: AnyLab['protocol']['create'] = (host) => {
    // A simulated class begins or a node restarts, so the guard against endless loops counts from 0 again.
    resetLoopGuard();
    return lab.protocol.create(host);
  };
  return { ...lab, protocol: { ...lab.protocol, create } };
}

/** Compiles a student's Raft. The module is run again for each incarnation of each node, so they share no variables. */
export function compileRaft(text: string): Raft {
  const load = functionOf(RAFT_FILE, text, ['exports', 'countTurn']);
  return (host) => {
    resetLoopGuard();
    const exports: { default?: (host: StudentHost) => Player } = {};
    load(exports, countTurn);
    if (typeof exports.default !== 'function')
      throw new Error('Export your Raft: export default function raft(host) { … }');
    return exports.default(studentHost(host));
  };
}

/** Compiles a student's CRDTs. Each call of the result runs the file afresh, and returns its exports. */
export function compileCrdt(text: string): () => Exports {
  const load = functionOf(CRDT_FILE, text, ['exports', 'countTurn', ...Object.keys(CRDT_GLOBALS)]);
  return () => {
    resetLoopGuard();
    const exports = {};
    load(exports, countTurn, ...Object.values(CRDT_GLOBALS));
    return exports;
  };
}

function functionOf(file: string, text: string, parameters: readonly string[]): (...args: unknown[]) => void {
  const code = toScript(file, text, (source) => insertTurnCounters(source, 'countTurn'));
  // The inner function lets the code declare names that are also parameters.
  // reason: running what a student has written is what the sandbox is for.
  return (0, eval)(
    `(function (${parameters.join()}) {(() => {${code}\n})()})\n//# sourceURL=${STUDENTS_FOLDER}${file}`,
  ) as never;
}

/** The protocol's line that is running now, such as 'commit.ts:12'. Skips the files that only describe the lab. */
export function lineNow(): string | null {
  const matches = (new Error().stack ?? '').split('\n').flatMap((line) => FILE_AND_LINE.exec(line) ?? []);
  for (let i = 0; i < matches.length; i += 3)
    if (!['lab.ts', 'story.ts'].includes(matches[i + 1]!)) return `${matches[i + 1]}:${matches[i + 2]}`;
  return null;
}

/** Turns anything that a student's code has thrown into a message with a file and a line. */
export function problemOf(error: unknown): CodeProblem {
  if (error instanceof BadCode) return error.problem;
  const { message = String(error), stack = '' } = Object(error) as Error;
  const [, file = null, line] = FILE_AND_LINE.exec(stack) ?? [];
  const isEndless = error instanceof EndlessLoop;
  return { message, file, line: isEndless ? error.line : line === undefined ? null : Number(line) };
}
