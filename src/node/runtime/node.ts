import type { Happening } from '../trace/event.ts';
import { Counters, type TrafficMetrics, UNATTRIBUTED } from '../trace/metrics.ts';
import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { type Environment, type TransportListener, signedText } from './environment.ts';
import type { Cancel, Host } from './host.ts';
import { type HostedProtocol, hostedOf, Inbox, Quarantine, type InboxRefusal } from './inbox.ts';
import { BYTES_BESIDE_A_MESSAGE, Outbox } from './outbox.ts';
import type { Protocol, ProtocolDefinition } from './protocol.ts';
import { type ClockReadings, Stamper } from './stamper.ts';
import { TimerQueue } from './timer-queue.ts';

/** A protocol needs a few timers for each neighbour. This stops one that leaks them. */
export const MAX_TIMERS = 10_000;

/**
 * How many bytes a paused node buffers: a few seconds of a busy link. Further frames are lost, as in a real network
 * stack.
 */
export const MAX_FROZEN_BYTES = 16 * 1024 * 1024;

/**
 * One incarnation of a node: many protocols over one environment, with one set of clocks. README.md has the guarantees
 * NODE-1 to NODE-13 and STORE-1 to STORE-8.
 */
export class Node implements TransportListener {
  private readonly environment: Environment;
  private readonly protocols = new Map<string, HostedProtocol>();
  /** Counts the frames that were dropped before their protocol was known. */
  private readonly unattributed = new Counters();
  private readonly stamper: Stamper;
  private readonly inbox: Inbox;
  private readonly outbox: Outbox;
  private readonly quarantine = new Quarantine();
  private readonly timers: TimerQueue;
  private readonly gaps = new GapWatch();
  /** Everything that arrived while the node was paused, in order. */
  private backlog: (() => void)[] = [];
  private backlogBytes = 0;
  /** How many frames were lost during this pause, because the backlog was full. */
  private backlogLost = 0;
  private pausedAt: Milliseconds = 0;
  private phase: 'new' | 'running' | 'paused' | 'ended' = 'new';
  private readonly endListeners = new Set<() => void>();
  /** The protocols that `extend` has added so far; null outside of it. */
  private joining: HostedProtocol[] | null = null;

  constructor(environment: Environment) {
    this.environment = environment;
    this.timers = new TimerQueue((moment) => environment.wakeAt(moment));
    this.stamper = new Stamper(environment);
    this.inbox = new Inbox(environment.room, this.protocols);
    this.outbox = new Outbox(environment, this.stamper);
  }

  /** The protocol starts with the node. On a running node, use it within `extend`. */
  add<Message, P extends Protocol<Message>>(definition: ProtocolDefinition<Message, P>): P {
    const { name } = definition;
    const { joining } = this;
    if (this.phase === 'ended') throw new Error(`${name}: the node has ended`);
    if (this.phase !== 'new' && joining === null)
      throw new Error(`${name}: this node already runs, so add it within node.extend()`);
    if (this.protocols.has(name) || joining?.some((other) => other.name === name))
      throw new Error(`${name}: added twice`);
    // The host is only used after `start`, when `hosted` has been set.
    const protocol = definition.create(this.hostFor<Message>(() => hosted));
    const hosted = hostedOf(definition, protocol);
    if (joining === null) this.protocols.set(name, hosted);
    else joining.push(hosted);
    return protocol;
  }

  /**
   * Adds protocols, even to a running node. They start together after `build` has returned, because a protocol can be
   * called as soon as it starts, and its callbacks need the others.
   */
  extend<Program>(build: () => Program): Program {
    if (this.phase === 'ended') throw new Error('this node has ended');
    if (this.phase === 'new' || this.joining !== null) return build();
    const joining: HostedProtocol[] = [];
    this.joining = joining;
    let program: Program;
    try {
      program = build();
    } finally {
      this.joining = null;
    }
    this.dispatch(() => {
      // Registered only now, so that they aren't notified of a pause from before they joined.
      for (const hosted of joining) this.protocols.set(hosted.name, hosted);
      for (const { protocol } of joining) protocol.start();
      for (const id of this.environment.transport.neighbours())
        for (const { protocol } of joining) protocol.neighbourUp?.(id);
    });
    return program;
  }

  /** Links that are already open are reported through `up`, like later ones. */
  start(): void {
    if (this.phase !== 'new') throw new Error('a node lives once: make a new one to start again');
    this.phase = 'running';
    const { incarnation, disk, onMissingProtocol } = this.environment;
    const storedKeys = this.outbox.store.keys('');
    this.outbox.run(() => {
      this.stamper.happened({ type: 'start' });
      if (incarnation > 1 && disk) this.stamper.happened({ type: 'restart', entries: storedKeys.length });
      for (const { protocol } of this.protocols.values()) protocol.start();
      // An earlier incarnation may have stored data of a protocol that doesn't run now.
      for (const name of new Set(storedKeys.map((key) => key.slice(0, key.indexOf('/')))))
        if (name !== '' && !this.protocols.has(name)) onMissingProtocol?.(name);
    });
  }

  /** Stops the node in an orderly way. Its protocols may still send while they stop, unless the node is paused. */
  stop(): void {
    if (!this.alive) return;
    this.outbox.run(() => {
      for (const { protocol } of this.protocols.values()) protocol.stop?.();
    });
    this.stamper.happened({ type: 'stop' });
    this.end();
  }

  /** Loses everything that isn't durable, even in the middle of a step. */
  crash(): void {
    if (!this.alive) return;
    this.stamper.happened({ type: 'crash' });
    this.end();
  }

  /** Freezes the node: until `resume` it handles nothing, and doesn't notice. */
  pause(): void {
    if (this.phase !== 'running') return;
    this.stamper.happened({ type: 'pause', lengthMs: null });
    this.phase = 'paused';
    this.pausedAt = this.environment.monotonic();
    this.outbox.freeze();
  }

  /** Handles everything that has arrived, in order, then the timers that are due. */
  resume(): void {
    if (this.phase !== 'paused') return;
    const { backlog, backlogLost: lost } = this;
    this.backlog = [];
    this.backlogBytes = this.backlogLost = 0;
    this.phase = 'running';
    const now = this.environment.monotonic();
    this.stamper.happened({ type: 'resume', pausedMs: now - this.pausedAt, lost });
    this.notifyResumed(this.gaps.take(this.timers.requestedWakeAt, now));
    this.outbox.thaw();
    for (const handle of backlog) handle();
    this.wake();
  }

  /** Runs a call from outside, such as a user's action, as one step: what it stores is stored together. */
  step<Result>(act: () => Result): Result {
    let result!: Result;
    this.outbox.run(() => (result = act()));
    return result;
  }

  /** Runs something that happened to this node as one step. A paused node does it when it resumes. */
  dispatch(act: () => void): void {
    if (this.phase === 'paused') this.backlog.push(() => this.dispatch(act));
    if (this.phase !== 'running') return;
    this.noticeGap();
    this.outbox.run(act);
  }

  /** The teacher changed this node's faults, or gave it an order. Only the trace sees it. */
  recordOrder(order: Omit<Extract<Happening, { type: 'order' }>, 'type'>): void {
    this.dispatch(() => this.stamper.happened({ type: 'order', ...order }));
  }

  /** Fires the timers that are due. Waking too early or too often does no harm. */
  wake(): void {
    if (this.phase === 'paused') return;
    this.noticeGap();
    this.outbox.run(() => this.timers.wake(this.environment.monotonic()));
  }

  up(id: NodeId): void {
    this.dispatch(() => {
      this.stamper.happened({ type: 'up', peer: id });
      for (const { protocol } of this.protocols.values()) protocol.neighbourUp?.(id);
    });
  }

  down(id: NodeId, reason: string): void {
    this.dispatch(() => {
      this.stamper.happened({ type: 'down', peer: id, reason });
      for (const { protocol } of this.protocols.values()) protocol.neighbourDown?.(id, reason);
    });
  }

  /** A neighbour has sent a frame, or bytes that claim to be one. */
  receive(from: NodeId, frame: Uint8Array): void {
    if (this.phase !== 'paused') return this.dispatch(() => this.arrived(from, frame));
    const bytes = frame.length + BYTES_BESIDE_A_MESSAGE;
    if (this.backlogBytes + bytes > MAX_FROZEN_BYTES) {
      this.backlogLost += 1;
      return;
    }
    this.backlogBytes += bytes;
    this.backlog.push(() => this.receive(from, frame));
  }

  /** Lets callers outside the node give up: once it has ended, whatever they wait for will never come. */
  onEnd(listener: () => void): Cancel {
    this.endListeners.add(listener);
    return () => this.endListeners.delete(listener);
  }

  clocks(): ClockReadings {
    return this.stamper.readings();
  }

  /** Counters by protocol. `?` has frames that were dropped before their protocol was known. */
  metrics(): TrafficMetrics {
    const all = [...this.protocols.values(), { name: UNATTRIBUTED, counters: this.unattributed }];
    return Object.fromEntries(all.map(({ name, counters }) => [name, counters.snapshot()]));
  }

  private hostFor<Message>(hosted: () => HostedProtocol): Host<Message> {
    const { environment } = this;
    const { transport, signer, room } = environment;
    const inContext = (text: string) => signedText(room, hosted().name, text);
    return {
      self: transport.self,
      incarnation: environment.incarnation,
      neighbours: () => transport.neighbours(),
      monotonic: () => environment.monotonic(),
      wallClock: () => environment.wallClock(),
      random: () => environment.random(),
      sign: (text) => signer.sign(inContext(text)),
      hasSigned: (id, text, proof) => signer.hasSigned(id, inContext(text), proof),
      authenticate: (to, text) => signer.authenticate(to, inContext(text)),
      hasAuthenticated: (id, text, proof) => signer.hasAuthenticated(id, inContext(text), proof),
      send: (to, message, detail) => {
        if (this.alive) this.outbox.send(hosted(), to, message, detail);
      },
      after: (delay, callback) => this.after(delay, callback),
      disk: this.outbox.storeOf(hosted),
      record: (kind, detail) => {
        if (!this.alive) return;
        this.stamper.happened({ type: 'note', protocol: hosted().name, kind, detail });
      },
    };
  }

  private get alive(): boolean {
    return this.phase === 'running' || this.phase === 'paused';
  }

  private end(): void {
    this.phase = 'ended';
    this.outbox.end();
    this.timers.clear();
    for (const listener of this.endListeners) listener();
  }

  private arrived(from: NodeId, frame: Uint8Array): void {
    if (this.quarantine.isIgnoring(from, this.environment.monotonic())) {
      // Not recorded as events, which would let the peer fill the trace.
      this.unattributed.drop('quarantined');
      return;
    }
    const arrival = this.inbox.check(from, frame);
    if (!arrival.ok) return this.refuse(from, arrival);

    const {
      frame: { lamport, vector, message: number },
      hosted,
      message,
    } = arrival;
    const bytes = frame.length;
    hosted.counters.received(bytes);
    this.stamper.received(from, lamport, vector);
    if (this.stamper.isTraced)
      this.stamper.emit({ type: 'receive', from, protocol: hosted.name, message: number, bytes });
    for (const { protocol } of this.protocols.values()) protocol.heard?.(from);
    hosted.protocol.receive(from, message, number);
  }

  private refuse(peer: NodeId, { hosted, reason, unknownProtocol: unknownProtocol }: InboxRefusal): void {
    (hosted?.counters ?? this.unattributed).drop(reason);
    this.stamper.happened({ type: 'drop', peer, protocol: hosted?.name ?? UNATTRIBUTED, reason });
    if (unknownProtocol !== undefined) this.environment.onMissingProtocol?.(unknownProtocol);
    const until = this.quarantine.blame(peer, reason, this.environment.monotonic());
    if (until !== null) this.stamper.happened({ type: 'quarantine', peer, untilMonotonic: until });
  }

  private noticeGap(): void {
    const gapMs = this.gaps.take(this.timers.requestedWakeAt, this.environment.monotonic());
    if (gapMs === null) return;
    this.stamper.happened({ type: 'pause', lengthMs: gapMs });
    this.notifyResumed(gapMs);
  }

  private notifyResumed(gapMs: Milliseconds | null): void {
    if (gapMs === null) return;
    this.outbox.run(() => {
      for (const { protocol } of this.protocols.values()) protocol.resumed?.(gapMs);
    });
  }

  private after(delay: Milliseconds, callback: () => void): Cancel {
    if (!this.alive) return () => {};
    if (!(delay >= 0)) throw new RangeError(`a timer cannot wait for ${delay} ms`);
    if (this.timers.size === MAX_TIMERS) throw new Error(`more than ${MAX_TIMERS} timers`);
    const timer = this.timers.add(this.environment.monotonic() + delay, callback);
    return () => this.timers.cancel(timer);
  }
}

/**
 * A wake-up that is this late means that the node didn't run. Browsers delay the timers of hidden pages by up to a
 * second, and busy tabs by less. Three missed pings take three seconds.
 */
export const PAUSE_THRESHOLD_MS: Milliseconds = 1_500;

/** Notices that a node didn't run for a while, from how late it's woken. */
export class GapWatch {
  private readonly thresholdMs: Milliseconds;
  private noticedUntil: Milliseconds = -Infinity;

  constructor(thresholdMs: Milliseconds = PAUSE_THRESHOLD_MS) {
    this.thresholdMs = thresholdMs;
  }

  /**
   * How long the node has certainly not run, or null. Reports each gap once.
   *
   * @param expected when it asked to be woken; null if it didn't
   */
  take(expected: Milliseconds | null, now: Milliseconds): Milliseconds | null {
    if (expected === null) return null;
    const gapMs = now - Math.max(expected, this.noticedUntil);
    if (gapMs < this.thresholdMs) return null;
    this.noticedUntil = now;
    return gapMs;
  }
}
