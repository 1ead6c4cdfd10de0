import type { EventBody } from '../trace/event.ts';
import { TrafficCounters, type TrafficMetrics, UNKNOWN_PROTOCOL } from '../trace/metrics.ts';
import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { type Environment, type TransportListener, signedText } from './environment.ts';
import type { Cancel, Host } from './host.ts';
import { type HostedProtocol, toHostedProtocol, Inbox, Quarantine, type InboxRefusal } from './inbox.ts';
import { MESSAGE_OVERHEAD_BYTES, Outbox } from './outbox.ts';
import type { Protocol, ProtocolDefinition } from './protocol.ts';
import { type ClockReadings, Stamper } from './stamper.ts';
import { TimerQueue } from './timer-queue.ts';

/** A protocol needs a few timers for each neighbour. The limit only catches a protocol that leaks them. */
export const MAX_TIMERS = 10_000;

/** A paused node buffers a few seconds of a busy link. Further frames are lost, as in a real network stack. */
export const MAX_BACKLOG_BYTES = 16 * 1024 * 1024;

/** A new disk isn't empty for long, so it gets this key. No protocol's key begins with a slash. */
const AMNESIA_KEY = '/amnesia';

/**
 * Runs a node's protocols, which share its links, its disk and its logical clocks. A `Node` is one incarnation: it
 * lasts from a start to a stop or crash, and a restart makes a new one.
 *
 * All work happens in steps. A step handles one input, such as a message, a link change or due timers, and runs to its
 * end. What it stores is written atomically, and its messages wait for that write (`outbox.ts`).
 */
export class Node implements TransportListener {
  /** Whether it has ever restarted with an empty disk, or with none. It may then have forgotten what it had promised. */
  readonly hasAmnesia: boolean;
  readonly hasDisk: boolean;
  readonly #environment: Environment;
  readonly #protocols = new Map<string, HostedProtocol>();
  /** Counts the frames that were dropped before their protocol was known. */
  readonly #unattributed = new TrafficCounters();
  /** Keeps the logical clocks, and records events in the trace, the log of all that the node does. */
  readonly #stamper: Stamper;
  /** Validates the frames (encoded messages) that arrive. */
  readonly #inbox: Inbox;
  /** Runs the steps (`run`), and holds the node's stored data and outgoing messages. */
  readonly #outbox: Outbox;
  readonly #quarantine = new Quarantine();
  readonly #timers: TimerQueue;
  readonly #freezeDetector = new FreezeDetector();
  /** Everything that arrived while the node was paused, in order. */
  #backlog: (() => void)[] = [];
  #backlogBytes = 0;
  /** Counts the frames that didn't fit into the backlog during this pause. */
  #lostFrameCount = 0;
  #pausedAt: Milliseconds = 0;
  #phase: 'new' | 'running' | 'paused' | 'ended' = 'new';
  readonly #endListeners = new Set<() => void>();
  /** While `extend` runs, the protocols that it has added and not yet started. Otherwise null. */
  #pendingProtocols: HostedProtocol[] | null = null;

  constructor(environment: Environment) {
    this.#environment = environment;
    this.#timers = new TimerQueue((moment) => environment.wakeAt(moment));
    this.#stamper = new Stamper(environment);
    this.#inbox = new Inbox(environment.room, this.#protocols);
    this.#outbox = new Outbox(environment, this.#stamper);
    const { store } = this.#outbox;
    this.hasDisk = environment.disk !== undefined;
    this.hasAmnesia = (environment.incarnation > 1 && store.keys('').length === 0) || store.get(AMNESIA_KEY) === true;
  }

  /** Creates a protocol, which starts when the node does. On a running node, call this within `extend`. */
  add<Message, P extends Protocol<Message>>(definition: ProtocolDefinition<Message, P>): P {
    const { name } = definition;
    const pending = this.#pendingProtocols;
    if (this.#phase === 'ended') throw new Error(`${name}: the node has ended`);
    if (this.#phase !== 'new' && pending === null)
      throw new Error(`${name}: this node already runs, so add it within node.extend()`);
    if (this.#protocols.has(name) || pending?.some((other) => other.name === name))
      throw new Error(`${name}: added twice`);
    // The host is only used after `start`, when `hosted` has been set.
    const protocol = definition.create(this.#hostFor<Message>(() => hosted));
    const hosted = toHostedProtocol(definition, protocol);
    if (pending === null) this.#protocols.set(name, hosted);
    else pending.push(hosted);
    return protocol;
  }

  /**
   * Lets `build` call `add`, even on a running node. The new protocols start together after `build` has returned,
   * because one that has started may call back into code that needs the others.
   */
  extend<Built>(build: () => Built): Built {
    if (this.#phase === 'ended') throw new Error('this node has ended');
    if (this.#phase === 'new' || this.#pendingProtocols !== null) return build();
    const pending: HostedProtocol[] = [];
    this.#pendingProtocols = pending;
    let built: Built;
    try {
      built = build();
    } finally {
      this.#pendingProtocols = null;
    }
    this.dispatch(() => {
      // Registered only now, so that they aren't notified of a pause from before they joined.
      for (const hosted of pending) this.#protocols.set(hosted.name, hosted);
      for (const { protocol } of pending) protocol.start();
      for (const id of this.#environment.transport.neighbours())
        for (const { protocol } of pending) protocol.neighbourUp?.(id);
    });
    return built;
  }

  /** Starts all protocols. The caller must report links that are already open through `up`, like later ones. */
  start(): void {
    if (this.#phase !== 'new') throw new Error('a node lives once: make a new one to start again');
    this.#phase = 'running';
    const { incarnation, disk, onMissingProtocol } = this.#environment;
    const storedKeys = this.#outbox.store.keys(''); // Every key has the empty prefix.
    this.#outbox.run(() => {
      this.#stamper.record({ type: 'start' });
      if (this.hasAmnesia && disk) this.#outbox.store.put(AMNESIA_KEY, true);
      if (incarnation > 1 && disk) this.#stamper.record({ type: 'restart', entries: storedKeys.length });
      for (const { protocol } of this.#protocols.values()) protocol.start();
      // An earlier incarnation may have stored data of a protocol that doesn't run now. Keys are `<protocol>/<key>`.
      for (const name of new Set(storedKeys.map((key) => key.slice(0, key.indexOf('/')))))
        if (name !== '' && !this.#protocols.has(name)) onMissingProtocol?.(name);
    });
  }

  /** Stops the node in an orderly way. Its protocols may still send while they stop, unless the node is paused. */
  stop(): void {
    if (!this.#alive) return;
    this.#outbox.run(() => {
      for (const { protocol } of this.#protocols.values()) protocol.stop?.();
    });
    this.#stamper.record({ type: 'stop' });
    this.#end();
  }

  /** Ends the node at once, even in the middle of a step. Everything that isn't durable is lost. */
  crash(): void {
    if (!this.#alive) return;
    this.#stamper.record({ type: 'crash' });
    this.#end();
  }

  /** Freezes the node like a suspended process: until `resume`, its inputs wait, and it sends nothing. */
  pause(): void {
    if (this.#phase !== 'running') return;
    // The length isn't known until `resume`.
    this.#stamper.record({ type: 'pause', lengthMs: null });
    this.#phase = 'paused';
    this.#pausedAt = this.#environment.monotonic();
    this.#outbox.pause();
  }

  /** Handles everything that has arrived, in order, then the timers that are due. */
  resume(): void {
    if (this.#phase !== 'paused') return;
    const backlog = this.#backlog;
    const lost = this.#lostFrameCount;
    this.#backlog = [];
    this.#backlogBytes = this.#lostFrameCount = 0;
    this.#phase = 'running';
    const now = this.#environment.monotonic();
    this.#stamper.record({ type: 'resume', pausedMs: now - this.#pausedAt, lost });
    this.#notifyResumed(this.#freezeDetector.take(this.#timers.requestedWakeAt, now));
    this.#outbox.resume();
    for (const handle of backlog) handle();
    this.wake();
  }

  /** Runs a call from outside, such as a user's action, as one step: what it stores is stored together. */
  step<Result>(action: () => Result): Result {
    let result!: Result;
    this.#outbox.run(() => (result = action()));
    return result;
  }

  /** Runs `action` as one step. A paused node defers it until it resumes, and a node that isn't running ignores it. */
  dispatch(action: () => void): void {
    if (this.#phase === 'paused') this.#backlog.push(() => this.dispatch(action));
    if (this.#phase !== 'running') return;
    this.#checkFreeze();
    this.#outbox.run(action);
  }

  /** Records in the trace that the teacher has changed this node's faults, or given it an order such as 'crash'. */
  recordOrder(order: Omit<Extract<EventBody, { type: 'order' }>, 'type'>): void {
    this.dispatch(() => this.#stamper.record({ type: 'order', ...order }));
  }

  /** Fires the timers that are due. Waking too early or too often does no harm. */
  wake(): void {
    if (this.#phase === 'paused') return;
    this.#checkFreeze();
    this.#outbox.run(() => this.#timers.wake(this.#environment.monotonic()));
  }

  /** The link to a neighbour has opened. */
  up(id: NodeId): void {
    this.dispatch(() => {
      this.#stamper.record({ type: 'up', peer: id });
      for (const { protocol } of this.#protocols.values()) protocol.neighbourUp?.(id);
    });
  }

  /** The link to a neighbour has closed. */
  down(id: NodeId, reason: string): void {
    this.dispatch(() => {
      this.#stamper.record({ type: 'down', peer: id, reason });
      for (const { protocol } of this.#protocols.values()) protocol.neighbourDown?.(id, reason);
    });
  }

  /** A neighbour has sent a frame, or bytes that claim to be one. */
  receive(from: NodeId, frame: Uint8Array): void {
    if (this.#phase !== 'paused') return this.dispatch(() => this.#onFrame(from, frame));
    const bytes = frame.length + MESSAGE_OVERHEAD_BYTES;
    if (this.#backlogBytes + bytes > MAX_BACKLOG_BYTES) {
      this.#lostFrameCount += 1;
      return;
    }
    this.#backlogBytes += bytes;
    this.#backlog.push(() => this.receive(from, frame));
  }

  /** Calls back when the node stops or crashes, so that callers can give up waiting for its results. */
  onEnd(listener: () => void): Cancel {
    this.#endListeners.add(listener);
    return () => this.#endListeners.delete(listener);
  }

  clocks(): ClockReadings {
    return this.#stamper.readings();
  }

  /** Traffic counters by protocol. The key `?` counts frames that were dropped before their protocol was known. */
  metrics(): TrafficMetrics {
    const all = [...this.#protocols.values(), { name: UNKNOWN_PROTOCOL, counters: this.#unattributed }];
    return Object.fromEntries(all.map(({ name, counters }) => [name, counters.snapshot()]));
  }

  /** Builds a protocol's `Host`. `hosted` is a getter, because the protocol is only created with this host. */
  #hostFor<Message>(hosted: () => HostedProtocol): Host<Message> {
    const environment = this.#environment;
    const { transport, signer, room } = environment;
    // Room and protocol are signed along with the text, so that a proof can't be replayed elsewhere.
    const scoped = (text: string) => signedText(room, hosted().name, text);
    return {
      self: transport.self,
      incarnation: environment.incarnation,
      neighbours: () => transport.neighbours(),
      monotonic: () => environment.monotonic(),
      wallClock: () => environment.wallClock(),
      random: () => environment.random(),
      sign: (text) => signer.sign(scoped(text)),
      hasSigned: (id, text, proof) => signer.hasSigned(id, scoped(text), proof),
      authenticate: (to, text) => signer.authenticate(to, scoped(text)),
      hasAuthenticated: (id, text, proof) => signer.hasAuthenticated(id, scoped(text), proof),
      blame: (neighbour, reason) => this.#refuse(neighbour, { ok: false, hosted: hosted(), reason }),
      send: (to, message, detail) => {
        if (this.#alive) this.#outbox.send(hosted(), to, message, detail);
      },
      after: (delay, callback) => this.#after(delay, callback),
      disk: this.#outbox.diskFor(hosted),
      record: (kind, detail) => {
        if (!this.#alive) return;
        this.#stamper.record({ type: 'annotation', protocol: hosted().name, kind, detail });
      },
    };
  }

  get #alive(): boolean {
    return this.#phase === 'running' || this.#phase === 'paused';
  }

  #end(): void {
    this.#phase = 'ended';
    this.#outbox.end();
    this.#timers.clear();
    for (const listener of this.#endListeners) listener();
  }

  #onFrame(from: NodeId, frame: Uint8Array): void {
    if (this.#quarantine.isIgnoring(from, this.#environment.monotonic())) {
      // Not recorded as events, which would let the peer fill the trace.
      this.#unattributed.drop('quarantined');
      return;
    }
    const arrival = this.#inbox.check(from, frame);
    if (!arrival.ok) return this.#refuse(from, arrival);

    const {
      frame: { lamport, vector, message: messageNumber },
      hosted,
      message,
    } = arrival;
    const bytes = frame.length;
    hosted.counters.received(bytes);
    this.#stamper.received(from, lamport, vector);
    if (this.#stamper.isTraced)
      this.#stamper.emit({ type: 'receive', from, protocol: hosted.name, message: messageNumber, bytes });
    for (const { protocol } of this.#protocols.values()) protocol.heardFrom?.(from);
    hosted.protocol.receive(from, message, messageNumber);
  }

  #refuse(peer: NodeId, { hosted, reason, unknownProtocol }: InboxRefusal): void {
    (hosted?.counters ?? this.#unattributed).drop(reason);
    this.#stamper.record({ type: 'drop', peer, protocol: hosted?.name ?? UNKNOWN_PROTOCOL, reason });
    if (unknownProtocol !== undefined) this.#environment.onMissingProtocol?.(unknownProtocol);
    // After too many invalid frames, the peer is ignored for a while.
    const ignoredUntil = this.#quarantine.blame(peer, reason, this.#environment.monotonic());
    if (ignoredUntil !== null) this.#stamper.record({ type: 'quarantine', peer, untilMonotonic: ignoredUntil });
  }

  /** Detects that the browser didn't run this node for a while, as in a sleeping phone, and tells the protocols. */
  #checkFreeze(): void {
    const gapMs = this.#freezeDetector.take(this.#timers.requestedWakeAt, this.#environment.monotonic());
    if (gapMs === null) return;
    this.#stamper.record({ type: 'pause', lengthMs: gapMs });
    this.#notifyResumed(gapMs);
  }

  #notifyResumed(gapMs: Milliseconds | null): void {
    if (gapMs === null) return;
    this.#outbox.run(() => {
      for (const { protocol } of this.#protocols.values()) protocol.resumed?.(gapMs);
    });
  }

  #after(delay: Milliseconds, callback: () => void): Cancel {
    if (!this.#alive) return () => {};
    if (!(delay >= 0)) throw new RangeError(`a timer cannot wait for ${delay} ms`);
    if (this.#timers.size === MAX_TIMERS) throw new Error(`more than ${MAX_TIMERS} timers`);
    const timer = this.#timers.add(this.#environment.monotonic() + delay, callback);
    return () => this.#timers.cancel(timer);
  }
}

/**
 * A wake-up that is this late means that the node was frozen. It's above the second by which browsers delay the timers
 * of hidden pages, and below the three seconds in which the failure detector misses three pings.
 */
export const PAUSE_THRESHOLD_MS: Milliseconds = 1_500;

/** Detects that a node was frozen, from how late it's woken. */
export class FreezeDetector {
  readonly #thresholdMs: Milliseconds;
  #reportedUntil: Milliseconds = -Infinity;

  constructor(thresholdMs: Milliseconds = PAUSE_THRESHOLD_MS) {
    this.#thresholdMs = thresholdMs;
  }

  /**
   * The time for which the node was certainly frozen, or null if that's below the threshold. Reports each gap once.
   *
   * @param expectedAt when the node asked to be woken; null if it didn't ask
   */
  take(expectedAt: Milliseconds | null, now: Milliseconds): Milliseconds | null {
    if (expectedAt === null) return null;
    const gapMs = now - Math.max(expectedAt, this.#reportedUntil);
    if (gapMs < this.#thresholdMs) return null;
    this.#reportedUntil = now;
    return gapMs;
  }
}
