import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { SignalingClient } from '../../platform/signaling/signaling-client.ts';
import type { Timers } from '../../platform/time/timers.ts';
import type { Link } from '../../platform/webrtc/link.ts';
import type { Mesh } from '../../platform/webrtc/mesh.ts';

/**
 * After a phone has slept, its socket and its links may look open and be dead. Their own timeouts would take up to half
 * a minute to find out, so a page that wakes up probes them all at once, and replaces those that don't answer.
 */

/** A period in which the browser ran none of this page's code. By the wall clock, as `performance.now` may stop too. */
export interface PagePause {
  readonly startedAt: Milliseconds;
  readonly endedAt: Milliseconds;
}

/** What `WakeDetector` needs of a `RoomConnection`. */
interface WatchedConnection {
  readonly timers: Timers;
  readonly signaling: SignalingClient;
  readonly mesh: Mesh;
  /** The status is 'out' once the tab has left the room for good. */
  readonly phase: { readonly status: string };
  reconnect(): void;
  /** Leaves the room if a newer tab of this phone has taken over its node. */
  leaveIfSuperseded(): void;
}

/** How often a hidden page checks the time, to detect that it was paused. */
const TICK_MS: Milliseconds = 1_000;

/** A longer gap between two ticks is a pause. A shorter one may be a busy machine. */
const MIN_PAUSE_MS: Milliseconds = 3_000;

/** How long an answer may take after a pause or a change of the network. On a LAN, it takes a few milliseconds. */
const PROBE_TIMEOUT_MS: Milliseconds = 1_000;

/** The timeout if the page was hidden but never paused. Its connections probably work, so they get more time. */
const LONG_PROBE_TIMEOUT_MS: Milliseconds = 4_000;

/**
 * A probe's timeout is a chain of short timers. On a busy page each of them is late, so answers that have already
 * arrived are handled before the timeout ends. Each step also repeats the pings that have no answer yet.
 */
const PROBE_STEP_MS: Milliseconds = 250;

/** Once the Wi-Fi is back, the probe and new links take about a second and a half. */
const JUST_WOKEN_MS: Milliseconds = 5_000;

/** Browsers keep up to this many HTTP/1.1 connections to one server. */
const MAX_HTTP_CONNECTIONS = 6;

/** Detects that the page has woken up or is on another network, and then probes its connections. */
export class WakeDetector {
  lastPause: PagePause | null = null;
  readonly #connection: WatchedConnection;
  readonly #onChange: () => void;
  #lastRanAt: Milliseconds = Date.now();
  #cancelTick: Cancel | null = null;
  #cancelProbe: Cancel | null = null;
  /** There has been a pause or a change of the network since the last probe ended. */
  #expectsDeadConnections = false;
  /** The page has had no server since it woke up, so the signals that open new links may have been lost. */
  #awaitsServer = false;
  readonly #listenerController = new AbortController();

  constructor(connection: WatchedConnection, onChange: () => void) {
    this.#connection = connection;
    this.#onChange = onChange;
  }

  /** For a moment after a pause, it's normal to have no links. */
  get hasJustWoken(): boolean {
    return this.lastPause !== null && Date.now() - this.lastPause.endedAt < JUST_WOKEN_MS;
  }

  start(): void {
    const { signal } = this.#listenerController;
    for (const type of ['visibilitychange', 'resume']) document.addEventListener(type, this.#onLifecycle, { signal });
    addEventListener('online', this.replaceDeadConnections, { signal });
    watchKindOfNetwork(this.replaceDeadConnections, signal);
    this.#tick();
  }

  stop(): void {
    this.#listenerController.abort();
    this.#cancelTick?.();
    this.#cancelProbe?.();
  }

  /** The server has admitted the tab again, so its signals get through now. */
  onAdmitted(): void {
    if (!this.#awaitsServer) return;
    this.#awaitsServer = false;
    this.#replace(this.#links().filter((link) => !link.open));
  }

  #onLifecycle = (): void => {
    this.#tick();
    if (!document.hidden) this.#probe();
  };

  /** For a change of the network, and for a laptop that has slept while the page was visible. */
  readonly replaceDeadConnections = (): void => {
    this.#expectsDeadConnections = true;
    this.#probe();
  };

  /** A browser only pauses hidden pages, so a visible one needs no ticks. */
  #tick(): void {
    const now = Date.now();
    const wasPaused = this.#cancelTick !== null && now - this.#lastRanAt > MIN_PAUSE_MS;
    if (wasPaused) {
      this.lastPause = { startedAt: this.#lastRanAt, endedAt: now };
      this.#expectsDeadConnections = true;
      this.#probe();
    }
    this.#lastRanAt = now;
    this.#cancelTick?.();
    this.#cancelTick = document.hidden ? this.#connection.timers.after(TICK_MS, () => this.#tick()) : null;
  }

  /**
   * Pings the server and all links. A link `isInDoubt` until it has answered this ping or an earlier one. If a probe is
   * under way, its timeout starts again.
   */
  #probe(): void {
    // A paused tab may have missed that a newer one has taken over.
    this.#connection.leaveIfSuperseded();
    const { signaling, timers, phase } = this.#connection;
    if (phase.status === 'out') return;
    this.#cancelProbe?.();
    let isServerSilent = false;
    if (signaling.connected) {
      isServerSilent = true;
      // An empty update of the tab's presence serves as the ping. A socket that closes meanwhile reconnects by itself.
      void signaling.request('present', {}).then(({ ok }) => (isServerSilent = !ok && signaling.connected));
    } else if (this.#expectsDeadConnections) this.#reconnect();
    for (const link of this.#links()) link.probe();
    this.#onChange();

    const awaitAnswers = (remainingMs: Milliseconds): void => {
      if (remainingMs <= 0) return this.#endProbe(isServerSilent);
      this.#cancelProbe = timers.after(PROBE_STEP_MS, () => {
        for (const link of this.#links()) if (link.isInDoubt) link.probe();
        awaitAnswers(remainingMs - PROBE_STEP_MS);
      });
    };
    awaitAnswers(this.#expectsDeadConnections ? PROBE_TIMEOUT_MS : LONG_PROBE_TIMEOUT_MS);
  }

  #endProbe(isServerSilent: boolean): void {
    const { signaling, phase } = this.#connection;
    if (phase.status === 'out') return;
    if (isServerSilent) this.#reconnect();
    this.#awaitsServer = !signaling.connected;
    // In these stages, no WebRTC offer has been answered yet. Such an attempt may be from before the pause, and would
    // take seconds to time out.
    const isStuck = ({ connectionStage }: Link) => connectionStage === 'waiting' || connectionStage === 'signaled';
    this.#replace(this.#links().filter((link) => link.isInDoubt || (this.#expectsDeadConnections && isStuck(link))));
    this.#expectsDeadConnections = false;
  }

  #reconnect(): void {
    this.#awaitsServer = true;
    this.#connection.reconnect();
    dropIdleConnections();
  }

  /** Links to observers, such as the teacher's page, reconnect first, because they carry the student's answers. */
  #replace(links: readonly Link[]): void {
    for (const link of links) link.replace(this.#connection.mesh.member(link.id)?.role === 'observer');
  }

  #links(): Link[] {
    const { mesh } = this.#connection;
    return mesh.members().flatMap(({ id }) => mesh.link(id) ?? []);
  }
}

/**
 * Calls `onChange` when the device switches, say, from Wi-Fi to mobile data. Only Android reports that. Its event also
 * fires for each change of speed, which harms no connection.
 */
function watchKindOfNetwork(onChange: () => void, signal: AbortSignal): void {
  const { connection } = navigator as { connection?: EventTarget & { readonly type?: string } };
  let kind = connection?.type;
  const compare = (): void => {
    if (connection?.type !== kind) onChange();
    kind = connection?.type;
  };
  connection?.addEventListener('change', compare, { signal });
}

/**
 * If the socket was dead, so are the idle HTTP connections that the browser keeps for the next download. An aborted
 * request closes its connection, so this sends a request with a short timeout on every one of them.
 */
function dropIdleConnections(): void {
  for (let i = 0; i < MAX_HTTP_CONNECTIONS; i++)
    fetch(location.href, {
      method: 'HEAD',
      cache: 'no-store',
      signal: AbortSignal.timeout(PROBE_TIMEOUT_MS / 2),
    }).catch(() => {});
}
