import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { type RaftContext, FOUNDERS_TURN_MS } from './context.ts';

/** How long a node waits for all neighbours to answer. After that, half of them are enough. */
const ALL_ANSWERS_MS: Milliseconds = 1_000;

/** After this long, a node of a small class founds a configuration, however few have answered. */
const MAX_SEEK_MS: Milliseconds = 4_000;

/** How long a founder of a large class waits for all other founders to answer. After that, half of them are enough. */
const ALL_FOUNDERS_MS: Milliseconds = 15_000;

/** How many calls may wait for a configuration. It stops a loop that somebody has typed into the console. */
const MAX_WAITING_CALLS = 256;

interface Seeking {
  readonly name: 'seeking';
  readonly since: Milliseconds;
  readonly waitingCalls: (() => void)[];
}

/**
 * Gets a node its first Raft configuration (a set of members, with a log). A class has none until somebody uses the
 * store. Then a node asks its neighbours, and if none has a configuration, it founds (creates) one. In a class that
 * is too large for a full mesh, only a few nodes may do so, the founders.
 *
 *     idle ── a call needs a configuration ──► seeking ── a neighbour has one, or this node founds it ──► idle
 *
 * Invariant: in a large class, a node only founds one after it has heard from a majority of the founders.
 */
export class Bootstrap {
  readonly #context: RaftContext;
  #state: { readonly name: 'idle' } | Seeking = { name: 'idle' };

  constructor(context: RaftContext) {
    this.#context = context;
  }

  get isSeeking(): boolean {
    return this.#state.name === 'seeking';
  }

  /** Runs `call` as soon as the node has a configuration. Returns false if too many calls are waiting already. */
  whenConfigured(call: () => void): boolean {
    const context = this.#context;
    const state = this.#state;
    if (context.configuration !== null) call();
    else if (state.name === 'idle') {
      this.#state = { name: 'seeking', since: context.host.monotonic(), waitingCalls: [call] };
      // Each reply also says which configuration its sender is in, if any.
      context.askAllWhoLeads();
    } else if (state.waitingCalls.length < MAX_WAITING_CALLS) state.waitingCalls.push(call);
    else return false;
    return true;
  }

  /** Starts seeking a configuration, even if no call of this node is waiting for one. */
  start(): void {
    if (!this.isSeeking) this.whenConfigured(() => {});
  }

  /** Runs the waiting calls, because the node has a configuration now. */
  finish(): void {
    const state = this.#state;
    this.#state = { name: 'idle' };
    if (state.name === 'seeking') for (const call of state.waitingCalls) call();
  }

  /** Founds the first configuration, once enough others have said that they know of none. */
  foundIfDue(): void {
    const context = this.#context;
    const state = this.#state;
    if (context.configuration !== null || state.name !== 'seeking') return;
    // `timeoutFactor` stretches all of Raft's timeouts, for example in the teacher's slow motion.
    const waitedMs = (context.host.monotonic() - state.since) / context.timeoutFactor;
    const founders = context.founders();
    if (founders === null) this.#foundInSmallClass(waitedMs);
    else this.#foundInLargeClass(founders, waitedMs);
  }

  #foundInSmallClass(waitedMs: Milliseconds): void {
    const neighbours = this.#context.host.neighbours();
    const minAnswers = waitedMs < ALL_ANSWERS_MS ? Math.max(1, neighbours.length) : neighbours.length / 2;
    if (this.#haveNoConfiguration(neighbours, minAnswers) || waitedMs >= MAX_SEEK_MS)
      this.#context.foundConfiguration();
  }

  /**
   * Founders take turns, and never act without a majority of the founders. Otherwise there could be two configurations,
   * and both would confirm writes.
   */
  #foundInLargeClass(founders: readonly NodeId[], waitedMs: Milliseconds): void {
    const { self } = this.#context.host;
    if (!founders.includes(self)) return;
    const turnAfterMs = founders.indexOf(self) * FOUNDERS_TURN_MS;
    const others = founders.filter((id) => id !== self);
    const minAnswers = waitedMs < ALL_FOUNDERS_MS + turnAfterMs ? others.length : founders.length / 2;
    // Founders that have been silent for longer than `MAX_SEEK_MS` don't become members.
    if (waitedMs >= turnAfterMs && this.#haveNoConfiguration(others, minAnswers))
      this.#context.foundConfiguration(MAX_SEEK_MS);
  }

  /** Whether at least `minAnswers` of these nodes have answered, and none of them is in a configuration. */
  #haveNoConfiguration(ids: readonly NodeId[], minAnswers: number): boolean {
    const statuses = ids.flatMap((id) => this.#context.rpc.statusOf(id) ?? []);
    return statuses.length >= minAnswers && statuses.every(({ configuration }) => configuration === null);
  }
}
