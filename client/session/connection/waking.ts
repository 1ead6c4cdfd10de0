import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { SignalingClient } from '../../platform/signaling/signaling-client.ts';
import type { Timers } from '../../platform/time/timers.ts';
import type { Link } from '../../platform/webrtc/link.ts';
import type { Mesh } from '../../platform/webrtc/mesh.ts';

/**
 * After a phone has slept, its socket and its links may look open and be dead. Their own timeouts would take up to half
 * a minute to find out, so a page that wakes up probes them all at once. WAKE-1 to WAKE-5 are in README.md.
 */

/** A time in which the browser ran none of this page's code, by the wall clock: a phone's other clocks may stop, too. */
export interface Pause {
  readonly from: Milliseconds;
  readonly to: Milliseconds;
}

/** What `Waking` needs of a `RoomConnection`. */
interface WatchedConnection {
  readonly timers: Timers;
  readonly signaling: SignalingClient;
  readonly mesh: Mesh;
  readonly phase: { readonly at: string };
  reconnect(): void;
  stepBackIfSuperseded(): void;
}

/** How often a hidden page notes that it still runs. */
const TICK_MS: Milliseconds = 1_000;

/** A longer gap between two ticks is a pause. A shorter one may be a busy machine. */
const MIN_PAUSE_MS: Milliseconds = 3_000;

/** How long an answer may take after a pause or a change of the network. On a LAN, it takes a few milliseconds. */
const PROBE_TIMEOUT_MS: Milliseconds = 1_000;

/** A page that was only hidden has little reason to doubt its connections, so it waits almost as long as a request does. */
const PATIENT_PROBE_TIMEOUT_MS: Milliseconds = 4_000;

/**
 * A probe's time is counted in steps. If the page is busy, each step is late, and answers that have long arrived get
 * their turn before the last one. Each step repeats the pings that have no answer yet.
 */
const STEP_MS: Milliseconds = 250;

/** The probe and new links take about a second and a half, once the Wi-Fi is back. */
const RELINK_MS: Milliseconds = 5_000;

/** Browsers keep this many connections to one server. */
const HTTP_CONNECTIONS = 6;

/** Tells when a page wakes up, and then has its connections checked. */
export class Waking {
  /** The latest one. */
  pause: Pause | null = null;
  readonly #connection: WatchedConnection;
  readonly #changed: () => void;
  #ranAt: Milliseconds = Date.now();
  #cancelTick: Cancel | null = null;
  #cancelProbe: Cancel | null = null;
  /** There has been a pause or a change of the network since the last probe ended. */
  #expectsDamage = false;
  /** Calls and knocks since the page woke up may have been lost, because it had no server. */
  #awaitsServer = false;
  readonly #listening = new AbortController();

  constructor(connection: WatchedConnection, changed: () => void) {
    this.#connection = connection;
    this.#changed = changed;
  }

  /** For a moment after a pause, it's normal to have no links. */
  get hasJustWoken(): boolean {
    return this.pause !== null && Date.now() - this.pause.to < RELINK_MS;
  }

  start(): void {
    const { signal } = this.#listening;
    for (const type of ['visibilitychange', 'resume']) document.addEventListener(type, this.#onLifecycle, { signal });
    addEventListener('online', this.#onNetworkChange, { signal });
    watchKindOfNetwork(this.#onNetworkChange, signal);
    this.#tick();
  }

  stop(): void {
    this.#listening.abort();
    this.#cancelTick?.();
    this.#cancelProbe?.();
  }

  /** The server has admitted the tab again, so its signals get through now. */
  admitted(): void {
    if (!this.#awaitsServer) return;
    this.#awaitsServer = false;
    this.#replace(this.#links().filter((link) => !link.open));
  }

  #onLifecycle = (): void => {
    this.#tick();
    if (!document.hidden) this.#probe();
  };

  #onNetworkChange = (): void => {
    this.#expectsDamage = true;
    this.#probe();
  };

  /** Only a hidden page is ever paused, so a visible one needs no ticks. */
  #tick(): void {
    const now = Date.now();
    const wasPaused = this.#cancelTick !== null && now - this.#ranAt > MIN_PAUSE_MS;
    if (wasPaused) {
      this.pause = { from: this.#ranAt, to: now };
      this.#expectsDamage = true;
      this.#probe();
    }
    this.#ranAt = now;
    this.#cancelTick?.();
    this.#cancelTick = document.hidden ? this.#connection.timers.after(TICK_MS, () => this.#tick()) : null;
  }

  /** It replaces a probe that is under way. An answer to that one still counts for a link. */
  #probe(): void {
    // A tab that was frozen may have missed that a newer one has taken over.
    this.#connection.stepBackIfSuperseded();
    const { signaling, timers, phase } = this.#connection;
    if (phase.at === 'out') return;
    this.#cancelProbe?.();
    let isServerSilent = false;
    if (signaling.connected) {
      isServerSilent = true;
      // A socket that closes meanwhile reconnects by itself.
      void signaling.present({}).then(({ ok }) => (isServerSilent = !ok && signaling.connected));
    } else if (this.#expectsDamage) this.#reconnect();
    for (const link of this.#links()) link.probe();
    this.#changed();

    const wait = (leftMs: Milliseconds): void => {
      if (leftMs <= 0) return this.#endProbe(isServerSilent);
      this.#cancelProbe = timers.after(STEP_MS, () => {
        for (const link of this.#links()) if (link.isInDoubt) link.probe();
        wait(leftMs - STEP_MS);
      });
    };
    wait(this.#expectsDamage ? PROBE_TIMEOUT_MS : PATIENT_PROBE_TIMEOUT_MS);
  }

  #endProbe(isServerSilent: boolean): void {
    const { signaling, phase } = this.#connection;
    if (phase.at === 'out') return;
    if (isServerSilent) this.#reconnect();
    this.#awaitsServer = !signaling.connected;
    // An attempt that has had no answer may be from before the pause, and would take seconds to time out.
    const isStuck = ({ connectionStage }: Link) => connectionStage === 'waiting' || connectionStage === 'signaled';
    this.#replace(this.#links().filter((link) => link.isInDoubt || (this.#expectsDamage && isStuck(link))));
    this.#expectsDamage = false;
  }

  #reconnect(): void {
    this.#awaitsServer = true;
    this.#connection.reconnect();
    dropIdleConnections();
  }

  /** Links to observers don't wait for their turn, because the student's taps go that way. */
  #replace(links: readonly Link[]): void {
    for (const link of links) link.replace(this.#connection.mesh.member(link.id)?.role === 'observer');
  }

  #links(): Link[] {
    const { mesh } = this.#connection;
    return mesh.members().flatMap(({ id }) => mesh.link(id) ?? []);
  }
}

/** Only Android says so. It also reports each change of speed, which harms no connection. */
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
 * If the socket was dead, so are the connections that the browser has kept for the next download. It closes one if a
 * request on it is aborted.
 */
function dropIdleConnections(): void {
  for (let i = 0; i < HTTP_CONNECTIONS; i++)
    fetch(location.href, {
      method: 'HEAD',
      cache: 'no-store',
      signal: AbortSignal.timeout(PROBE_TIMEOUT_MS / 2),
    }).catch(() => {});
}
