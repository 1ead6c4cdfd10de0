import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { formatSeconds } from './beliefs.ts';
import type { Roster } from './peer.ts';
import type { MembershipMessage } from './messages.ts';
import type { Sender } from './sender.ts';

/**
 * SWIM's probes. A node pings one neighbour at a time, the one that is most overdue. `roster.slowdown` stretches all
 * the times below in a large class.
 *
 *     ping --> no sign of life for DIRECT_MS --> ask k others --> none for INDIRECT_MS --> suspect
 *       |                                          |
 *       +--------- ack, or any sign of life -------+--------------------------------> alive
 */

/**
 * After this much silence a node is pinged by its two neighbours in the order of ids. So two others watch each node
 * closely, however large the class is.
 */
export const QUIET_MS: Milliseconds = 800;

/**
 * After this much silence all other neighbours ping a node, too. While any node is suspected, they only wait for
 * `QUIET_MS`, because the class may be split.
 */
export const FAR_QUIET_MS: Milliseconds = 8_000;

/** Even a busy link is pinged after this time, because only an answer shows the round trip. */
const RTT_REFRESH_MS: Milliseconds = 16_000;

/**
 * How long a node waits for the ack to a ping: enough for 100 ms of latency in each direction, and a page that's busy
 * for as long.
 */
export const DIRECT_MS: Milliseconds = 350;

/**
 * How long a node then waits for the helpers, which probe on its behalf. An indirect probe takes four messages instead
 * of two, and the helper needs time, too.
 */
export const INDIRECT_MS: Milliseconds = 700;

/** How many helpers are asked to probe: SWIM's k. If 2% of messages are lost, all of them fail once in 2,000 times. */
export const HELPER_COUNT = 3;

interface Probe {
  readonly number: number;
  readonly target: NodeId;
  readonly startedAt: Milliseconds;
  /** When the whole probe fails, unless there is a sign of life. */
  endsAt: Milliseconds;
  /** How long to wait for the helpers; 0 if none are asked. */
  readonly indirectMs: Milliseconds;
  /** Helpers that haven't sent a nack yet. A nack says: I'm alive, but the target hasn't answered me either. */
  pendingHelpers: Set<NodeId>;
  nackCount: number;
  /** Ends the current phase, direct or indirect, at `phaseEndsAt`. */
  onTimeout: () => void;
  phaseEndsAt: Milliseconds;
  cancelTimer: Cancel;
}

export class Probes {
  readonly #host: Host<MembershipMessage>;
  readonly #sender: Sender;
  readonly #roster: Roster;
  readonly #health: LocalHealth;
  readonly #onSilent: (id: NodeId, reason: string) => void;
  readonly #indirectProbes: IndirectProbes;
  /** The probes under way, by target. */
  readonly #openProbes = new Map<NodeId, Probe>();
  readonly #lastPings = new Map<NodeId, { readonly number: number; readonly sentAt: Milliseconds }>();
  #pingCount = 0;
  #resumedAt: Milliseconds = -Infinity;

  constructor(
    host: Host<MembershipMessage>,
    sender: Sender,
    roster: Roster,
    health: LocalHealth,
    onSilent: (id: NodeId, reason: string) => void,
  ) {
    this.#host = host;
    this.#sender = sender;
    this.#roster = roster;
    this.#health = health;
    this.#onSilent = onSilent;
    this.#indirectProbes = new IndirectProbes(host, sender, (target) => this.ping(target));
  }

  get size(): number {
    return this.#openProbes.size + this.#indirectProbes.size;
  }

  /** Probes the neighbour that is most overdue. Nodes that were declared dead aren't probed. */
  tick(): void {
    const target = this.#nextTarget(this.#host.monotonic());
    if (target !== null) this.probe(target, this.#health.timeoutFactor * this.#roster.slowdown);
  }

  /**
   * Probes a node. If a probe of it is under way already, that one continues, unless the new one would end sooner.
   *
   * @param timeoutFactor how many times longer than usual to wait
   */
  probe(target: NodeId, timeoutFactor: number): void {
    this.#begin(target, DIRECT_MS * timeoutFactor, INDIRECT_MS * timeoutFactor);
  }

  /**
   * Probes a node that others accuse. No helpers are asked, and this node's local health doesn't lengthen the wait,
   * since it isn't alone with its suspicion.
   */
  verifyAccusation(target: NodeId): void {
    const indirectMs = 0;
    this.#begin(target, DIRECT_MS * this.#roster.slowdown, indirectMs);
  }

  /** @returns the ping's number, which the ack repeats */
  ping(target: NodeId): number {
    this.#pingCount += 1;
    this.#lastPings.set(target, { number: this.#pingCount, sentAt: this.#host.monotonic() });
    this.#sender.send(target, {
      type: 'ping',
      number: this.#pingCount,
      rttMs: this.#roster.get(target)?.rttMs ?? null,
    });
    return this.#pingCount;
  }

  /** Any message from a node answers its probes. */
  receiveSignOfLife(from: NodeId): void {
    const probe = this.#openProbes.get(from);
    if (probe !== undefined) this.#succeed(probe);
    this.#indirectProbes.receiveSignOfLife(from);
  }

  /** @returns the round-trip time, if this is the ack of the last ping to that neighbour */
  receiveAck(from: NodeId, number: number): Milliseconds | null {
    const probe = this.#probeWithNumber(number);
    if (probe !== undefined) this.#succeed(probe);
    const ping = this.#lastPings.get(from);
    if (ping?.number !== number || ping.sentAt < this.#resumedAt) return null;
    return this.#host.monotonic() - ping.sentAt;
  }

  /** Extends all open probes by this node's own pause. Pings from before the pause no longer measure a round trip. */
  discountPause(gapMs: Milliseconds): void {
    this.#resumedAt = this.#host.monotonic();
    for (const probe of this.#openProbes.values()) {
      probe.cancelTimer();
      probe.endsAt += gapMs;
      this.#setTimer(probe, Math.max(0, probe.phaseEndsAt + gapMs - this.#resumedAt), probe.onTimeout);
    }
  }

  receiveNack(from: NodeId, number: number): void {
    const probe = this.#probeWithNumber(number);
    if (probe?.pendingHelpers.delete(from) === true) probe.nackCount += 1;
  }

  /** Pings `target` on behalf of a node that got no answer from it (SWIM's ping-req). */
  probeFor(asker: NodeId, number: number, target: NodeId): void {
    this.#indirectProbes.start(asker, number, target);
  }

  forget(id: NodeId): void {
    const probe = this.#openProbes.get(id);
    probe?.cancelTimer();
    this.#openProbes.delete(id);
    this.#lastPings.delete(id);
  }

  #nextTarget(now: Milliseconds): NodeId | null {
    const livingNeighbours = this.#host.neighbours().filter((id) => this.#roster.get(id)?.isDead === false);
    const ring = [...livingNeighbours, this.#host.self].toSorted();
    const ownIndex = ring.indexOf(this.#host.self);
    const isNobodySuspected = livingNeighbours.every((id) => this.#roster.get(id)!.state === 'alive');
    const { slowdown } = this.#roster;
    let target: NodeId | null = null;
    let highestUrgency = 0;
    // Each node starts after its own id, so nodes that joined together don't all ping in the same order.
    for (let distance = 1; distance < ring.length; distance++) {
      const id = ring[(ownIndex + distance) % ring.length]!;
      const isAdjacent = distance === 1 || distance === livingNeighbours.length;
      const { lastContactAt, probedAt, rttMeasuredAt } = this.#roster.get(id)!;
      // A probe resets the silence. Otherwise a node with a bad link, which only answers through helpers, would always
      // come first.
      const silentMs = (now - Math.max(lastContactAt, probedAt)) / slowdown;
      // At 1, a ping is due. An old round-trip time counts for 2 at most, so that a long silence comes first.
      const overdueRatio = Math.max(
        silentMs / (isAdjacent || !isNobodySuspected ? QUIET_MS : FAR_QUIET_MS),
        Math.min(2, (now - Math.max(rttMeasuredAt, probedAt)) / slowdown / RTT_REFRESH_MS),
      );
      // The two nodes next to this one in the order of ids take precedence.
      const urgency = isAdjacent ? 2 * overdueRatio : overdueRatio;
      if (overdueRatio >= 1 && urgency > highestUrgency && !this.#openProbes.has(id))
        [target, highestUrgency] = [id, urgency];
    }
    return target;
  }

  #begin(target: NodeId, directMs: Milliseconds, indirectMs: Milliseconds): void {
    if (!this.#host.neighbours().includes(target)) return;
    const now = this.#host.monotonic();
    const endsAt = now + directMs + indirectMs;
    const existing = this.#openProbes.get(target);
    if (existing !== undefined && existing.endsAt <= endsAt) return;
    existing?.cancelTimer();
    this.#roster.get(target)!.probedAt = now;
    const number = this.ping(target);
    const probe: Probe = {
      number,
      target,
      startedAt: now,
      endsAt,
      indirectMs,
      pendingHelpers: new Set(),
      nackCount: 0,
      onTimeout: () => {},
      phaseEndsAt: now,
      cancelTimer: () => {},
    };
    this.#openProbes.set(target, probe);
    this.#setTimer(probe, directMs, () => (indirectMs > 0 ? this.#askHelpers(probe) : this.#giveUp(probe)));
  }

  #askHelpers(probe: Probe): void {
    const { number, target, indirectMs } = probe;
    // Helpers that are silent themselves know nothing about the target, and would distort this node's health.
    // The helpers are therefore the nodes that were heard last.
    const lastContactAt = (id: NodeId) => this.#roster.get(id)!.lastContactAt;
    const helpers = this.#host
      .neighbours()
      .filter((id) => id !== target && this.#roster.get(id)?.state === 'alive')
      .toSorted((a, b) => lastContactAt(b) - lastContactAt(a))
      .slice(0, HELPER_COUNT);
    probe.pendingHelpers = new Set(helpers);
    for (const helper of helpers) this.#sender.send(helper, { type: 'ask', number, target });
    this.#setTimer(probe, indirectMs, () => this.#giveUp(probe));
  }

  #setTimer(probe: Probe, delayMs: Milliseconds, onTimeout: () => void): void {
    probe.onTimeout = onTimeout;
    probe.phaseEndsAt = this.#host.monotonic() + delayMs;
    probe.cancelTimer = this.#host.after(delayMs, onTimeout);
  }

  #giveUp({ target, startedAt, indirectMs, pendingHelpers, nackCount }: Probe): void {
    this.#openProbes.delete(target);
    if (indirectMs > 0) this.#health.probeFailed(pendingHelpers.size + nackCount, nackCount);
    const elapsed = formatSeconds(this.#host.monotonic() - startedAt);
    this.#onSilent(target, `asked ${elapsed} ago, and neither this node nor others that it asked had an answer`);
  }

  #succeed(probe: Probe): void {
    probe.cancelTimer();
    this.#openProbes.delete(probe.target);
    this.#health.probeSucceeded();
  }

  #probeWithNumber(number: number): Probe | undefined {
    for (const probe of this.#openProbes.values()) if (probe.number === number) return probe;
    return undefined;
  }
}

/** A helper sends its nack after half of the time that the asker waits. */
export const NACK_MS: Milliseconds = 350;

/**
 * After this long, a helper forgets an indirect probe. A healthy asker gives up after half of this time, an unhealthy
 * one later.
 */
const INDIRECT_PROBE_TTL_MS: Milliseconds = 1_400;

/** Enough for a large mesh that asks about a dead node all at once. */
const MAX_INDIRECT_PROBES = 64;

interface IndirectProbe {
  readonly asker: NodeId;
  /** The asker's number for its probe. */
  readonly number: number;
  readonly target: NodeId;
  cancel: Cancel;
}

/** Pings on behalf of others that got no answer. */
class IndirectProbes {
  readonly #host: Host<MembershipMessage>;
  readonly #sender: Sender;
  readonly #ping: (target: NodeId) => void;
  readonly #openProbes = new Set<IndirectProbe>();

  constructor(host: Host<MembershipMessage>, sender: Sender, ping: (target: NodeId) => void) {
    this.#host = host;
    this.#sender = sender;
    this.#ping = ping;
  }

  get size(): number {
    return this.#openProbes.size;
  }

  start(asker: NodeId, number: number, target: NodeId): void {
    if (!this.#host.neighbours().includes(target)) return this.#sender.send(asker, { type: 'nack', number });
    if (this.#openProbes.size === MAX_INDIRECT_PROBES) return;
    const indirectProbe: IndirectProbe = { asker, number, target, cancel: () => {} };
    this.#openProbes.add(indirectProbe);
    indirectProbe.cancel = this.#host.after(NACK_MS, () => this.#nack(indirectProbe));
    this.#ping(target);
  }

  receiveSignOfLife(target: NodeId): void {
    for (const indirectProbe of this.#openProbes) {
      if (indirectProbe.target !== target) continue;
      indirectProbe.cancel();
      this.#openProbes.delete(indirectProbe);
      this.#sender.send(indirectProbe.asker, { type: 'ack', number: indirectProbe.number });
    }
  }

  /** Tells the asker that the target hasn't answered yet. An answer that comes later is still passed on. */
  #nack(indirectProbe: IndirectProbe): void {
    this.#sender.send(indirectProbe.asker, { type: 'nack', number: indirectProbe.number });
    indirectProbe.cancel = this.#host.after(INDIRECT_PROBE_TTL_MS - NACK_MS, () =>
      this.#openProbes.delete(indirectProbe),
    );
  }
}

/** The worst health score. As in Lifeguard, waits then last nine times as long as usual. */
export const MAX_HEALTH_SCORE = 8;

/** The score falls by one after this many ticks without a change. */
const RECOVERY_TICKS = 2;

/**
 * Lifeguard's local health. A node that misses replies, or whose timers are late, may be the faulty one itself. So it
 * waits longer before it suspects another.
 */
export class LocalHealth {
  /** 0 is healthy. */
  score = 0;
  #ticksSinceChange = 0;

  /** How many times longer than usual this node waits for answers. */
  get timeoutFactor(): number {
    return 1 + this.score;
  }

  probeSucceeded(): void {
    this.#change(-1);
  }

  /** Nacks show that this node's links work, so each helper that sent none worsens this node's health. */
  probeFailed(helperCount: number, nackCount: number): void {
    this.#change(helperCount === 0 ? 1 : helperCount - nackCount);
  }

  /**
   * Lets the score recover with time. A node that is pinged often enough sends no pings itself, so acks alone wouldn't
   * lower its score.
   */
  tick(): void {
    this.#ticksSinceChange += 1;
    if (this.#ticksSinceChange >= RECOVERY_TICKS) this.#change(-1);
  }

  /** A timer came late, or others suspected this node. */
  worsen(): void {
    this.#change(1);
  }

  #change(delta: number): void {
    this.#ticksSinceChange = 0;
    this.score = Math.min(MAX_HEALTH_SCORE, Math.max(0, this.score + delta));
  }
}
