import { execFile } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { UsageError } from '../usage.ts';
import { problemWithName } from './names.ts';
import { type Script, shownPath } from './script.ts';

/** The folder that `--labs` names. Each folder in it that has a `lab.ts` is a lab. */

export interface CheckedLab extends Script {
  readonly title: string;
  readonly teaser: string;
}

export type Verdict = { readonly lab: CheckedLab; readonly warning?: string } | { readonly mistake: string };

/** The checker stops an endless loop by itself. These limits are for whatever else may go wrong in it. */
const MAX_CHECK_MS = 120_000;
const MAX_CHECK_MEGABYTES = 1_024;

/** Saved files are found by looking, because `fs.watch` misses some editors' saves, and those on shared drives. */
const LOOK_EVERY_MS = 500;

export class LabFolder {
  /** The last good version of each lab, by its name. */
  readonly labs = new Map<string, CheckedLab>();
  readonly #path: string;
  /** By a lab's name: when each of its files had been saved, at the last look. */
  readonly #savedAt = new Map<string, ReadonlyMap<string, number>>();
  readonly #mistakenFiles = new Map<string, readonly string[]>();

  constructor(path: string) {
    // npm runs scripts in the repository's root, but people name folders from where they are.
    const { npm_package_name: packageName, INIT_CWD: userFolder = '.' } = process.env;
    this.#path = resolve(packageName === 'netsplit' ? userFolder : '.', path);
    if (!statSync(this.#path, { throwIfNoEntry: false })?.isDirectory())
      throw new UsageError(`There’s no folder ${this.#path}. --labs takes the folder that has your labs’ folders.`);
    if (existsSync(join(this.#path, 'lab.ts')))
      throw new UsageError(`${this.#path} is one lab’s folder. --labs takes the folder above it.`);
  }

  get names(): string[] {
    return readdirSync(this.#path).filter((name) => existsSync(join(this.#path, name, 'lab.ts')));
  }

  /** Checks the labs whose files have changed, and prints what came of it. Returns whether `labs` has changed. */
  async update(names = this.names): Promise<boolean> {
    const before = JSON.stringify([...this.labs.values()].map(({ code }) => code));
    for (const name of this.#savedAt.keys())
      if (!names.includes(name)) {
        this.#savedAt.delete(name);
        if (this.labs.delete(name)) console.error(`Your lab ‘${name}’ is gone, so it’s no longer offered.`);
      }
    const waiting = names.filter((name) => this.#hasChanged(name));
    const checkWaiting = async () => {
      for (let name; (name = waiting.shift());) this.#take(name, await this.#check(name));
    };
    await Promise.all(Array.from({ length: availableParallelism() }, checkWaiting));
    return before !== JSON.stringify([...this.labs.values()].map(({ code }) => code));
  }

  /** Calls back whenever a save has changed `labs`. Returns a function that stops watching. */
  watch(onChange: () => void): () => void {
    const look = async () => {
      // A file may vanish while it's looked at. The next look sees what has become of it.
      if (await this.update().catch(() => false)) onChange();
      timer.refresh();
    };
    const timer = setTimeout(() => void look(), LOOK_EVERY_MS);
    return () => clearTimeout(timer);
  }

  /** A lab's files are the scripts in its folder, and all others that its last good version has imported, and the one with its mistake. */
  #hasChanged(name: string): boolean {
    const folder = join(this.#path, name);
    const own = readdirSync(folder).filter((file) => /^\w.*\.(ts|js|json)$/.test(file));
    const files = [
      ...own.map((file) => join(folder, file)),
      ...(this.labs.get(name)?.map.sources.filter((file) => file !== null) ?? []),
      ...(this.#mistakenFiles.get(name) ?? []),
    ];
    const before = this.#savedAt.get(name);
    const now = new Map(files.map((file) => [file, statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0]));
    this.#savedAt.set(name, now);
    const isNew = (file: string) => !before?.has(join(folder, file));
    return own.some(isNew) || [...before!].some(([file, time]) => now.has(file) && now.get(file) !== time);
  }

  async #check(name: string): Promise<Verdict> {
    const folder = join(this.#path, name);
    const problem = problemWithName(name);
    if (problem !== null) return { mistake: `${shownPath(folder)}: ${problem}` };
    const checker = fileURLToPath(import.meta.resolve('#cli/dist/lab-checker.js'));
    const scratch = await mkdtemp(join(tmpdir(), 'netsplit-lab-'));
    const verdictFile = join(scratch, 'verdict.json');
    try {
      const args = [`--max-old-space-size=${MAX_CHECK_MEGABYTES}`, checker, folder, verdictFile];
      await promisify(execFile)(process.execPath, args, { timeout: MAX_CHECK_MS, killSignal: 'SIGKILL' });
      return JSON.parse(await readFile(verdictFile, 'utf8')) as Verdict;
    } catch (error) {
      const [cause = String(error)] = /^.*error.*$/im.exec((error as { stderr?: string }).stderr ?? '') ?? [];
      return { mistake: `${shownPath(join(folder, 'lab.ts'))}: The check of this lab has crashed: ${cause}` };
    } finally {
      await rm(scratch, { recursive: true, force: true });
    }
  }

  #take(name: string, verdict: Verdict): void {
    const former = this.labs.get(name);
    if ('mistake' in verdict) {
      this.#mistakenFiles.set(name, /^.+?\.(?:ts|js|json)(?=:)/.exec(verdict.mistake) ?? []);
      const effect = former ? 'stays as it was before this save' : 'isn’t offered until that is mended';
      return console.error(`${verdict.mistake}\nYour lab ‘${name}’ ${effect}.\n`);
    }
    this.labs.set(name, verdict.lab);
    if (verdict.warning) console.error(verdict.warning);
    console.error(`Your lab ‘${name}’ is ${former ? 'reloaded' : 'loaded'}.\n`);
  }
}
