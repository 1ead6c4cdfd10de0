import type { Cancel } from '#src/runtime/host.ts';
import type { Incarnation, Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import type { Lane, SendOutcome } from '#src/wire/lane.ts';
import type { ByeReason, LinkMessage, Path, Rung } from '#src/wire/link-messages.ts';
import type { Member, Signal } from '#src/wire/signaling-messages.ts';
import type { AttemptSignal, CloseReason } from './connection.ts';
import { Conversation, type ManagementMessage, type Shares, sharesOf } from './conversation.ts';
import type { IceSetup, RelayMemory } from './ice.ts';
import type { Pacer } from './pacer.ts';
import { randomBytes, randomUnit } from './random.ts';
import type { Timers } from './timers.ts';

/** Through the server, or through a tab that's linked to both. */
export type Route = 'server' | NodeId;

export type LostReason =
  | CloseReason
  | 'no-answer'
  /** The other tab replied, and then went silent. */
  | 'timeout'
  | 'no-route'
  | 'garbage'
  | 'replaced'
  | 'unwanted'
  | 'unplugged'
  | 'cut';

export interface LinkOwner {
  readonly room: RoomCode;
  readonly timers: Timers;
  readonly ice: IceSetup;
  readonly relayMemory: RelayMemory;
  /** Calls queue up. Answers don't, because the caller has already waited. */
  readonly turns: Pacer;
  /** How many times longer than usual to wait, in a class of this size. */
  readonly pace: number;
  selfMember(): Member;
  /** Whether a lost link reconnects. */
  wants(to: NodeId): boolean;
  /** Whether this tab must knock, because the other may not know that it should call. */
  mustKnock(to: NodeId): boolean;
  route(to: NodeId): Route | null;
  post(route: Route, to: NodeId, nonce: string, signal: Signal): void;

  joined(link: Link, hello: Member): void;
  /** Called when an open link has closed. */
  lost(link: Link, reason: LostReason): void;
  /** An attempt has failed, or an open link has closed. The link then checks whether to retry. */
  failed(link: Link, reason: LostReason): void;
  frame(link: Link, bytes: Uint8Array, lane: Lane): void;
  management(link: Link, message: ManagementMessage): void;
  changed(): void;
}

type Knock = Extract<Signal, { type: 'knock' }>;

/**
 * The link to one other tab, over all attempts to make it. Only one of the two tabs calls, so calls never
 * cross. The other waits for the call, and knocks when none comes.
 *
 *     idle ── want (caller) ─► connecting ── joined ─► open
 *      │                        ▲      │ lost           │ lost
 *      │      retry, knock, offer      ▼                ▼
 *      └───── want (callee) ──► waiting ◄───────────────┘
 *
 * `unwant` leads to idle from everywhere.
 */
export class Link {
  readonly id: NodeId;
  readonly calls: boolean;
  phase: LinkPhase = 'idle';
  rung: Rung = 'waiting';
  path: Path | null = null;
  /** Failed attempts in a row. */
  failures = 0;
  lastLost: LostReason | null = null;
  /** The other node's incarnation when this link was joined. */
  incarnation: Incarnation = 0;

  #mesh: LinkOwner;
  #talk: Conversation | null = null;
  #nonce = '';
  /** The other end has received a call or a knock, so it believes that the link is wanted. */
  #asked = false;
  #calledAt: Milliseconds = -Infinity;
  /** The other end has knocked since the last call. */
  #isAwaited = false;
  /** The newest nonce with which the other end has called, knocked or changed its mind. */
  #heard = '';
  /** When the other end has asked for an answer or a call. */
  #asks: Milliseconds[] = [];
  readonly #shares: Shares;
  /** It has sent garbage, or far too much. */
  #unheardUntil: Milliseconds = 0;
  /** Signals that the current attempt has sent so far. */
  #sent: Signal[] = [];
  #route: Route = 'server';
  #timer: Cancel | null = null;
  #leaveTurn: Cancel | null = null;

  constructor(id: NodeId, mesh: LinkOwner) {
    this.id = id;
    this.calls = callsOther(mesh.selfMember().id, id);
    this.#mesh = mesh;
    this.#shares = sharesOf(mesh.timers);
  }

  get open(): boolean {
    return this.phase === 'open';
  }

  /** A relay could carry the link if there's no direct path. */
  get hasRelay(): boolean {
    return this.#mesh.ice.relayed !== null;
  }

  want(): void {
    this.#step('want', 'unwanted');
  }

  unwant(bye: ByeReason | null, reason: LostReason = 'unwanted'): void {
    const leaving = this.#talk;
    if (leaving && bye) {
      leaving.manage({ type: 'bye', reason: bye });
      leaving.ignore();
      this.#mesh.timers.after(BYE_FLUSH_MS, () => leaving.close());
      this.#talk = null;
    }
    this.#step('unwant', reason);
  }

  /** This end no longer wants the link, so the other can stop trying. */
  neverMind(): void {
    if (!this.#asked || this.open) return;
    this.#asked = false;
    const route = this.#mesh.route(this.id);
    if (route) this.#mesh.post(route, this.id, this.#makeNonce(), { type: 'never-mind' });
  }

  /** Replies to a call that this end's student has cut the link. A flood of calls gets few replies. */
  refuse(route: Route): void {
    if (this.#mayAsk()) this.#mesh.post(route, this.id, this.#makeNonce(), { type: 'cut' });
  }

  /** Knocks at once, because the other end believes that the link is still cut, and won't call by itself. */
  mended(): void {
    if (!this.calls && this.phase === 'waiting' && this.rung === 'waiting') this.#knock();
  }

  /** The page is closing, so this can't wait. */
  abandon(): void {
    this.#talk?.manage({ type: 'bye', reason: 'leaving' });
    this.#talk?.close();
  }

  /** The other tab has restarted. */
  renew(): void {
    if (this.phase === 'idle') return;
    this.#step('unwant', 'replaced');
    this.failures = 0;
    this.#step('want', 'replaced');
  }

  /** A neighbour that has passed a signal on could repeat it later, which would close a link that works. */
  isNews(nonce: string): boolean {
    if (nonce <= this.#heard) return false;
    this.#heard = nonce;
    return true;
  }

  /** @returns false if the signal was ignored, because it's stale or this neighbour isn't heard */
  signal(route: Route, nonce: string, signal: AttemptSignal | Knock): boolean {
    if (this.#mesh.timers.now() < this.#unheardUntil) return false;
    if (signal.type === 'knock') {
      if (!this.calls || !this.isNews(nonce) || !this.#mayAsk()) return false;
      if (this.#callIsUnheard()) this.#callAgain();
      else {
        this.#isAwaited = true;
        this.#step('knock', 'replaced');
      }
      return true;
    }
    // An offer through the relay belongs to an attempt that has already begun.
    if (signal.type === 'offer' && !signal.viaRelay) {
      if (nextPhase(this.calls, this.phase, 'offer') === null) return false;
      if (!this.isNews(nonce) || !this.#mayAsk()) return false;
      this.#nonce = nonce;
      this.#route = route;
      this.#step('offer', 'replaced');
      this.#talk?.signal(signal);
      return true;
    }
    if (nonce !== this.#nonce || !this.#talk) return false;
    this.#talk.signal(signal);
    this.#expectProgress();
    return true;
  }

  /** A neighbour couldn't forward a signal of this attempt. */
  unreachable(nonce: string): void {
    if (nonce === this.#nonce && this.phase === 'connecting') this.#lose('no-route');
  }

  send(frame: Uint8Array, lane: Lane): SendOutcome {
    return this.open && this.#talk ? this.#talk.send(frame, lane) : 'no-link';
  }

  get managementBacklogBytes(): number {
    return this.#talk?.managementBacklogBytes ?? 0;
  }

  manage(message: LinkMessage): void {
    if (this.open) this.#talk?.manage(message);
  }

  /**
   * The other tab asks for a call long after this one has called: the messages crossed, or it wasn't allowed to answer
   * then.
   */
  #callIsUnheard(): boolean {
    if (this.phase !== 'connecting' || this.rung !== 'signaled') return false;
    return this.#mesh.timers.now() - this.#calledAt >= KNOCK_AFTER_MS;
  }

  /** If the other end has accepted the call after all, it ignores this one, and no work is lost. */
  #callAgain(): void {
    this.#calledAt = this.#mesh.timers.now();
    for (const signal of this.#sent) this.#mesh.post(this.#route, this.id, this.#nonce, signal);
  }

  #step(event: LinkEvent, reason: LostReason): void {
    const next = nextPhase(this.calls, this.phase, event);
    if (next === null) return;
    const wasOpen = this.open;
    this.#timer?.();
    this.#timer = null;
    this.#leaveTurn?.();
    this.#leaveTurn = null;
    if (next !== 'open') this.#drop();
    this.phase = next;
    if (wasOpen) this.#mesh.lost(this, reason);
    this.#enter(next);
    this.#mesh.changed();
  }

  #enter(phase: LinkPhase): void {
    switch (phase) {
      case 'idle':
        this.#asked = false;
        this.failures = 0;
        return;
      case 'waiting':
        return this.#wait();
      case 'connecting':
        if (this.calls)
          this.#leaveTurn = this.#mesh.turns.enter(
            () => this.#call(),
            () => this.#isAwaited,
          );
        else this.#attempt();
        return;
      case 'open':
        this.failures = 0;
        this.lastLost = null;
        this.#climb('joined');
        void this.#learnPath();
    }
  }

  /** The caller waits before it calls again. The other gives it time to call, and then knocks. */
  #wait(): void {
    if (!this.calls && (this.failures > 0 || this.#mesh.mustKnock(this.id))) this.#knock();
    const patienceMs = this.calls ? 0 : KNOCK_AFTER_MS * this.#mesh.pace;
    const unheardMs = this.#unheardUntil - this.#mesh.timers.now();
    this.#timer = this.#mesh.timers.after(Math.max(unheardMs, patienceMs + restMs(this.failures)), () => {
      if (!this.calls) this.failures++;
      this.#step('retry', 'timeout');
    });
  }

  #knock(): void {
    const route = this.#mesh.route(this.id);
    if (!route) return;
    this.#climb('signaled');
    this.#asked = true;
    this.#mesh.post(route, this.id, this.#makeNonce(), { type: 'knock' });
  }

  #call(): void {
    this.#isAwaited = false;
    const route = this.#mesh.route(this.id);
    if (!route) return this.#loseSoon('no-route');
    this.#nonce = this.#makeNonce();
    this.#calledAt = this.#mesh.timers.now();
    this.#asked = true;
    this.#route = route;
    this.#attempt();
  }

  /** Higher than all before it, over reloads, too, and nobody can guess it. */
  #makeNonce(): string {
    const { timers } = this.#mesh;
    madeAt = Math.max(madeAt + 1, Math.floor(timers.now()));
    const order = [this.#mesh.selfMember().incarnation, madeAt].map((n) => n.toString(36).padStart(8, '0'));
    return order.join('') + Array.from(randomBytes(6), (byte) => (byte % 36).toString(36)).join('');
  }

  /** Each connection costs this page some work. A tab that keeps asking for new ones is broken or hostile. */
  #mayAsk(): boolean {
    const now = this.#mesh.timers.now();
    this.#asks = this.#asks.filter((at) => now - at < ASKS_WITHIN_MS);
    return this.#asks.length < MAX_ASKS && this.#asks.push(now) > 0;
  }

  #attempt(): void {
    try {
      this.#talk = this.#converse();
    } catch {
      return this.#loseSoon('failed');
    }
    this.#climb('signaled');
    this.#expectProgress();
  }

  /** Steps can't nest, so this runs after the step that began the attempt. */
  #loseSoon(reason: LostReason): void {
    this.#timer = this.#mesh.timers.after(0, () => this.#lose(reason));
  }

  #converse(): Conversation {
    const options = {
      calls: this.calls,
      with: this.id,
      room: this.#mesh.room,
      self: () => this.#mesh.selfMember(),
      ice: this.#mesh.ice,
      timers: this.#mesh.timers,
      headStartMs: this.#mesh.pace * (this.#mesh.relayMemory.wasNeeded ? SHORT_HEAD_START_MS : HEAD_START_MS),
      trustsDirectPath: this.lastLost !== 'timeout',
      shares: this.#shares,
    };
    return new Conversation(options, {
      signal: (signal) => {
        if (this.calls) this.#sent.push(signal);
        this.#mesh.post(this.#route, this.id, this.#nonce, signal);
      },
      climbed: (rung) => this.#climb(rung),
      joined: (hello) => {
        this.incarnation = hello.incarnation;
        this.#step('joined', 'unwanted');
        this.#mesh.joined(this, hello);
      },
      frame: (bytes, lane) => this.#mesh.frame(this, bytes, lane),
      management: (message) => this.#mesh.management(this, message),
      ended: (reason) => this.#lose(reason),
    });
  }

  #lose(reason: LostReason): void {
    this.failures++;
    this.lastLost = reason;
    if (reason === 'garbage') this.#unheardUntil = this.#mesh.timers.now() + UNHEARD_MS;
    this.#mesh.failed(this, reason);
    this.#step(this.#mesh.wants(this.id) ? 'lost' : 'unwant', reason);
  }

  #drop(): void {
    this.#talk?.close();
    this.#talk = null;
    this.#sent = [];
    this.path = null;
    this.rung = 'waiting';
  }

  #climb(rung: Rung): void {
    if (this.rung === rung) return;
    this.rung = rung;
    this.#expectProgress();
    this.#mesh.changed();
  }

  #expectProgress(): void {
    if (this.phase !== 'connecting') return;
    this.#timer?.();
    this.#timer = this.#mesh.timers.after(stepTimeoutMs(this.failures, this.#mesh.pace), () =>
      this.#lose(this.rung === 'signaled' ? 'no-answer' : 'timeout'),
    );
  }

  async #learnPath(): Promise<void> {
    const talk = this.#talk;
    const path = (await talk?.path()) ?? null;
    if (this.#talk !== talk || !this.open) return;
    const { timers } = this.#mesh;
    // All links look at the same moment, so an idle tab wakes up once, not once for each of them.
    const waitMs = LOOK_AGAIN_MS - (timers.now() % LOOK_AGAIN_MS);
    this.#timer = timers.after(waitMs, () => void this.#learnPath());
    if (this.path === path) return;
    this.path = path;
    if (path === 'relay') this.#mesh.relayMemory.remember();
    this.#mesh.changed();
  }
}

export type LinkPhase = 'idle' | 'waiting' | 'connecting' | 'open';

export type LinkEvent =
  | 'want'
  | 'unwant'
  | 'retry'
  /** The other tab asks for a call. */
  | 'knock'
  /** The other tab calls, in a new attempt. */
  | 'offer'
  | 'joined'
  | 'lost';

/** Returns null if nothing changes. Re-entering a phase restarts it, with a new call, knock or rest. */
export function nextPhase(calls: boolean, phase: LinkPhase, event: LinkEvent): LinkPhase | null {
  const first = calls ? 'connecting' : 'waiting';
  if (phase === 'idle') return event === 'want' ? first : null;
  switch (event) {
    case 'want':
      return null;
    case 'unwant':
      return 'idle';
    case 'retry':
      return phase === 'waiting' ? first : null;
    case 'knock':
      return calls && phase !== 'connecting' ? 'connecting' : null;
    case 'offer':
      return calls ? null : 'connecting';
    case 'joined':
      return phase === 'connecting' ? 'open' : null;
    case 'lost':
      return phase === 'waiting' ? null : 'waiting';
  }
}

/**
 * Both tabs get the same answer. Everybody calls about half of the others: if the lower id always called, the lowest
 * would call the whole class.
 */
export function callsOther(self: NodeId, other: NodeId): boolean {
  const even = (self.charCodeAt(self.length - 1) + other.charCodeAt(other.length - 1)) % 2 === 0;
  return even === self < other;
}

/** When the last nonce was made. No two are of the same millisecond. */
let madeAt: Milliseconds = 0;

const BYE_FLUSH_MS: Milliseconds = 40;

/** How long a direct connection looks for a path before the relay is tried, too. On a LAN, it needs a tenth of a second. */
const HEAD_START_MS: Milliseconds = 1_000;

/** The same in a tab that has needed the relay before. As in Happy Eyeballs, it's enough for a good path to win. */
const SHORT_HEAD_START_MS: Milliseconds = 250;

/** Browsers may switch from their first path to a better one, or to a relay. */
const LOOK_AGAIN_MS: Milliseconds = 10_000;

/** As long as a node ignores a neighbour that sends invalid frames. */
const UNHEARD_MS: Milliseconds = 30_000;

/** A tab whose attempts fail waits longer each time, so it asks six times in as many seconds. */
const MAX_ASKS = 10;
const ASKS_WITHIN_MS: Milliseconds = 10_000;

/** The caller doesn't need a knock. If it hasn't called by then, something was lost. */
const KNOCK_AFTER_MS: Milliseconds = 1_500;

/**
 * How long an attempt may go without progress. On a LAN, all of it takes well under a second. If two dozen tabs start
 * on one old laptop, attempts fail because the machine is slow, so the time doubles with each failure.
 */
function stepTimeoutMs(failures: number, pace: number): Milliseconds {
  return Math.min(40_000, 10_000 * pace * 2 ** failures);
}

/** Random, so a class doesn't call all at once. */
function restMs(failures: number): Milliseconds {
  return Math.min(8_000, 300 * 2 ** failures) * (0.5 + randomUnit() / 2);
}
