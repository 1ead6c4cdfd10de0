import { readdirSync } from 'node:fs';
import { basename, join, posix, relative } from 'node:path';
import { compileFunction } from 'node:vm';
import { type Plugin, rolldown } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';
import { transform } from 'sucrase';
import { compileModule } from 'svelte/compiler';
import { REPOSITORY } from '../repository.ts';

/**
 * The product's modules, compiled once, and run anew for each page. So each page has its own module state and its own
 * globals, and a reload forgets both, as in a browser. Only the core is run once and shared: it's pure.
 */

/** The names that mean something else in each page. `globals.ts` has their values. */
export const GLOBAL_NAMES = [
  ...['globalThis', 'window', 'self', 'document', 'navigator', 'location', 'origin', 'matchMedia'],
  ...['addEventListener', 'removeEventListener', 'reportError', 'Element'],
  ...['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'requestAnimationFrame', 'cancelAnimationFrame'],
  ...['queueMicrotask', 'performance', 'Date', 'Math', 'crypto', 'AbortSignal'],
  ...['localStorage', 'sessionStorage', 'IDBKeyRange'],
  ...['MessageChannel', 'MessagePort', 'BroadcastChannel', 'Worker', 'WebSocket', 'fetch'],
] as const;

export type Globals = { readonly [Name in (typeof GLOBAL_NAMES)[number]]: unknown };

/** Modules that only a browser or a real machine can run. The page supplies something in their place. */
const REPLACED = {
  dataChannels: /\/webrtc\/data-channels\.ts$/,
  idb: /^idb$/,
  automerge: /\/load-automerge\.ts$/,
  loro: /\/load-loro\.ts$/,
  machine: /^node:/,
  workerAddress: /\?worker&url$/,
};

/** These throw once they have arrived. Students' code needs a real sandbox, and the console's help is no part of a lesson. */
const ABSENT = /\/sandbox\/(sandbox|own-player|own-crdt)\.ts$|\/console-help\.ts$/;

export type Replaced = keyof typeof REPLACED;

/** The core's packages. They keep nothing that depends on a page. */
const SHARED_PACKAGES = /^(valibot|yaml|yjs|lib0|@msgpack|@noble)(\/|$)/;

/** The script of each worker. A worker's name seeds its delays, so another name would give other runs. */
export const WORKERS = {
  classmates: 'client/session/simulated/simulated-students-worker.ts',
  simulator: 'client/session/loading/simulator-worker.ts',
};

const PAGES_FOLDER = 'test/support/virtual/pages';

type Exports = Record<string, unknown>;
type Factory = (exports: Exports, require: (specifier: string) => unknown, ...globals: unknown[]) => void;

/** What the loader needs of a page. */
export interface ModuleHost {
  readonly globals: Globals;
  replace(kind: Replaced, specifier: string): unknown;
  /** Resolves once a module that is loaded by `import()` has arrived. */
  download(path: string): Promise<void>;
}

export class Product {
  readonly #code: ReadonlyMap<string, string>;
  readonly #packages: ReadonlyMap<string, unknown>;
  readonly #factories = new Map<string, Factory>();
  readonly #core = new Map<string, Exports>();
  /** How many modules are being run right now. A `require` outside of them was an `import()`. */
  #depth = 0;
  /** The core has `import()`s too, for labs and puzzles. They're downloads of the page that is running. */
  hostOfCore: () => ModuleHost | null = () => null;

  private constructor(code: ReadonlyMap<string, string>, packages: ReadonlyMap<string, unknown>) {
    this.#code = code;
    this.#packages = packages;
  }

  /** Compiles the sources as they are now, which takes about a second. */
  static async compile(): Promise<Product> {
    const pages = readdirSync(join(REPOSITORY, PAGES_FOLDER)).map((name) => `${PAGES_FOLDER}/${name}`);
    const bundle = await rolldown({
      cwd: REPOSITORY,
      input: [...pages, ...Object.values(WORKERS), 'src/node/runtime/key-pair.ts'],
      platform: 'browser',
      resolve: { conditionNames: ['production', 'browser', 'import', 'default'] },
      transform: { define: { 'import.meta.url': JSON.stringify('http://class.test/') } },
      plugins: [leaveOut, runes, viteImportGlobPlugin({ root: REPOSITORY })],
      checks: { pluginTimings: false },
    });
    const { output } = await bundle.generate({
      format: 'cjs',
      preserveModules: true,
      preserveModulesRoot: REPOSITORY,
      entryFileNames: '[name].ts',
      exports: 'named',
      dynamicImportInCjs: false,
      strict: true,
    });
    await bundle.close();
    const chunks = output.filter((file) => file.type === 'chunk');
    const names = new Set(chunks.flatMap(({ imports }) => imports).filter((name) => SHARED_PACKAGES.test(name)));
    const packages = await Promise.all(
      [...names].map(async (name) => [name, await import(/* @vite-ignore */ name)] as const),
    );
    return new Product(new Map(chunks.map(({ fileName, code }) => [fileName, code])), new Map(packages));
  }

  /** @returns what runs a module in that page, unless it has run there before, and gives its exports */
  loaderFor(host: ModuleHost): (path: string) => unknown {
    const modules = new Map<string, Exports>();
    const globals = GLOBAL_NAMES.map((name) => host.globals[name]);
    const load = (path: string): unknown =>
      isCore(path) ? this.loadCore(path) : this.#run(path, modules, globals, load, () => host);
    return load;
  }

  readonly loadCore = (path: string): unknown =>
    this.#run(path, this.#core, [], this.loadCore, () => this.hostOfCore());

  #run(
    path: string,
    modules: Map<string, Exports>,
    globals: readonly unknown[],
    load: (path: string) => unknown,
    host: () => ModuleHost | null,
  ): Exports {
    const known = modules.get(path);
    if (known) return known;
    const exports = {};
    modules.set(path, exports);
    const require = (specifier: string): unknown => {
      if (this.#packages.has(specifier)) return this.#packages.get(specifier);
      const [kind, replaced] = specifier.split(' ') as [Replaced, string?];
      if (replaced !== undefined) return host()!.replace(kind, replaced);
      const imported = posix.join(path, '..', specifier);
      if (this.#depth > 0) return load(imported);
      return Promise.resolve(host()?.download(imported)).then(() => load(imported));
    };
    this.#depth += 1;
    try {
      this.#factoryOf(path)(exports, require, ...globals);
    } finally {
      this.#depth -= 1;
    }
    return exports;
  }

  #factoryOf(path: string): Factory {
    const code = this.#code.get(path);
    if (code === undefined) throw new Error(`the virtual class has no module ${path}`);
    const parameters = ['exports', 'require', ...(isCore(path) ? [] : GLOBAL_NAMES)];
    // In a block, so that a module may declare a name that is also a global's.
    const factory =
      this.#factories.get(path) ??
      (compileFunction(`'use strict';{${code}\n}`, parameters, { filename: path }) as Factory);
    this.#factories.set(path, factory);
    return factory;
  }
}

/** The bundler's helpers are pure, too. */
const isCore = (path: string): boolean => path.startsWith('src/') || path.startsWith('_virtual/');

const leaveOut: Plugin = {
  name: 'leave-out',
  resolveId(specifier) {
    if (SHARED_PACKAGES.test(specifier)) return { id: specifier, external: true };
    const [kind] = Object.entries(REPLACED).find(([, pattern]) => pattern.test(specifier)) ?? [];
    return kind === undefined ? null : { id: `${kind} ${specifier}`, external: true };
  },
  load: {
    filter: { id: ABSENT },
    handler: (id) => `throw new Error('${basename(id)} needs a real browser');`,
  },
};

const runes: Plugin = {
  name: 'runes',
  transform: {
    filter: { id: /\.svelte\.ts$/ },
    handler(source, id) {
      const { code } = transform(source, { transforms: ['typescript'], disableESTransforms: true });
      return compileModule(code, { filename: relative(REPOSITORY, id) }).js.code;
    },
  },
};
