import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { inSeconds } from './beliefs.ts';
import type { Roster } from './peer.ts';
import type { MembershipMessage } from './messages.ts';
import type { Sender } from './sender.ts';

/**
 * SWIM's failure detector. It pings one neighbour at a time, the one that was silent for longest.
 *
 *     ping --> no sign of life for DIRECT_MS --> ask k others --> none for INDIRECT_MS --> suspect
 *       |                                          |
 *       +--------- ack, or any sign of life -------+--------------------------------> well
 */

/**
 * After this much silence a node is pinged by its two neighbours in the order of ids. So two others watch each node
 * closely, however large the class is.
 */
export const QUIET_MS: Milliseconds = 800;

/**
 * After this much silence the others ping it, too, or after `QUIET_MS` while anybody is suspected: it may be a split.
 */
export const FAR_QUIET_MS: Milliseconds = 8_000;

/** Even a busy link is pinged after this time, because only an answer shows the round trip. */
const MEASURED_FOR_MS: Milliseconds = 16_000;

/**
 * How long a node waits for the ack to a ping: enough for 100 ms of latency in each direction, and a page that's busy
 * for as long.
 */
export const DIRECT_MS: Milliseconds = 350;

/**
 * How long it then waits for the helpers. An indirect probe takes four messages instead of two, and the helper needs
 * time, too.
 */
export const INDIRECT_MS: Milliseconds = 700;

/**
 * How many other nodes are asked to probe: SWIM's k. If 2% of messages are lost, all helpers fail once in 2,000 times.
 */
export const HELPERS = 3;

interface Probe {
  readonly number: number;
  readonly target: NodeId;
  readonly at: Milliseconds;
  endsAt: Milliseconds;
  /** How long to wait for the helpers; 0 if none are asked. */
  readonly indirectMs: Milliseconds;
  /** Helpers that haven't sent a nack yet. */
  pendingHelpers: Set<NodeId>;
  nacks: number;
  onTimeout: () => void;
  dueAt: Milliseconds;
  cancel: Cancel;
}

export class Probes {
  private readonly host: Host<MembershipMessage>;
  private readonly sender: Sender;
  private readonly roster: Roster;
  private readonly health: Health;
  private readonly onSilent: (id: NodeId, why: string) => void;
  private readonly indirectProbes: IndirectProbes;
  private readonly open = new Map<NodeId, Probe>();
  private readonly pinged = new Map<NodeId, { readonly number: number; readonly at: Milliseconds }>();
  private pingCount = 0;
  private resumedAt: Milliseconds = -Infinity;

  constructor(
    host: Host<MembershipMessage>,
    sender: Sender,
    roster: Roster,
    health: Health,
    onSilent: (id: NodeId, why: string) => void,
  ) {
    this.host = host;
    this.sender = sender;
    this.roster = roster;
    this.health = health;
    this.onSilent = onSilent;
    this.indirectProbes = new IndirectProbes(host, sender, (target) => this.ping(target));
  }

  get size(): number {
    return this.open.size + this.indirectProbes.size;
  }

  /** Probes the neighbour that is most overdue. Dead nodes aren't probed: `Sender` tells them that they're dead. */
  tick(): void {
    const target = this.nextTarget(this.host.monotonic());
    if (target !== null) this.probe(target, this.health.stretch * this.roster.slowdown);
  }

  /**
   * Probes a node. If a probe of it is under way already, that one continues, unless the new one would end sooner.
   *
   * @param stretch how many times longer than usual to wait
   */
  probe(target: NodeId, stretch: number): void {
    this.begin(target, DIRECT_MS * stretch, INDIRECT_MS * stretch);
  }

  /**
   * Probes a node that others accuse. No helpers are asked, and the wait isn't stretched, since this node isn't alone
   * with its suspicion.
   */
  verifyAccusation(target: NodeId): void {
    this.begin(target, DIRECT_MS * this.roster.slowdown, 0);
  }

  ping(target: NodeId): number {
    this.pingCount += 1;
    this.pinged.set(target, { number: this.pingCount, at: this.host.monotonic() });
    this.sender.send(target, {
      type: 'ping',
      number: this.pingCount,
      rttMs: this.roster.get(target)?.rttMs ?? null,
    });
    return this.pingCount;
  }

  /** Any message from a node answers its probes. */
  heard(from: NodeId): void {
    const probe = this.open.get(from);
    if (probe !== undefined) this.close(probe);
    this.indirectProbes.heard(from);
  }

  /** @returns the round trip, if it answers the last ping to this neighbour */
  acked(from: NodeId, number: number): Milliseconds | null {
    const probe = this.find(number);
    if (probe !== undefined) this.close(probe);
    const ping = this.pinged.get(from);
    if (ping?.number !== number || ping.at < this.resumedAt) return null;
    return this.host.monotonic() - ping.at;
  }

  /** This node was paused. An answer that comes now says nothing about the link. */
  discountPause(gapMs: Milliseconds): void {
    this.resumedAt = this.host.monotonic();
    for (const probe of this.open.values()) {
      probe.cancel();
      probe.endsAt += gapMs;
      this.arm(probe, Math.max(0, probe.dueAt + gapMs - this.resumedAt), probe.onTimeout);
    }
  }

  nacked(from: NodeId, number: number): void {
    const probe = this.find(number);
    if (probe?.pendingHelpers.delete(from) === true) probe.nacks += 1;
  }

  probeFor(asker: NodeId, number: number, target: NodeId): void {
    this.indirectProbes.run(asker, number, target);
  }

  forget(id: NodeId): void {
    const probe = this.open.get(id);
    probe?.cancel();
    this.open.delete(id);
    this.pinged.delete(id);
  }

  private nextTarget(now: Milliseconds): NodeId | null {
    const living = this.host.neighbours().filter((id) => this.roster.get(id)?.gone === false);
    const ring = [...living, this.host.self].toSorted();
    const own = ring.indexOf(this.host.self);
    const isCalm = living.every((id) => this.roster.get(id)!.state === 'alive');
    const { slowdown } = this.roster;
    let target: NodeId | null = null;
    let highestUrgency = 0;
    // Each node starts after its own id, so nodes that joined together don't all ping in the same order.
    for (let distance = 1; distance < ring.length; distance++) {
      const id = ring[(own + distance) % ring.length]!;
      const isClose = distance === 1 || distance === living.length;
      const { lastContactAt, probedAt, rttAt } = this.roster.get(id)!;
      // A probe resets the silence. Otherwise a node with a bad link, which only answers through helpers, would always
      // come first.
      const silentMs = (now - Math.max(lastContactAt, probedAt)) / slowdown;
      const waited = Math.max(
        silentMs / (isClose || !isCalm ? QUIET_MS : FAR_QUIET_MS),
        Math.min(2, (now - Math.max(rttAt, probedAt)) / slowdown / MEASURED_FOR_MS),
      );
      const urgency = isClose ? 2 * waited : waited;
      if (waited >= 1 && urgency > highestUrgency && !this.open.has(id)) [target, highestUrgency] = [id, urgency];
    }
    return target;
  }

  private begin(target: NodeId, directMs: Milliseconds, indirectMs: Milliseconds): void {
    if (!this.host.neighbours().includes(target)) return;
    const now = this.host.monotonic();
    const endsAt = now + directMs + indirectMs;
    const before = this.open.get(target);
    if (before !== undefined && before.endsAt <= endsAt) return;
    before?.cancel();
    this.roster.get(target)!.probedAt = now;
    const number = this.ping(target);
    const probe: Probe = {
      number,
      target,
      at: now,
      endsAt,
      indirectMs,
      pendingHelpers: new Set(),
      nacks: 0,
      onTimeout: () => {},
      dueAt: now,
      cancel: () => {},
    };
    this.open.set(target, probe);
    this.arm(probe, directMs, () => (indirectMs > 0 ? this.askOthers(probe) : this.giveUp(probe)));
  }

  private askOthers(probe: Probe): void {
    const { number, target, indirectMs } = probe;
    // Helpers that are silent themselves know nothing about the target, and would distort this node's health.
    // The helpers are therefore the nodes that were heard last.
    const lastContactAt = (id: NodeId) => this.roster.get(id)!.lastContactAt;
    const helpers = this.host
      .neighbours()
      .filter((id) => id !== target && this.roster.get(id)?.state === 'alive')
      .toSorted((a, b) => lastContactAt(b) - lastContactAt(a))
      .slice(0, HELPERS);
    probe.pendingHelpers = new Set(helpers);
    for (const helper of helpers) this.sender.send(helper, { type: 'ask', number, target });
    this.arm(probe, indirectMs, () => this.giveUp(probe));
  }

  private arm(probe: Probe, delay: Milliseconds, next: () => void): void {
    probe.onTimeout = next;
    probe.dueAt = this.host.monotonic() + delay;
    probe.cancel = this.host.after(delay, next);
  }

  private giveUp({ target, at, indirectMs, pendingHelpers, nacks }: Probe): void {
    this.open.delete(target);
    if (indirectMs > 0) this.health.unanswered(pendingHelpers.size + nacks, nacks);
    const ago = inSeconds(this.host.monotonic() - at);
    this.onSilent(target, `asked ${ago} ago, and neither this node nor others that it asked had an answer`);
  }

  private close(probe: Probe): void {
    probe.cancel();
    this.open.delete(probe.target);
    this.health.answered();
  }

  private find(number: number): Probe | undefined {
    for (const probe of this.open.values()) if (probe.number === number) return probe;
    return undefined;
  }
}

/** A helper sends its nack after half of the time that the asker waits. */
export const NACK_MS: Milliseconds = 350;

/**
 * After this long, a helper forgets an indirect probe. A healthy asker gives up after half of this time, an unhealthy
 * one later.
 */
const DROP_MS: Milliseconds = 1_400;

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
  private readonly host: Host<MembershipMessage>;
  private readonly sender: Sender;
  private readonly ping: (target: NodeId) => void;
  private readonly open = new Set<IndirectProbe>();

  constructor(host: Host<MembershipMessage>, sender: Sender, ping: (target: NodeId) => void) {
    this.host = host;
    this.sender = sender;
    this.ping = ping;
  }

  get size(): number {
    return this.open.size;
  }

  run(asker: NodeId, number: number, target: NodeId): void {
    if (!this.host.neighbours().includes(target)) return this.sender.send(asker, { type: 'nack', number });
    if (this.open.size === MAX_INDIRECT_PROBES) return;
    const indirectProbe: IndirectProbe = { asker, number, target, cancel: () => {} };
    this.open.add(indirectProbe);
    indirectProbe.cancel = this.host.after(NACK_MS, () => this.nack(indirectProbe));
    this.ping(target);
  }

  heard(target: NodeId): void {
    for (const indirectProbe of this.open) {
      if (indirectProbe.target !== target) continue;
      indirectProbe.cancel();
      this.open.delete(indirectProbe);
      this.sender.send(indirectProbe.asker, { type: 'ack', number: indirectProbe.number });
    }
  }

  /** Tells the asker that the target hasn't answered yet. An answer that comes later is still passed on. */
  private nack(indirectProbe: IndirectProbe): void {
    this.sender.send(indirectProbe.asker, { type: 'nack', number: indirectProbe.number });
    indirectProbe.cancel = this.host.after(DROP_MS - NACK_MS, () => this.open.delete(indirectProbe));
  }
}

/** As in Lifeguard: waits grow to nine times the usual. */
export const MAX_SCORE = 8;

/** The score falls by one after this many ticks without a change. */
const CALM_TICKS = 2;

/**
 * Lifeguard's local health. A node that doesn't get what others get should doubt itself first, and wait longer before
 * it blames anyone.
 */
export class Health {
  /** 0 is healthy. */
  score = 0;
  /** Ticks since anything last changed it. */
  private calmTicks = 0;

  /** How many times longer than usual this node waits for answers. */
  get stretch(): number {
    return 1 + this.score;
  }

  answered(): void {
    this.change(-1);
  }

  /**
   * A probe has failed. Nacks show that this node's links work, and each helper that sent no nack worsens its health.
   */
  unanswered(helpers: number, nacks: number): void {
    this.change(helpers === 0 ? 1 : helpers - nacks);
  }

  /**
   * Lets the score recover with time. A node that is pinged often enough sends no pings itself, so acks alone wouldn't
   * lower its score.
   */
  tick(): void {
    this.calmTicks += 1;
    if (this.calmTicks >= CALM_TICKS) this.change(-1);
  }

  /** A timer came late, or others suspected this node. */
  worsen(): void {
    this.change(1);
  }

  private change(delta: number): void {
    this.calmTicks = 0;
    this.score = Math.min(MAX_SCORE, Math.max(0, this.score + delta));
  }
}
