import type { Incarnation, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Cancel } from '../../node/runtime/host.ts';

export const CHECK_EVERY_MS: Milliseconds = 500;

/**
 * A page is silent after this many checks without a message: four seconds, or more than two missed heartbeats. Checks
 * are counted instead of time, so a teacher's page that was itself held up doesn't find the whole class asleep.
 */
export const SILENT_AFTER_CHECKS = 8;

/** A class's phones fall asleep less often than this in a day. Beyond it, the oldest sleeps are forgotten. */
const MAX_SLEEPS_KEPT = 2_000;

/** A `hidden` page is out of its student's sight, but its node still runs. Nothing is heard from a `suspended` one. */
export type SleepDepth = 'hidden' | 'suspended';

/** A sleep that has ended. */
export interface Sleep {
  readonly id: NodeId;
  readonly lengthMs: Milliseconds;
  /** Whether the page said that it was hidden. Otherwise it only fell silent. */
  readonly wasAnnounced: boolean;
}

interface PageState {
  readonly incarnation: Incarnation;
  isHidden: boolean;
  silentChecks: number;
  asleepSince: Milliseconds | null;
}

export interface SleepersOptions {
  readonly timers: { now(): Milliseconds; after(delayMs: Milliseconds, callback: () => void): Cancel };
  /** The room's nodes, and whether this page has an open link to each. */
  readonly nodes: () => readonly {
    readonly id: NodeId;
    readonly incarnation: Incarnation;
    readonly isLinked: boolean;
  }[];
  readonly onChange: () => void;
}

/**
 * A failure detector with which the teacher's page tells which students' pages are asleep, such as on a locked phone.
 * It only uses their messages to this page, which no simulated fault touches.
 */
export class Sleepers {
  /** Oldest first. */
  endedSleeps: readonly Sleep[] = [];
  readonly #options: SleepersOptions;
  /** Has an entry only for pages that have sent something. */
  readonly #pages = new Map<NodeId, PageState>();

  constructor(options: SleepersOptions) {
    this.#options = options;
  }

  /** There is no `stop`: checking ends when the timers are stopped. */
  start(): void {
    this.#options.timers.after(CHECK_EVERY_MS, () => {
      this.#check();
      this.start();
    });
  }

  get sleepingIds(): NodeId[] {
    return [...this.#pages].flatMap(([id, { asleepSince }]) => (asleepSince === null ? [] : id));
  }

  /** Null for a page that is awake, or that the teacher's page knows nothing about. */
  depthOf(id: NodeId): SleepDepth | null {
    const page = this.#pages.get(id);
    if (page === undefined || page.asleepSince === null) return null;
    return page.silentChecks >= SILENT_AFTER_CHECKS ? 'suspended' : 'hidden';
  }

  /**
   * Call this for every message from a page: any shows that the page runs, and a heartbeat may queue behind others.
   * @param isHidden undefined unless the message is a heartbeat
   */
  onMessage(id: NodeId, incarnation: Incarnation, isHidden?: boolean): void {
    const previous = this.#pages.get(id);
    const page =
      previous?.incarnation === incarnation
        ? previous
        : { incarnation, isHidden: false, silentChecks: 0, asleepSince: null };
    this.#pages.set(id, page);
    const [wasAnnounced, wasAsleep] = [page.isHidden, page.asleepSince !== null];
    const now = this.#options.timers.now();
    page.silentChecks = 0;
    page.isHidden = isHidden ?? page.isHidden;
    if (page.isHidden === wasAsleep) return;
    if (page.asleepSince !== null)
      this.endedSleeps = [...this.endedSleeps, { id, lengthMs: now - page.asleepSince, wasAnnounced }].slice(
        -MAX_SLEEPS_KEPT,
      );
    page.asleepSince = page.isHidden ? now : null;
    this.#options.onChange();
  }

  /** The server has lost this page. Unless it had said that it was hidden, it may have been closed or killed. */
  onDisconnected(id: NodeId): void {
    if (this.#pages.get(id)?.isHidden === false) this.#forget(id);
  }

  #check(): void {
    const nodes = new Map(this.#options.nodes().map((node) => [node.id, node]));
    for (const [id, page] of this.#pages) {
      const node = nodes.get(id);
      // Without a link, silence means nothing.
      if (node?.incarnation !== page.incarnation || (!node.isLinked && !page.isHidden)) this.#forget(id);
      else if (++page.silentChecks === SILENT_AFTER_CHECKS) {
        page.asleepSince ??= this.#options.timers.now() - SILENT_AFTER_CHECKS * CHECK_EVERY_MS;
        this.#options.onChange();
      }
    }
  }

  #forget(id: NodeId): void {
    const wasAsleep = this.depthOf(id) !== null;
    this.#pages.delete(id);
    if (wasAsleep) this.#options.onChange();
  }
}
