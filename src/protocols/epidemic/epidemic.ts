import * as v from 'valibot';
import { DEFAULT_CHOICES, MAX_EDITION, MAX_SHORT_TEXT_LENGTH, type RoomChoices } from '../../room/choices.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';

/**
 * Gossip that a class can watch: rumour mongering, backed up by anti-entropy (Demers et al., 1987). A node that hears a
 * rumour waits for a round, tells a few neighbours at random, and stops. That's cheap, but misses some. So every node
 * also asks a neighbour for news now and then. README.md has EPIDEMIC-1 to EPIDEMIC-9.
 */

/** The highest number of a rumour. A class that starts one every few seconds needs a month to reach it. */
export const MAX_RUMOURS = 1_000_000;

const MAX_HOPS = 999;

/** How often a node pulls. It's rare enough that most nodes get a push first. */
const PULL_PERIOD = { everyRounds: 8, atLeastMs: 4_000 };

/** How long after a rumour no other can be started. */
const COOLDOWN = { rounds: 4, plusMs: 2_000 };

const upTo = (limit: number) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(limit));
const edition = upTo(MAX_EDITION);

/** Nothing proves who has started a rumour. The origin only decides between two that have the same number. */
const rumourName = { number: upTo(MAX_RUMOURS), origin: nodeIdSchema };
const rumour = v.object({ ...rumourName, text: v.pipe(v.string(), v.maxLength(MAX_SHORT_TEXT_LENGTH)) });

const schema = v.variant('type', [
  v.object({ type: v.literal('tell'), edition, rumour, hops: upTo(MAX_HOPS) }),
  /** A pull: asks for a rumour that is newer than the one that the sender `has`. */
  v.object({ type: v.literal('ask'), edition, has: v.nullable(v.object(rumourName)) }),
  v.object({ type: v.literal('answer'), edition, rumour, hops: upTo(MAX_HOPS) }),
]);
type Message = v.InferOutput<typeof schema>;

type Rumour = v.InferOutput<typeof rumour>;
export type RumourName = Pick<Rumour, 'number' | 'origin'>;

export type EpidemicChoices = Pick<RoomChoices, 'watching' | 'fanout' | 'roundMs' | 'rumourEdition' | 'antiEntropy'>;

/** The newest rumour that a node has, and how it got it. */
export interface KnownRumour {
  readonly rumour: Rumour;
  /** Null if it has started the rumour itself. */
  readonly from: NodeId | null;
  readonly hops: number;
  /** Whether the node got the rumour by a pull, and not by a push. */
  readonly hasAsked: boolean;
  /** The neighbours that it has pushed the rumour to. Null until it has. */
  readonly told: readonly NodeId[] | null;
  /** Whether it's too early to start another. */
  readonly isFresh: boolean;
}

export function isNewer(a: RumourName, b: RumourName | null): boolean {
  return b === null || a.number > b.number || (a.number === b.number && a.origin > b.origin);
}

const isRumour = (text: string) => text.trim() !== '' && text.length <= MAX_SHORT_TEXT_LENGTH;
const NO_RUMOUR = `A rumour has 1 to ${MAX_SHORT_TEXT_LENGTH} characters.`;

export class Epidemic implements Protocol<Message> {
  latest: KnownRumour | null = null;
  /** The rumour that waits for the teacher to pick it. */
  queued: string | null = null;
  onChange = (): void => {};
  private readonly host: Host<Message>;
  private choices: EpidemicChoices = DEFAULT_CHOICES;
  private isRunning = false;
  /** The timers of the present rumour. A newer one cancels them, so a node never tells more than once a round. */
  private timers: Cancel[] = [];
  private cancelPull: Cancel | null = null;
  private isCatchingUp = false;

  constructor(host: Host<Message>) {
    this.host = host;
  }

  start(): void {
    this.isRunning = true;
    this.pullIn(this.choices.roundMs);
  }

  /** Applies the teacher's choices. It may be called at any time, also before `start`. */
  use(choices: EpidemicChoices): void {
    const before = this.choices;
    this.choices = choices;
    if (choices.rumourEdition !== before.rumourEdition) this.setRumour(null);
    if (this.isRunning && (this.cancelPull === null || choices.roundMs !== before.roundMs)) this.schedulePull();
  }

  /** Offers a rumour to the teacher, and tells no other node. Returns null, or a sentence that says why it can't. */
  queueRumour(text: string): string | null {
    if (!isRumour(text)) return NO_RUMOUR;
    this.queued = text;
    this.host.record('queued', { edition: this.choices.rumourEdition, text });
    this.onChange();
    return null;
  }

  /** Returns null, or a sentence that says why it can't. */
  startRumour(text: string): string | null {
    const number = (this.latest?.rumour.number ?? 0) + 1;
    if (!isRumour(text)) return NO_RUMOUR;
    if (number > MAX_RUMOURS) return 'There have been too many rumours. Ask your teacher to press ‘Start again’.';
    if (this.latest?.isFresh) {
      // Each of the teacher's windows may order the same start.
      const isRepeat = this.latest.from === null && this.latest.rumour.text === text;
      return isRepeat ? null : 'Let the last rumour spread for a moment first.';
    }
    this.queued = null;
    this.learn({ number, origin: this.host.self, text }, null, 0, false);
    return null;
  }

  receive(from: NodeId, message: Message): void {
    const heard = this.latest;
    const { edition } = message;
    if (edition !== this.choices.rumourEdition) return;
    if (message.type !== 'ask') {
      const hops = Math.min(message.hops + 1, MAX_HOPS);
      if (isNewer(message.rumour, heard?.rumour ?? null))
        this.learn(message.rumour, from, hops, message.type === 'answer');
    } else if (heard !== null && isNewer(heard.rumour, message.has)) {
      this.host.send(from, { type: 'answer', edition, rumour: heard.rumour, hops: heard.hops });
    }
  }

  /** This node may have missed a rumour. A heal opens many links at once, and one pull is enough for all of them. */
  neighbourUp(id: NodeId): void {
    if (this.isCatchingUp) return;
    this.pullIn(this.choices.roundMs, id);
    this.isCatchingUp = true;
  }

  private learn(rumour: Rumour, from: NodeId | null, hops: number, hasAsked: boolean): void {
    const { host } = this;
    const { roundMs, rumourEdition: edition } = this.choices;
    const { number, origin, text } = rumour;
    this.setRumour({ rumour, from, hops, hasAsked, told: null, isFresh: true });
    if (from === null) host.record('started', { edition, number, origin, text });
    else host.record('heard', { edition, number, origin, from, hops, hasAsked });
    this.timers = [
      host.after(roundMs, () => this.push()),
      host.after(COOLDOWN.rounds * roundMs + COOLDOWN.plusMs, () => this.update({ isFresh: false })),
    ];
  }

  private push(): void {
    const { rumour, from, hops } = this.latest!;
    const { fanout, rumourEdition: edition } = this.choices;
    const targets = this.sample(
      this.host.neighbours().filter((id) => id !== from),
      fanout,
    );
    for (const id of targets) this.host.send(id, { type: 'tell', edition, rumour, hops });
    this.host.record('told', { edition, number: rumour.number, origin: rumour.origin, count: targets.length });
    this.update({ told: targets });
  }

  private schedulePull(): void {
    const periodMs = Math.max(PULL_PERIOD.atLeastMs, PULL_PERIOD.everyRounds * this.choices.roundMs);
    // Otherwise all nodes would ask at the same moment.
    this.pullIn(periodMs * (0.5 + this.host.random()));
  }

  /**
   * Schedules the next pull.
   * @param preferred the neighbour to ask. Without one, or if its link has closed again, a random neighbour is asked
   */
  private pullIn(delayMs: Milliseconds, preferred?: NodeId): void {
    this.cancelPull?.();
    this.isCatchingUp = false;
    this.cancelPull = this.host.after(delayMs, () => {
      const { watching, antiEntropy, rumourEdition: edition } = this.choices;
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
          has: known ? { number: known.number, origin: known.origin } : null,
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

  private setRumour(heard: KnownRumour | null): void {
    for (const cancel of this.timers.splice(0)) cancel();
    this.latest = heard;
    this.onChange();
  }

  private update(change: Partial<KnownRumour>): void {
    this.latest = { ...this.latest!, ...change };
    this.onChange();
  }
}

export const epidemic: ProtocolDefinition<Message, Epidemic> = {
  name: 'epidemic',
  version: 1,
  schema,
  lane: 'stream',
  create: (host) => new Epidemic(host),
};
