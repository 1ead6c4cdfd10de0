import type { AnyLab } from '#src/labs/lab.ts';
import { type StudentHost, studentHost } from '#src/projects/build-raft/ask-until.ts';
import type { Player, Raft } from '#src/services/raft/contract.ts';
import { countTurn, EndlessLoop, restartTurns, insertTurnCounters } from './guard.ts';
import { linkLab } from './link.ts';
import { type CodeProblem, type ProtocolCode, RAFT_FILE } from './protocol-code.ts';
import { BadCode, PLACE, STUDENTS_FOLDER, toScript } from './script.ts';

export function compileLab(name: string, code: ProtocolCode): AnyLab {
  const lab = linkLab(name, (file) => {
    const text = code[file];
    if (text === undefined) return undefined;
    return (exports, require) =>
      functionOf(file, text, ['exports', 'require', 'countTurn'])(exports, require, countTurn);
  });
  const create: AnyLab['protocol']['create'] = (host) => {
    // A class begins, or a node restarts.
    restartTurns();
    return lab.protocol.create(host);
  };
  return { ...lab, protocol: { ...lab.protocol, create } };
}

/** Each life of each node has its own variables. */
export function compileRaft(text: string): Raft {
  const load = functionOf(RAFT_FILE, text, ['exports', 'countTurn']);
  return (host) => {
    restartTurns();
    const exports: { default?: (host: StudentHost) => Player } = {};
    load(exports, countTurn);
    if (typeof exports.default !== 'function')
      throw new Error('Export your Raft: export default function raft(host) { … }');
    return exports.default(studentHost(host));
  };
}

function functionOf(file: string, text: string, names: readonly string[]): (...given: unknown[]) => void {
  const code = toScript(file, text, (plain) => insertTurnCounters(plain, 'countTurn'));
  // reason: running what a student has written is what the sandbox is for.
  return (0, eval)(`(function (${names.join()}) {${code}\n})\n//# sourceURL=${STUDENTS_FOLDER}${file}`) as never;
}

/** The line of the protocol that is running now. The lab's own files don't count. */
export function lineNow(): string | null {
  const places = (new Error().stack ?? '').split('\n').flatMap((line) => PLACE.exec(line) ?? []);
  for (let i = 0; i < places.length; i += 3)
    if (!['lab.ts', 'story.ts'].includes(places[i + 1]!)) return `${places[i + 1]}:${places[i + 2]}`;
  return null;
}

export function problemOf(error: unknown): CodeProblem {
  if (error instanceof BadCode) return error.problem;
  const { message = String(error), stack = '' } = error as Error;
  const [, file = null, line] = PLACE.exec(stack) ?? [];
  const isEndless = error instanceof EndlessLoop;
  return { message, file, line: isEndless ? error.line : line === undefined ? null : Number(line) };
}
