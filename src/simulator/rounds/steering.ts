import { type Action, isAtMessage, type MessageAction } from '../../lesson/lab-kit/action.ts';
import type { AnyLab } from '../../lesson/lab-kit/lab.ts';
import type { Departure } from '../../node/network/memory-network.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { decodeFrame } from '../../node/wire/frame.ts';
import { ROOM } from '../machine.ts';
import { arrivalsWith, faultsAt, nodeFaultsOf } from '../steered-message.ts';
import type { RandomByLabel } from '../../node/runtime/random.ts';
import type { Journey, RecordedRound } from './recorded-round.ts';

/**
 * Faults at single messages of a simulated round. Until the first fault, a round is the same as without it, so the
 * numbers of one round's messages fit the next.
 */

export interface SentMessage {
  readonly number: number;
  /** Its sender, the sender's incarnation, and that incarnation's own number for it. */
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
  readonly sentAt: Milliseconds;
  /** When it arrives, which may be after the end of the round. Null if it was lost. */
  readonly arrivesAt: Milliseconds | null;
  /** It's `blocked` by a blackhole, or if its receiver is down. */
  readonly lost: 'by chance' | 'blocked' | null;
}

interface Sent extends Omit<SentMessage, 'arrivesAt' | 'lost'> {
  key: string;
  type: string;
  arrivedAt: Milliseconds | null;
  /** Null if it was lost by chance. */
  readonly dueAt: Milliseconds | null;
}

export interface SteeringOptions {
  readonly actions?: readonly Action[];
  /** The share of the lab's datagrams that get lost, in addition to the lab's rules. */
  readonly loss?: number;
  /** Repeats this round: the same nodes, choices and journeys of messages. */
  readonly recorded?: RecordedRound;
}

/**
 * A message that leaves almost when it did in the recorded round also arrives when it did. So small differences don't
 * add up.
 */
const TOLERANCE_MS: Milliseconds = 100;

/** On a busy device, a message waits this long for the disk. */
const DISK_MS: Milliseconds = 500;

/** An observer knows the time of an event no better than this. */
const CLOCK_ERROR_MS: Milliseconds = 2;

const isSoonAfter = (first: Milliseconds, then: Milliseconds, withinMs: Milliseconds) =>
  first - CLOCK_ERROR_MS < then && then < first + withinMs;

/** A message that came twice in the recorded round does so again. */
const withCopy = (arrivals: readonly Milliseconds[], { againAfterMs }: Journey): readonly Milliseconds[] =>
  againAfterMs === undefined ? arrivals : arrivals.flatMap((at) => [at, at + againAfterMs]);

export class Steering {
  private readonly lab: AnyLab;
  private readonly faults: readonly MessageAction[];
  private readonly loss: number;
  private readonly luck: RandomByLabel;
  private readonly recorded: RecordedRound | undefined;
  /** How many of the lab's messages each link has carried. */
  private readonly carried = new Map<string, number>();
  beganAt: Milliseconds = 0;
  private readonly sent: Sent[] = [];
  /**
   * Each message's number in this round, by its sender and the sender's own number, which begins again when it
   * restarts.
   */
  private readonly numbers = new Map<string, number>();

  constructor(lab: AnyLab, { actions = [], loss = 0, recorded }: SteeringOptions, luck: RandomByLabel) {
    this.lab = lab;
    this.recorded = recorded;
    this.faults = actions.filter(isAtMessage);
    this.loss = loss;
    this.luck = luck;
  }

  messagesAt(now: Milliseconds): readonly SentMessage[] {
    return this.sent.map(({ arrivedAt, dueAt, ...message }) => {
      const arrivesAt = arrivedAt ?? (dueAt !== null && dueAt > now ? dueAt : null);
      const lost = arrivesAt !== null ? null : dueAt === null ? 'by chance' : 'blocked';
      return { ...message, arrivesAt, lost };
    });
  }

  readonly steer = (departure: Departure): readonly Milliseconds[] | null => {
    const protocol = this.protocolOf(departure.frame);
    const { from, to, lane, sentAt, arrivals, unlostAt, isBlackholed } = departure;
    const journey = this.journeyOf(departure, protocol);
    const usual = journey ? withCopy(this.repeated(journey, sentAt), journey) : arrivals;
    if (protocol !== this.lab.name) return journey ? usual : null;
    const number = this.sent.length;
    const isUnlucky = lane === 'datagram' && this.luck.next(`${from} ${to}`) < this.loss;
    const faults = faultsAt(number, this.faults);
    const times = arrivalsWith(faults, { arrivals: isUnlucky ? [] : usual, unlostAt, isStream: lane !== 'datagram' });
    const dueAt = times[0] ?? (isBlackholed ? unlostAt : null);
    this.sent.push({ number, key: '', from, to, type: '', sentAt, arrivedAt: null, dueAt });
    return isUnlucky || journey || faults.length > 0 ? times : null;
  };

  /** Real timers fire a little late, and in a chain that adds up. So a timer waits until its node woke in reality. */
  latenessOf(id: NodeId, dueAt: Milliseconds): Milliseconds {
    const dueMs = dueAt - this.beganAt;
    const wokeMs = this.recorded?.nodes[id]?.wokeMs.find((ms) => isSoonAfter(dueMs, ms, TOLERANCE_MS));
    return Math.max(0, (wokeMs ?? dueMs) - dueMs);
  }

  /**
   * The recorded journey for this frame. The lab's messages are matched by their order. A board syncs with random
   * neighbours, so its messages are matched by their time.
   */
  private journeyOf({ from, to, sentAt }: Departure, protocol: string | null): Journey | undefined {
    const link = `${from} ${to} ${protocol}`;
    const journeys = this.recorded?.journeys[link];
    if (journeys === undefined) return undefined;
    if (protocol !== this.lab.name)
      return journeys.find((one) => isSoonAfter(sentAt - this.beganAt, one.sentAt, DISK_MS));
    const carried = this.carried.get(link) ?? 0;
    this.carried.set(link, carried + 1);
    return journeys[carried];
  }

  private repeated({ sentAt, arrivesAt }: Journey, now: Milliseconds): readonly Milliseconds[] {
    if (arrivesAt === null) return [];
    const earlyMs = this.beganAt + sentAt - now;
    const isOnTime = -TOLERANCE_MS < earlyMs && earlyMs < DISK_MS;
    return [Math.max(now, isOnTime ? this.beganAt + arrivesAt : now + arrivesAt - sentAt)];
  }

  /** Follows the lab's messages. Returns the pauses and crashes that this event triggers. */
  observe(event: TraceEvent): readonly NodeOrder[] {
    if (event.type !== 'send' && event.type !== 'receive') return [];
    if (event.protocol !== this.lab.name) return [];
    const { type, node, at } = event;
    if (type === 'send') {
      // `steer` has just been called for this message, so it's the last one in `sent`.
      const message = this.sent.at(-1)!;
      message.key = `${node}.${event.incarnation}.${event.message}`;
      message.type = event.kind;
      this.numbers.set(`${node} ${event.message}`, message.number);
      return this.actsOn('sender', node, message.number);
    }
    const message = this.sent[this.numbers.get(`${event.from} ${event.message}`)!]!;
    if (message.arrivedAt !== null) return [];
    message.arrivedAt = at;
    return this.actsOn('receiver', node, message.number);
  }

  private actsOn(whom: 'sender' | 'receiver', id: NodeId, number: number): readonly NodeOrder[] {
    return nodeFaultsOf(faultsAt(number, this.faults), whom).map((fault) => ({ ...fault, id }));
  }

  private protocolOf(frame: Uint8Array): string | null {
    const { tree, board } = this.lab.uses ?? {};
    if (!tree && !board) return this.lab.name;
    const decoded = decodeFrame(frame, ROOM);
    return decoded.ok ? decoded.frame.protocol : null;
  }
}
