import type { Cancel, Host } from '../../../node/runtime/host.ts';
import { Random } from '../../../node/runtime/random.ts';
import { shuffled } from '../../../node/runtime/shuffled.ts';
import { TimerQueue } from '../../../node/runtime/timer-queue.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { LiveElection } from '../../../room/live/live-class.ts';
import type { Configuration } from './messages.ts';

/**
 * Raft's timeouts suit a network in which a message takes milliseconds. In the grid it takes seconds. So whenever Raft
 * restarts its timer, the host holds Raft's clock still for as long as the grid needs, which adds to the timeout.
 * Raft's safety doesn't depend on any clock, so all of this only decides how soon there is a leader.
 *
 * With independent random timeouts that a class can wait for, several of 28 voters often stand at once, and split the
 * vote. So the voters also take turns, in an order that is shuffled for each term. Two may still stand at once.
 */

/** A page may stand still for this long without costing the class its leader. */
const MARGIN_MS: Milliseconds = 1_500;

/** The random part of the timeout in `../election-and-replication.ts` is up to this long. */
const RAFT_JITTER_MS: Milliseconds = 600;

const MIN_HEARTBEAT_MS: Milliseconds = 500;

/** Raft's clock moves on by this much from one hold to the next. Otherwise, timers that it never cancels would pile up. */
const TICK_MS: Milliseconds = 10;

export interface Pace {
  /** What a leader waits after each request. Heartbeats follow each other, so several are on their way at once. */
  readonly heartbeatMs: Milliseconds;
  /** What a follower waits after a heartbeat. The next one may have to go round a fault, which takes two more hops. */
  readonly silenceMs: Milliseconds;
  /** What a node waits after it has voted. A majority lives within half of the grid, and its votes have to come back. */
  readonly electionMs: Milliseconds;
  /** From one voter's turn to the next. Mostly, that's enough for the first one's request to reach the second. */
  readonly turnMs: Milliseconds;
  /** From one corner to the opposite one, and back. */
  readonly roundTripMs: Milliseconds;
}

export function paceOf({ hopMs, crossingMs }: Pick<LiveElection, 'hopMs' | 'crossingMs'>): Pace {
  const heartbeatMs = Math.max(MIN_HEARTBEAT_MS, crossingMs / 3);
  return {
    heartbeatMs,
    silenceMs: heartbeatMs + 2 * hopMs + MARGIN_MS,
    electionMs: crossingMs + MARGIN_MS,
    turnMs: crossingMs / 2 + RAFT_JITTER_MS,
    roundTripMs: 2 * crossingMs + MARGIN_MS,
  };
}

/** How many voters come before this one in a term. Every node works out the same order. */
export const turnOf = (id: NodeId, { lineage, epoch, voters }: Configuration, term: number): number =>
  shuffled(voters, new Random(`${lineage} ${epoch} ${term}`).next).indexOf(id);

/** The clock and the timers of one run of Raft. */
export class RaftClock {
  readonly #host: Pick<Host<never>, 'after' | 'monotonic'>;
  readonly #timers = new TimerQueue();
  /** The latest time that Raft has seen. */
  #lastReading: Milliseconds = 0;
  /** It reads `#heldAt` until the node's own clock reaches `#heldUntil`, and runs on from there. */
  #heldAt: Milliseconds = 0;
  #heldSince: Milliseconds;
  #heldUntil: Milliseconds;
  #cancelWake: Cancel = () => {};

  constructor(host: Pick<Host<never>, 'after' | 'monotonic'>) {
    this.#host = host;
    this.#heldSince = this.#heldUntil = host.monotonic();
  }

  now(): Milliseconds {
    return (this.#lastReading = this.#heldAt + Math.max(0, this.#host.monotonic() - this.#heldUntil));
  }

  /** By the node's own clock, how long it is until the next timer runs out. Null if none will. */
  get leftMs(): Milliseconds | null {
    const deadline = this.#timers.nextDeadline ?? Infinity;
    const dueAt = deadline <= this.#heldAt ? 0 : this.#heldUntil + deadline - this.#heldAt;
    return dueAt === Infinity ? null : Math.max(0, dueAt - this.#host.monotonic());
  }

  /** Stands still for this long from now on, in place of any earlier hold. Time that Raft hasn't seen yet hardly counts. */
  hold(forMs: Milliseconds): void {
    const now = this.#host.monotonic();
    this.#heldAt = this.#lastReading += Math.min(TICK_MS, now - this.#heldSince);
    [this.#heldSince, this.#heldUntil] = [now, now + forMs];
    this.#wakeLater();
  }

  after(delayMs: Milliseconds, callback: () => void): Cancel {
    const timer = this.#timers.add(this.now() + delayMs, callback);
    this.#wakeLater();
    return () => {
      this.#timers.cancel(timer);
      this.#wakeLater();
    };
  }

  stop(): void {
    this.#timers.clear();
    this.#cancelWake();
  }

  #wakeLater(): void {
    this.#cancelWake();
    const [deadline, { leftMs }] = [this.#timers.nextDeadline, this];
    if (deadline === null || leftMs === null) return;
    this.#cancelWake = this.#host.after(leftMs, () => {
      this.#timers.runDue(Math.max(deadline, this.now()));
      this.#wakeLater();
    });
  }
}
