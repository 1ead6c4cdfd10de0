import * as valibot from 'valibot';
import type { AnyLab } from '#src/lab-kit/lab.ts';
import type { Globals, Module } from '#src/student-code/globals.ts';

/** Files outside its own folder that a lab may import. */
const SHARED = import.meta.glob<object>(
  [
    '../../src/lab-kit/{board-lab,board-round,holdings,lab,label,live,property,sources,story,system-models}.ts',
    '../../src/room/lesson/diagram.ts',
    '../../src/vocabulary.ts',
    '../../src/clocks/{clock-sync,lamport-clock,vector-clock}.ts',
    '../../src/network/distribution.ts',
    '../../src/runtime/shuffled.ts',
    '../../src/wire/{frame,signaling-messages}.ts',
    '../../src/merge/{edit,effect,engine,engines,lww,paragraphs,siblings,whole-values,words,crdt/crdt-engine}.ts',
    '../../src/merge/comparison/{aligned-replay,ledger,replay,sentence}.ts',
    '../../src/services/board/*.ts',
  ],
  { eager: true },
);

/**
 * Runs a lab's `lab.ts`, and everything that it imports.
 *
 * @param moduleOf gives the files of the lab's folder by name
 */
export function linkLab(name: string, moduleOf: (file: string) => Module | undefined, globals: Globals): AnyLab {
  const folder = `src/labs/${name}/`;
  const loaded = new Map<string, object>();
  const load = (path: string): object => {
    if (path === 'valibot') return valibot;
    const address = resolved(folder + path);
    const cached = loaded.get(address);
    if (cached) return cached;
    const module = address.startsWith(folder) ? moduleOf(address.slice(folder.length)) : undefined;
    const exports = module ? {} : withFormerExports(sharedModule(address));
    if (!exports) throw new Error(`There’s no ‘${path}’ to import.`);
    loaded.set(address, exports);
    module?.(exports, load, globals);
    return exports;
  };
  return (load('./lab.ts') as { default: AnyLab }).default;
}

/** Code that students have saved, or have handed in, may still import from these former places. */
const MOVED = [
  ['src/labs/', 'src/lab-kit/'],
  ['src/labs/pick-your-model/assumptions.ts', 'src/lab-kit/system-models.ts'],
  ['src/room/', 'src/room/lesson/'],
  ['src/merge/', 'src/merge/comparison/'],
  ['src/labs/the-shared-board/board/', 'src/merge/'],
  ['src/labs/the-shared-board/board/', 'src/merge/comparison/'],
  ['src/labs/the-shared-board/board/', 'src/services/board/'],
  ['src/labs/the-shared-board/board/intent.ts', 'src/merge/edit.ts'],
  ['src/labs/the-shared-board/board/edit.ts', 'src/services/board/messages.ts'],
  ['src/merge/intent.ts', 'src/merge/edit.ts'],
  ['src/services/board/edit.ts', 'src/services/board/messages.ts'],
  ['src/clocks/logical-clocks.ts', 'src/clocks/lamport-clock.ts'],
  ['src/clocks/logical-clocks.ts', 'src/clocks/vector-clock.ts'],
] as const;

function sharedModule(address: string): object | undefined {
  const present = SHARED[`../../${address}`];
  if (present) return present;
  const parts = MOVED.flatMap(([oldPath, newPath]) => SHARED[`../../${address.replace(oldPath, newPath)}`] ?? []);
  return parts.length > 0 ? (Object.assign({}, ...parts) as object) : undefined;
}

/** Adds the former name of a function, which code that students have saved may still import. */
function withFormerExports(module: object | undefined): object | undefined {
  return module && 'areDuplicates' in module ? { ...module, areTwins: module.areDuplicates } : module;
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
