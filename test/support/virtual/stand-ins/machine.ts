import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type { Process } from '../process.ts';

/** In place of Node's own modules, as far as the server's store on a disk uses them. */

const FILE_OPERATION_MS = [0.2, 3] as const;

/** @param files their texts, by path. They outlive the process */
export function nodeModulesOf(server: Process, files: Map<string, string>): { readonly [name: string]: object } {
  const inAMoment =
    <Args extends unknown[], Result>(act: (...args: Args) => Result) =>
    (...args: Args) =>
      new Promise<void>((resolve) => server.after(server.between(...FILE_OPERATION_MS), resolve)).then(() =>
        act(...args),
      );
  const read = (path: string): string => {
    const text = files.get(path);
    if (text === undefined) throw Object.assign(new Error(`no such file: ${path}`), { code: 'ENOENT' });
    return text;
  };
  const nothing = inAMoment(() => {});
  return {
    'node:fs/promises': {
      mkdir: nothing,
      open: inAMoment(() => ({ sync: nothing, close: nothing })),
      readdir: inAMoment((folder: string) =>
        [...files.keys()].filter((path) => posix.dirname(path) === folder).map((path) => posix.basename(path)),
      ),
      readFile: inAMoment(read),
      realpath: inAMoment((path: string) => path),
      rename: inAMoment((from: string, to: string) => files.set(to, read(from)).delete(from)),
      rm: inAMoment((path: string) => files.delete(path)),
      writeFile: inAMoment((path: string, text: string) => files.set(path, text)),
    },
    'node:crypto': { createHash, randomUUID: () => server.name },
    'node:path': posix,
    'node:os': { tmpdir: () => '/' },
    'node:timers/promises': { setTimeout: (ms: number) => new Promise<void>((resolve) => server.after(ms, resolve)) },
    // A world has one server at a time, so the folder's lock is always free.
    'node:net': { createServer: () => ({ listen() {}, unref() {}, close: (done: () => void) => done() }) },
    'node:events': { once: nothing },
  };
}
