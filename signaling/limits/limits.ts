import { MAX_CHANGE_CHARACTERS } from '#src/room/room-state.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { MAX_CAPACITY, MAX_OBSERVERS, MAX_SDP_LENGTH } from '#src/node/wire/signaling-limits.ts';
import { type Rate, TokenBucket } from '#src/node/network/token-bucket.ts';

/** The limits of one server. Tests and benchmarks can replace some. */
export type Limits = Readonly<typeof DEFAULT_LIMITS>;

const SECOND = 1_000;
const HOUR = 3_600 * SECOND;
const DAY = 24 * HOUR;
const MB = 1_000_000;

export const DEFAULT_LIMITS = {
  /** For a single server that keeps them in files: more classes than a large school has at once. `rooms/eviction.ts` says which room gives way. */
  rooms: 500,

  /** In a Redis: enough for ten servers. */
  sharedRooms: 5_000,

  /**
   * The memory that all rooms' states take, by `memorySizeOf`. A class with a lab's result takes less than a megabyte,
   * a split lecture two, and the worst that a teacher's page can send about twenty.
   */
  roomStateBytes: 96 * MB,

  /** Tabs in rooms: about 130 classes of 30. A socket takes about 30 kB. */
  connections: 4_000,

  /** More TCP connections, for pages that load and tabs that join. */
  spareConnections: 500,

  /**
   * For a whole request, and for a pause in a response. When two dozen tabs start on one old laptop, a connection can
   * be idle for ten seconds before it's needed.
   */
  requestWithinMs: 30 * SECOND,

  /** What one connection may send. The burst is several of a teacher's largest changes. Beyond it, it has to wait. */
  byteRate: { burst: 8 * MB, perSecond: MB },

  /** What may wait for one tab: several of the largest states. A tab that reads at all is never this far behind. */
  backlogBytes: 8 * MB,

  /** What may wait in all connections together, in both directions. A lab's result for a full lecture takes a third. */
  bufferedBytes: 128 * MB,

  /** Enough for a laptop to change its access point, or a phone its network. */
  awayGraceMs: 60 * SECOND,

  /** A phone may stay locked for as long as the teacher talks. */
  sleepGraceMs: 30 * 60 * SECOND,

  /** Enough for the slowest Wi-Fi: a tab joins as soon as its socket opens. */
  enterWithinMs: 10 * SECOND,

  /**
   * How long the server waits for a tab to answer a question or an order. Even a hidden tab takes milliseconds, and a
   * frozen one never answers.
   */
  answerWithinMs: 2 * SECOND,

  /** How often the server ends what has timed out, such as the seats of absent tabs. */
  sweepEveryMs: SECOND,

  /**
   * In tokens (see COSTS). In a full mesh of 60, a tab makes 59 connections with about 8 signals each: 472. Many
   * network cards double that, and there's some reserve.
   */
  socketRate: { burst: 1_200, perSecond: 100 },

  /**
   * The changes of all rooms together, in the units of WORK: about one processor core. The burst is 2,000 tabs that
   * return at once after a power cut. Tabs beyond that are asked to try again.
   */
  workRate: { burst: 120_000, perSecond: 40_000 },

  /** A teacher creates a room per lesson. Ten at once is somebody trying out the button. */
  roomsPerAddress: { burst: 10, perSecond: 1 / 10 },

  /** How many former members a room remembers, so that their ids stay with their keys: four full rooms. */
  acquaintances: 4 * (MAX_CAPACITY + MAX_OBSERVERS),

  /** Removed ids that stay out. The oldest are forgotten first. */
  removals: 4 * MAX_CAPACITY,

  /** Longer than any holiday during a course. */
  forgetRoomAfterMs: 30 * DAY,

  /** Rooms expire after days, so an hour is exact enough, and joining doesn't need a write each time. */
  noteUseEveryMs: HOUR,

  /**
   * Each end of a relayed link has one allocation for TCP, and one for UDP if that works. So an isolated class of 24 has
   * up to 1,200, and a lecture of 160 about 2,500. Rates are in bytes, plus RELAY_COSTS.
   */
  relay: {
    /** The teacher's page is linked to every node, and may be replacing its links. The burst is four large frames. */
    tab: { allocations: 4 * MAX_CAPACITY, rate: { burst: 4 * MB, perSecond: MB } },
    room: { allocations: 3_000, rate: { burst: 12 * MB, perSecond: 3 * MB } },
    /** A whole school may have one address. It gets a quarter of the server's allocations, and half of its rate. */
    address: { allocations: 4_000, rate: { burst: 16 * MB, perSecond: 4 * MB } },
    /** About 27,000 small packets a second. One processor core can do 31,000, so some time is left for the pages. */
    server: { allocations: 16_000, rate: { burst: 32 * MB, perSecond: 8 * MB } },
  },

  /** How long connections get to close by themselves when the server stops. */
  shutdownMs: 500,
};

export interface RelayLimit {
  readonly allocations: number;
  readonly rate: Rate;
}

/**
 * What a packet of data, a request of TURN, and a new allocation cost on top of their bytes. A small packet is as much
 * work as a large one.
 */
export const RELAY_COSTS = { channelData: 200, message: 500, allocation: 2_000 } as const;

/** Browsers send about 1,200 bytes at most. */
export const MAX_RELAYED_BYTES = 2_048;

/** For one connection, beyond what the system holds. Then packets are dropped, and their sender slows down. */
export const MAX_RELAY_BACKLOG_BYTES = 16 * 1024;

/** TURN's channels for one allocation. It needs one for each network card and transport of the link's other end. */
export const MAX_CHANNELS = 32;

/** A browser needs two requests for an allocation, and repeats them if the server is slow. */
export const MAX_PACKETS_WITHOUT_ALLOCATION = 16;

/** The tokens that a tab's message takes from its `socketRate`. */
export const COSTS = {
  /** For each SIGNAL_UNIT, so that large descriptions cost more. */
  signal: 1,
  /**
   * For every event but a signal, because most of them change the room and reach all its tabs: 60 at once, then five a
   * second.
   */
  told: 20,
  /** For a malformed message. */
  bad: 10,
} as const;

/** What a change of a room costs the server. A unit is about 25 microseconds. */
export const WORK = {
  change: 20,
  /** For each message to a tab. */
  message: 0.5,
  /** For each byte that the room's state takes in memory, because it's checked, compared and stored. */
  documentByte: 1 / 1_000,
  /** For each byte of the room's state and each tab that gets it. */
  sentByte: 1 / 40_000,
} as const;

/** Pings, heartbeats and replies. A tab sends a heartbeat every 25 seconds, and one reply to each order of a teacher. */
export const CONTROL_RATE: Rate = { burst: 200, perSecond: 20 };

/** What it takes to keep a piece of a message or a packet in a queue, however small that is. */
export const PIECE_OVERHEAD_BYTES = 256;

/** For the other end to read the last messages and agree to close. */
export const CLOSE_WITHIN_MS = 5 * SECOND;

/** A change of the room's state costs `COSTS.told` once more for each 1,000 link rules in it and in the state. */
export const RULES_UNIT = 1_000;

/** In characters. A description for data channels only fits into one unit. */
export const SIGNAL_UNIT = 2_048;

/**
 * Fits two of the largest descriptions with every character escaped. Descriptions that are too large, but below this,
 * get a refusal that says so. Beyond it, the connection closes.
 */
export const MAX_MESSAGE_BYTES = 4 * MAX_SDP_LENGTH;

/** For a teacher's page. Undoing a change sends the whole state before it. Larger changes get a refusal that says so. */
export const MAX_TEACHER_MESSAGE_BYTES = MAX_CHANGE_CHARACTERS + MAX_MESSAGE_BYTES;

/** A connection that keeps causing errors mustn't fill the log. */
export const ERROR_REPORT_RATE: Rate = { burst: 10, perSecond: 1 / 60 };

const REMEMBERED_ADDRESSES = 1_024;

/** A class behind one router sends a few hundred requests when everybody reloads. */
export const STUN_RATE_PER_ADDRESS: Rate = { burst: 4_000, perSecond: 1_000 };

/** For all addresses together. One address that floods the port leaves most of it to the others. */
export const STUN_RATE: Rate = { burst: 8_000, perSecond: 4_000 };

/** Every IPv6 path carries this much unfragmented. */
export const MAX_STUN_BYTES = 1_280;

/** Our own requests have less than 1 kB of headers, and no body. */
export const MAX_HEADER_BYTES = 8 * 1024;
export const MAX_REQUEST_BYTES = 2 * MAX_HEADER_BYTES;
export const KEEP_ALIVE_MS = 5 * SECOND;

/** Connections that the system holds until the server accepts them. With the usual 511, a crowd waits for a retry. */
export const LISTEN_BACKLOG = 4_096;

/** Unlike `take`, this overdraws the bucket. A debt of a whole bucket is abuse. */
export function charge(bucket: TokenBucket, cost: number, now: Milliseconds): 'granted' | 'refused' | 'abused' {
  bucket.refill(now);
  const left = bucket.spend(cost);
  if (left >= 0) return 'granted';
  return left > -bucket.rate.burst ? 'refused' : 'abused';
}

/** A bucket for each subscriber. If there are too many, the one that has been silent longest is forgotten. */
export class AddressBuckets {
  readonly #rate: Rate;
  readonly #buckets = new Map<string, TokenBucket>();

  constructor(rate: Rate) {
    this.#rate = rate;
  }

  take(subscriber: string, now: Milliseconds): boolean {
    const bucket = this.#buckets.get(subscriber) ?? new TokenBucket(this.#rate, now);
    this.#buckets.delete(subscriber);
    this.#buckets.set(subscriber, bucket);
    if (this.#buckets.size > REMEMBERED_ADDRESSES) this.#buckets.delete(this.#buckets.keys().next().value!);
    return bucket.take(1, now);
  }
}
