import { type Action, isMessageAction, type MessageAction } from '../../lesson/lab-kit/action.ts';
import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { Departure } from '../../node/network/memory-network.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { decodeFrame } from '../../node/wire/frame.ts';
import { ROOM } from '../machine.ts';
import { arrivalsWithFaults, faultsAimedAt, nodeFaultsOf } from '../steered-message.ts';
import type { RandomByLabel } from '../../node/runtime/random.ts';
import type { Circumstances, RecordedJourney, RecordedRound } from './recorded-round.ts';

/**
 * Steering decides the fate of each message in a simulated round of a lab. It numbers the lab's messages in the order
 * in which they leave, applies faults that are aimed at a number, and replays the delays of a real class's recorded
 * round. Until the first fault, a round is the same as without faults, so a number from one run means the same message
 * in the next.
 */

export interface NumberedMessage {
  readonly number: number;
  /** Finds the message in the trace: its sender, the sender's incarnation, and that incarnation's own number for it. */
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
  readonly sentAt: Milliseconds;
  /** When it arrives, which may be after the end of the round. Null if it was lost. */
  readonly arrivesAt: Milliseconds | null;
  /** Why it was lost. `blocked` means that a blackhole rule dropped it, or that its receiver was down. */
  readonly lost: 'by chance' | 'blocked' | null;
}

/** A message while the round runs. `key` and `type` are filled in when its `send` event is observed. */
interface TrackedMessage extends Omit<NumberedMessage, 'arrivesAt' | 'lost'> {
  key: string;
  type: string;
  arrivedAt: Milliseconds | null;
  /** When it should arrive. Null if it was lost, unless a blackhole dropped it. */
  readonly dueAt: Milliseconds | null;
}

export interface SteeringOptions {
  /** What the network, devices and people do: faults at messages, students' choices, and students who leave. */
  readonly actions?: readonly Action[];
  /** The share of the lab's datagrams that get lost, in addition to the faults that the lab causes itself. */
  readonly loss?: number;
  /** A real class's round to replay, with the same nodes, choices and delays of messages. */
  readonly recorded?: RecordedRound;
  /** Instead of `recorded`: those of an earlier round, for one with other settings. */
  readonly circumstances?: Circumstances;
}

/** A message or timer this close to its recorded time is snapped to that time, so that small errors don't add up. */
const SNAP_WITHIN_MS: Milliseconds = 100;

/** On a busy device, a message may have waited this long for the disk before it left. */
const MAX_DISK_WAIT_MS: Milliseconds = 500;

/** Recorded times come from different devices' clocks, so they may be wrong by this much. */
const CLOCK_ERROR_MS: Milliseconds = 2;

const isSoonAfter = (earlier: Milliseconds, later: Milliseconds, withinMs: Milliseconds) =>
  earlier - CLOCK_ERROR_MS < later && later < earlier + withinMs;

/** A message that arrived twice in the recording also arrives twice in the replay. */
const withRecordedDuplicate = (
  arrivals: readonly Milliseconds[],
  { copyAfterMs }: RecordedJourney,
): readonly Milliseconds[] => (copyAfterMs === undefined ? arrivals : arrivals.flatMap((at) => [at, at + copyAfterMs]));

export class Steering {
  readonly #lab: TeamLab;
  readonly #faults: readonly MessageAction[];
  readonly #loss: number;
  readonly #lossRandom: RandomByLabel;
  readonly #recorded: Circumstances | undefined;
  /** How many of the lab's messages each link has carried. */
  readonly #messageCountByLink = new Map<string, number>();
  /** The virtual time at which the round began. Recorded times count from here. */
  beganAt: Milliseconds = 0;
  readonly #messages: TrackedMessage[] = [];
  /** Each message's number in this round, by its sender and the sender's own number for it, which a restart resets. */
  readonly #numberBySenderKey = new Map<string, number>();

  constructor(
    lab: TeamLab,
    { actions = [], loss = 0, recorded, circumstances }: SteeringOptions,
    lossRandom: RandomByLabel,
  ) {
    this.#lab = lab;
    this.#recorded = recorded ?? circumstances;
    this.#faults = actions.filter(isMessageAction);
    this.#loss = loss;
    this.#lossRandom = lossRandom;
  }

  /** The lab's messages so far. One that is overdue counts as blocked. */
  messagesAt(now: Milliseconds): readonly NumberedMessage[] {
    return this.#messages.map(({ arrivedAt, dueAt, ...message }) => {
      const arrivesAt = arrivedAt ?? (dueAt !== null && dueAt > now ? dueAt : null);
      const lost = arrivesAt !== null ? null : dueAt === null ? 'by chance' : 'blocked';
      return { ...message, arrivesAt, lost };
    });
  }

  /** Called for every frame that leaves. Returns when each copy of it arrives, or null to let the network decide. */
  readonly steer = (departure: Departure): readonly Milliseconds[] | null => {
    const protocol = this.#protocolOf(departure.frame);
    // `arrivals` is when the network would deliver each copy, and `intactArrival` when the frame would arrive if it
    // weren't lost.
    const { from, to, lane, sentAt, arrivals, intactArrival, isBlackholed } = departure;
    const journey = this.#takeJourney(departure, protocol);
    const plannedArrivals = journey
      ? withRecordedDuplicate(this.#replayedArrivals(journey, sentAt), journey)
      : arrivals;
    if (protocol !== this.#lab.name) return journey ? plannedArrivals : null;
    const number = this.#messages.length;
    const isLostByChance = lane === 'datagram' && this.#lossRandom.next(`${from} ${to}`) < this.#loss;
    const faults = faultsAimedAt(number, this.#faults);
    const steeredArrivals = arrivalsWithFaults(faults, {
      arrivals: isLostByChance ? [] : plannedArrivals,
      intactArrival,
      isStream: lane !== 'datagram',
    });
    // A blackholed message gets a time although it never arrives, so that it counts as blocked once that has passed.
    const dueAt = steeredArrivals[0] ?? (isBlackholed ? intactArrival : null);
    this.#messages.push({ number, key: '', from, to, type: '', sentAt, arrivedAt: null, dueAt });
    return isLostByChance || journey || faults.length > 0 ? steeredArrivals : null;
  };

  /**
   * How much later than `dueAt` a timer should fire. Real timers are a little late, and in a chain that adds up. So a
   * timer is held back until the time at which it fired in the recording.
   */
  timerLatenessMs(id: NodeId, dueAt: Milliseconds): Milliseconds {
    const dueMs = dueAt - this.beganAt;
    const wakeUpMs = this.#recorded?.nodes[id]?.wakeUpsMs.find((ms) => isSoonAfter(dueMs, ms, SNAP_WITHIN_MS));
    return Math.max(0, (wakeUpMs ?? dueMs) - dueMs);
  }

  /**
   * The recorded departure and arrival of this frame. The lab's messages are matched by their order. The board, a
   * replicated document that some labs use, syncs with random neighbours, so its messages are matched by their time.
   */
  #takeJourney({ from, to, sentAt }: Departure, protocol: string | null): RecordedJourney | undefined {
    const link = `${from} ${to} ${protocol}`;
    const journeys = this.#recorded?.journeys[link];
    if (journeys === undefined) return undefined;
    if (protocol !== this.#lab.name)
      return journeys.find((journey) => isSoonAfter(sentAt - this.beganAt, journey.sentAt, MAX_DISK_WAIT_MS));
    const index = this.#messageCountByLink.get(link) ?? 0;
    this.#messageCountByLink.set(link, index + 1);
    return journeys[index];
  }

  /** A message arrives at its recorded time if it leaves roughly on time, and otherwise after its recorded delay. */
  #replayedArrivals({ sentAt, arrivesAt }: RecordedJourney, now: Milliseconds): readonly Milliseconds[] {
    if (arrivesAt === null) return [];
    const earlyMs = this.beganAt + sentAt - now;
    const isOnTime = -SNAP_WITHIN_MS < earlyMs && earlyMs < MAX_DISK_WAIT_MS;
    return [Math.max(now, isOnTime ? this.beganAt + arrivesAt : now + arrivesAt - sentAt)];
  }

  /** Follows the lab's messages. Returns the pauses and crashes that this event triggers. */
  observe(event: TraceEvent): readonly NodeOrder[] {
    if (event.type !== 'send' && event.type !== 'receive') return [];
    if (event.protocol !== this.#lab.name) return [];
    const { type, node, at } = event;
    if (type === 'send') {
      // `steer` has just been called for this message, so it's the last one in `messages`.
      const message = this.#messages.at(-1)!;
      message.key = `${node}.${event.incarnation}.${event.message}`;
      message.type = event.kind;
      this.#numberBySenderKey.set(`${node} ${event.message}`, message.number);
      return this.#triggeredOrders('sender', node, message.number);
    }
    const message = this.#messages[this.#numberBySenderKey.get(`${event.from} ${event.message}`)!]!;
    if (message.arrivedAt !== null) return [];
    message.arrivedAt = at;
    return this.#triggeredOrders('receiver', node, message.number);
  }

  #triggeredOrders(role: 'sender' | 'receiver', id: NodeId, number: number): readonly NodeOrder[] {
    return nodeFaultsOf(faultsAimedAt(number, this.#faults), role).map((fault) => ({ ...fault, id }));
  }

  #protocolOf(frame: Uint8Array): string | null {
    const { tree, board } = this.#lab.uses ?? {};
    // If the lab uses neither the Raft store (`tree`) nor the board, every frame is its own, and needn't be decoded.
    if (!tree && !board) return this.#lab.name;
    const decoded = decodeFrame(frame, ROOM);
    return decoded.ok ? decoded.frame.protocol : null;
  }
}
