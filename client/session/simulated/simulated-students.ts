import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { NetsplitConsole } from '../student/console/console.ts';
import type { ClassmateView, Outcome } from './calls.ts';
import { checkedSettings, type ClassmateSettings, loadClassmates, NO_CLASSMATES, saveClassmates } from './settings.ts';
import type { ClassmateWorker } from './worker-host.ts';

type Async<Calls> = {
  readonly [Name in keyof Calls]: Calls[Name] extends (...args: infer Args) => infer Answer
    ? (...args: Args) => Promise<Awaited<Answer>>
    : Async<Calls[Name]>;
};

/** A simulated student's console. It lives on another thread, so every call but `self` returns a promise. */
export type ClassmateConsole = Pick<NetsplitConsole, 'self'> & Async<Omit<NetsplitConsole, 'self'>>;

export interface ClassmatesOptions {
  readonly room: RoomCode;
  /** The id of the page's observer. */
  readonly owner: () => NodeId;
  readonly changed: () => void;
}

/** The teacher's page's handle on its simulated students. They live in a worker, which starts with the first of them. */
export class Classmates {
  settings = NO_CLASSMATES;
  readonly #options: ClassmatesOptions;
  #worker: Promise<ClassmateWorker> | null = null;
  #views: readonly ClassmateView[] = [];
  #viewsById = new Map<NodeId, ClassmateView>();
  #changesUnderWay = 0;

  constructor(options: ClassmatesOptions) {
    this.#options = options;
  }

  /** Undefined unless that node is one of this page's simulated students. */
  viewOf(id: NodeId): ClassmateView | undefined {
    return this.#viewsById.get(id);
  }

  /** How many are on their way, and not yet among the room's `nodes`. Latecomers don't count. */
  countMissing(nodes: readonly NodeId[]): number {
    const unseated = this.#changesUnderWay > 0 ? Math.max(0, this.settings.count - this.#views.length) : 0;
    return unseated + this.#views.filter(({ self, isExpected }) => isExpected && !nodes.includes(self.id)).length;
  }

  /** Starts those that ran here before a reload, or that the lobby asked for. */
  restore(): void {
    const stored = loadClassmates(this.#options.room);
    // If the room rejects them, the teacher can try again, and then sees why.
    if (stored !== null && this.#worker === null) void this.set(stored).catch(() => {});
  }

  /**
   * Keeps the settings that are left out. Resolves once all but the latecomers have joined. If the room rejects one, it
   * and those after it leave, and the promise rejects.
   */
  async set(changes: Partial<ClassmateSettings>): Promise<ClassmateConsole[]> {
    const settings = checkedSettings({ ...this.settings, ...changes });
    this.#remember(settings);
    if (settings.count === 0 && this.#worker === null) return [];
    this.#changesUnderWay += 1;
    try {
      const worker = await (this.#worker ??= this.#startWorker());
      const names = valueOf(await new Promise<Outcome>((resolve) => worker.call('set', settings, resolve))) as string[];
      return Array.from({ length: settings.count }, (_, seat) => this.#consoleAt(seat, names, worker));
    } catch (error) {
      if (this.settings === settings) this.#remember({ ...settings, count: this.#views.length });
      throw error;
    } finally {
      this.#changesUnderWay -= 1;
    }
  }

  stop(): void {
    this.#worker?.then((worker) => worker.stop()).catch(() => {});
  }

  #remember(settings: ClassmateSettings): void {
    this.settings = settings;
    saveClassmates(this.#options.room, settings);
    this.#options.changed();
  }

  async #startWorker(): Promise<ClassmateWorker> {
    const { room, owner, changed } = this.#options;
    try {
      const { startWorker } = await import('./worker-host.ts');
      return await startWorker(room, owner(), (views) => {
        this.#views = views;
        this.#viewsById = new Map(views.map((view) => [view.self.id, view]));
        changed();
      });
    } catch (cause) {
      this.#worker = null;
      throw new Error('The simulated students couldn’t be loaded. Check that the server runs, and try again.', {
        cause,
      });
    }
  }

  #consoleAt(seat: number, names: readonly string[], worker: ClassmateWorker): ClassmateConsole {
    const calls: { [name: string]: object } = {};
    for (const name of names) {
      const call = async (...args: unknown[]) =>
        valueOf(await new Promise<Outcome>((resolve) => worker.call('callConsole', seat, name, args, resolve)));
      const [group, part] = name.split('.') as [string, string?];
      calls[group] = part === undefined ? call : { ...calls[group], [part]: call };
    }
    const self = () => {
      const view = this.#views[seat];
      if (view === undefined) throw new Error('This classmate has left again.');
      return view.self;
    };
    return { ...calls, self } as ClassmateConsole;
  }
}

function valueOf(outcome: Outcome): unknown {
  if ('error' in outcome) throw outcome.error;
  return outcome.value;
}
