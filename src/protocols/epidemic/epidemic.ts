import * as v from 'valibot';
import { DEFAULT_OPTIONS, MAX_EDITION, MAX_SHORT_TEXT_LENGTH, type NodeOptions } from '../../room/protocol-options.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';

/**
 * Gossip that is slow enough for a class to watch: rumour mongering, backed up by anti-entropy (Demers et al., 1987). A
 * node that hears a rumour waits for a round, pushes it to a few neighbours at random, and stops. That's cheap, but
 * misses some nodes. So every node also pulls from a neighbour now and then. A node only keeps the newest rumour.
 */

/** The highest number of a rumour. A class that starts one every few seconds needs a month to reach it. */
export const MAX_RUMOURS = 1_000_000;

const MAX_HOPS = 999;

/** How often a node pulls. It's rare enough that most nodes get a push first. */
const PULL_PERIOD = { everyRounds: 8, atLeastMs: 4_000 };

/** How long after learning a rumour a node can't start another. */
const COOLDOWN = { rounds: 4, plusMs: 2_000 };

const integerUpTo = (limit: number) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(limit));
/** The teacher raises the edition to make all nodes forget their rumour. Messages of another edition are ignored. */
const edition = integerUpTo(MAX_EDITION);

/** Each new rumour has the next number. `origin` is the node that started it, and breaks ties. */
const rumourId = { number: integerUpTo(MAX_RUMOURS), origin: nodeIdSchema };
const rumour = v.object({ ...rumourId, text: v.pipe(v.string(), v.maxLength(MAX_SHORT_TEXT_LENGTH)) });

const schema = v.variant('type', [
  /** A push. */
  v.object({ type: v.literal('tell'), edition, rumour, hops: integerUpTo(MAX_HOPS) }),
  /** A pull: asks for a rumour that is newer than the sender's `newest`. */
  v.object({ type: v.literal('ask'), edition, newest: v.nullable(v.object(rumourId)) }),
  /** The reply to a pull. */
  v.object({ type: v.literal('answer'), edition, rumour, hops: integerUpTo(MAX_HOPS) }),
]);
type EpidemicMessage = v.InferOutput<typeof schema>;

type Rumour = v.InferOutput<typeof rumour>;
export type RumourId = Pick<Rumour, 'number' | 'origin'>;

/** The teacher's options. Nodes only pull if `antiEntropy` is on and the class is `watching` the topic 'gossip'. */
export type EpidemicOptions = Pick<NodeOptions, 'watching' | 'fanout' | 'roundMs' | 'rumourEdition' | 'antiEntropy'>;

/** The newest rumour that a node has, and how it got it. */
export interface KnownRumour {
  readonly rumour: Rumour;
  /** The neighbour that it came from. Null if this node has started it. */
  readonly from: NodeId | null;
  readonly hops: number;
  /** Whether the node got the rumour by a pull, and not by a push. */
  readonly wasPulled: boolean;
  /** The neighbours that it has pushed the rumour to. Null until it has. */
  readonly pushedTo: readonly NodeId[] | null;
  /** Whether the rumour is so recent that this node may not start another yet. */
  readonly isCoolingDown: boolean;
}

export function isNewer(a: RumourId, b: RumourId | null): boolean {
  return b === null || a.number > b.number || (a.number === b.number && a.origin > b.origin);
}

const isValidText = (text: string) => text.trim() !== '' && text.length <= MAX_SHORT_TEXT_LENGTH;
const INVALID_RUMOUR = `A rumour has 1 to ${MAX_SHORT_TEXT_LENGTH} characters.`;

export class Epidemic implements Protocol<EpidemicMessage> {
  latest: KnownRumour | null = null;
  /** The text that this node's student has suggested as a rumour. It only spreads once the teacher picks it. */
  queuedText: string | null = null;
  onChange = (): void => {};
  private readonly host: Host<EpidemicMessage>;
  private options: EpidemicOptions = DEFAULT_OPTIONS;
  private isRunning = false;
  /** A newer rumour cancels these timers, so a node never pushes more than once a round. */
  private rumourTimers: Cancel[] = [];
  private cancelPull: Cancel | null = null;
  /** Whether the next pull was brought forward because a link has opened. */
  private isCatchingUp = false;

  constructor(host: Host<EpidemicMessage>) {
    this.host = host;
  }

  start(): void {
    this.isRunning = true;
    this.pullIn(this.options.roundMs);
  }

  /** Applies the teacher's options. It may be called at any time, also before `start`. */
  setOptions(options: EpidemicOptions): void {
    const previous = this.options;
    this.options = options;
    if (options.rumourEdition !== previous.rumourEdition) this.setRumour(null);
    if (this.isRunning && (this.cancelPull === null || options.roundMs !== previous.roundMs)) this.schedulePull();
  }

  /** Suggests a rumour to the teacher, and tells no other node. Returns null, or a sentence that says why it can't. */
  queueRumour(text: string): string | null {
    if (!isValidText(text)) return INVALID_RUMOUR;
    this.queuedText = text;
    this.host.record('queued', { edition: this.options.rumourEdition, text });
    this.onChange();
    return null;
  }

  /** Starts a rumour at this node. Returns null, or a sentence that says why it can't. */
  startRumour(text: string): string | null {
    const number = (this.latest?.rumour.number ?? 0) + 1;
    if (!isValidText(text)) return INVALID_RUMOUR;
    if (number > MAX_RUMOURS) return 'There have been too many rumours. Ask your teacher to press ‘Start again’.';
    if (this.latest?.isCoolingDown) {
      // The teacher may have several windows open, and each may tell this node to start the same rumour.
      const isRepeat = this.latest.from === null && this.latest.rumour.text === text;
      return isRepeat ? null : 'Let the last rumour spread for a moment first.';
    }
    this.queuedText = null;
    this.learn({ number, origin: this.host.self, text }, { from: null, hops: 0, wasPulled: false });
    return null;
  }

  receive(from: NodeId, message: EpidemicMessage): void {
    const known = this.latest;
    const { edition } = message;
    if (edition !== this.options.rumourEdition) return;
    if (message.type !== 'ask') {
      const hops = Math.min(message.hops + 1, MAX_HOPS);
      if (isNewer(message.rumour, known?.rumour ?? null))
        this.learn(message.rumour, { from, hops, wasPulled: message.type === 'answer' });
    } else if (known !== null && isNewer(known.rumour, message.newest)) {
      this.host.send(from, { type: 'answer', edition, rumour: known.rumour, hops: known.hops });
    }
  }

  /**
   * Pulls soon, because this node may have missed a rumour. When a partition heals, many links open at once, and one
   * pull is enough for all of them.
   */
  neighbourUp(id: NodeId): void {
    if (this.isCatchingUp) return;
    this.pullIn(this.options.roundMs, id);
    this.isCatchingUp = true;
  }

  private learn(rumour: Rumour, { from, hops, wasPulled }: Pick<KnownRumour, 'from' | 'hops' | 'wasPulled'>): void {
    const { host } = this;
    const { roundMs, rumourEdition: edition } = this.options;
    const { number, origin, text } = rumour;
    this.setRumour({ rumour, from, hops, wasPulled, pushedTo: null, isCoolingDown: true });
    if (from === null) host.record('started', { edition, number, origin, text });
    else host.record('heard', { edition, number, origin, from, hops, wasPulled });
    this.rumourTimers = [
      host.after(roundMs, () => this.push()),
      host.after(COOLDOWN.rounds * roundMs + COOLDOWN.plusMs, () => this.update({ isCoolingDown: false })),
    ];
  }

  private push(): void {
    const { rumour, from, hops } = this.latest!;
    const { fanout, rumourEdition: edition } = this.options;
    const targets = this.sample(
      this.host.neighbours().filter((id) => id !== from),
      fanout,
    );
    for (const id of targets) this.host.send(id, { type: 'tell', edition, rumour, hops });
    this.host.record('told', { edition, number: rumour.number, origin: rumour.origin, count: targets.length });
    this.update({ pushedTo: targets });
  }

  private schedulePull(): void {
    const periodMs = Math.max(PULL_PERIOD.atLeastMs, PULL_PERIOD.everyRounds * this.options.roundMs);
    // Without jitter, all nodes would ask at the same moment.
    this.pullIn(periodMs * (0.5 + this.host.random()));
  }

  /** Replaces the next pull. It asks `preferred` if that's still a neighbour by then, and otherwise a random one. */
  private pullIn(delayMs: Milliseconds, preferred?: NodeId): void {
    this.cancelPull?.();
    this.isCatchingUp = false;
    this.cancelPull = this.host.after(delayMs, () => {
      const { watching, antiEntropy, rumourEdition: edition } = this.options;
      this.cancelPull = null;
      this.isCatchingUp = false;
      if (watching !== 'gossip' || !antiEntropy) return;
      const neighbours = this.host.neighbours();
      const [to] = preferred && neighbours.includes(preferred) ? [preferred] : this.sample(neighbours, 1);
      if (to !== undefined) {
        const known = this.latest?.rumour;
        this.host.send(to, {
          type: 'ask',
          edition,
          newest: known ? { number: known.number, origin: known.origin } : null,
        });
        this.host.record('asked', { edition });
      }
      this.schedulePull();
    });
  }

  private sample(ids: readonly NodeId[], count: number): NodeId[] {
    const remaining = [...ids];
    const pick = () => remaining.splice(Math.floor(this.host.random() * remaining.length), 1)[0]!;
    return Array.from({ length: Math.min(count, ids.length) }, pick);
  }

  private setRumour(known: KnownRumour | null): void {
    for (const cancel of this.rumourTimers.splice(0)) cancel();
    this.latest = known;
    this.onChange();
  }

  private update(change: Partial<KnownRumour>): void {
    this.latest = { ...this.latest!, ...change };
    this.onChange();
  }
}

export const epidemic: ProtocolDefinition<EpidemicMessage, Epidemic> = {
  name: 'epidemic',
  version: 2,
  schema,
  lane: 'stream',
  create: (host) => new Epidemic(host),
};
