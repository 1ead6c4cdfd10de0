import * as valibot from 'valibot';
import type { AnyLab } from '#src/lesson/lab-kit/lab.ts';
import type { Globals, Module } from '#src/workshop/student-code/globals.ts';

/** Files outside its own folder that a lab may import. */
const SHARED = import.meta.glob<object>(
  [
    '../../src/lesson/lab-kit/{board-lab,board-round,holdings,lab,label,live,property,sources,story,system-models}.ts',
    '../../src/room/lesson/diagram.ts',
    '../../src/node/vocabulary.ts',
    '../../src/node/clocks/{clock-sync,lamport-clock,vector-clock}.ts',
    '../../src/node/network/distribution.ts',
    '../../src/node/runtime/shuffled.ts',
    '../../src/node/wire/{frame,signaling-messages}.ts',
    '../../src/protocols/merge/{edit,effect,engine,engines,last-write-wins,paragraphs,siblings,whole-values,words,crdt/crdt-engine}.ts',
    '../../src/protocols/merge/comparison/{aligned-replay,ledger,replay,sentence}.ts',
    '../../src/protocols/board/*.ts',
  ],
  { eager: true },
);

/**
 * Runs a lab's `lab.ts`, and everything that it imports.
 *
 * @param moduleOf gives the files of the lab's folder by name
 */
export function linkLab(name: string, moduleOf: (file: string) => Module | undefined, globals: Globals): AnyLab {
  const folder = `src/course/labs/${name}/`;
  const loaded = new Map<string, object>();
  const load = (path: string): object => {
    if (path === 'valibot') return valibot;
    const address = resolved(folder + path);
    const cached = loaded.get(address);
    if (cached) return cached;
    const module = address.startsWith(folder) ? moduleOf(address.slice(folder.length)) : undefined;
    const exports = module ? {} : SHARED[`../../${address}`];
    if (!exports) throw new Error(`There’s no ‘${path}’ to import.`);
    loaded.set(address, exports);
    module?.(exports, load, globals);
    return exports;
  };
  return (load('./lab.ts') as { default: AnyLab }).default;
}

/** The same path without `.` and `..`. QuickJS has no `URL` that could do this. */
function resolved(path: string): string {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.') parts.push(part);
  }
  return parts.join('/');
}
