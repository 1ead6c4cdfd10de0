// Sends a node's events to the observers that have subscribed, in batches. Above an observer's budget, messages are
// sampled by hash, so that sender and receiver report the same ones. See TELL-1 to TELL-11 in ../README.md.

import { tickOf } from '#src/node/trace/timeline.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Recorder } from '#src/node/trace/recorder.ts';
import type { NoteEvent } from '#src/node/trace/trace-index.ts';
import {
  isRoutine,
  isMessageEvent,
  levelOfEvent,
  MAX_SAMPLING_LEVEL,
  type MessageEvent,
} from '#src/node/trace/batch-summary.ts';
import type { LeftOut } from '#src/node/trace/metrics.ts';
import { LABS } from '#src/course/contents.ts';
import { OWN_QUESTION } from '#src/room/lesson/lesson.ts';
import { DEFAULT_CHOICES, slowdownOf } from '#src/room/choices.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { encodeEventBatch } from '#src/node/wire/event-batch.ts';
import type { WatchRequest } from '#src/node/wire/link-messages.ts';
import { type Rate, TokenBucket } from '#src/node/network/token-bucket.ts';
import type { Timers } from '../../../platform/time/timers.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import type { RoomConnection } from '../../connection/room-connection.ts';

/** Often enough for a live view, and rarely enough to batch events. */
export const SEND_EVERY_MS: Milliseconds = 200;

/** A burst may use this many seconds of the budget at once. Beyond that, messages are sampled. */
const BURST_SECONDS = 1;

const rateOf = (perSecond: number): Rate => ({ burst: perSecond * BURST_SECONDS, perSecond });

/** How many notes are kept after the recorder has evicted them: far more than a node writes in one round. */
const MAX_OLD_NOTES = 1_000;

/** `busy`: too much is still queued. `gone`: the link is closed. */
export type LinkLoad = 'clear' | 'busy' | 'gone';

export interface TelemetryOptions {
  readonly timers: Timers;
  readonly recorder: Recorder;
  readonly trueTime: () => Milliseconds;
  readonly classSize: () => number;
  readonly load: (to: NodeId) => LinkLoad;
  readonly send: (to: NodeId, batch: Uint8Array) => void;
  /** Whether the server has confirmed that this observer is the teacher's page. */
  readonly isTeacher: (observer: NodeId) => boolean;
}

/** If more than this is queued on a LAN, the observer can't keep up. A batch has 64 kB at most. */
const MAX_BACKLOG_BYTES = 256 * 1024;

export function telemetryOf(roomConnection: RoomConnection, recorder: Recorder): Telemetry {
  return new Telemetry({
    timers: roomConnection.timers,
    recorder,
    trueTime,
    classSize: () => roomConnection.mesh.classSize(),
    load: (to) => {
      const link = roomConnection.mesh.link(to);
      if (!link?.open) return 'gone';
      return link.managementBacklogBytes > MAX_BACKLOG_BYTES ? 'busy' : 'clear';
    },
    send: (to, batch) => roomConnection.mesh.link(to)?.sendManagement({ type: 'events', batch }),
    isTeacher: (observer) => roomConnection.mesh.member(observer)?.teaches === true,
  });
}

export class Telemetry {
  #options: TelemetryOptions;
  #subscriptions = new Map<NodeId, Subscription>();
  #timer: Cancel | null = null;
  /** Lab notes that the recorder has evicted. A teacher's page that is reloaded needs all notes of a long round. */
  #oldNotes: readonly NoteEvent[] = [];

  constructor(options: TelemetryOptions) {
    this.#options = options;
    options.recorder.onDrop = (event) => {
      if (isLabNote(event)) this.#oldNotes = withNote(this.#oldNotes, event);
    };
  }

  subscribe(observer: NodeId, { eventsPerSecond, after }: WatchRequest): void {
    const known = this.#subscriptions.get(observer);
    if (known && after === null) known.allowance.rate = rateOf(eventsPerSecond);
    else
      this.#subscriptions.set(observer, new Subscription(this.#options, eventsPerSecond, after ?? 0, this.#oldNotes));
    this.#timer ??= this.#sendLater();
  }

  stop(): void {
    this.#timer?.();
    this.#timer = null;
    this.#subscriptions.clear();
  }

  #sendLater(): Cancel {
    return this.#options.timers.after(SEND_EVERY_MS, () => {
      for (const [id, subscription] of this.#subscriptions) this.#sendTo(id, subscription);
      this.#timer = this.#subscriptions.size > 0 ? this.#sendLater() : null;
    });
  }

  #sendTo(to: NodeId, subscription: Subscription): void {
    const load = this.#options.load(to);
    if (load === 'gone') this.#subscriptions.delete(to);
    if (load !== 'clear' || !subscription.isDue()) return;
    for (const batch of subscription.batches(this.#options.isTeacher(to))) this.#options.send(to, batch);
  }
}

const isLabNote = (event: TraceEvent): event is NoteEvent => event.type === 'note' && LAB_NAMES.has(event.protocol);

/** Whether only the teacher may see an event: a lab's notes (answers, choices and roles), and students' code. */
const isSecret = (event: TraceEvent) => (event.type === 'note' && event.kind === 'own code') || isLabNote(event);

/** Removes a sent message's detail, which only the teacher may see: it may reveal which node is Byzantine. */
function withoutDetail(event: TraceEvent): TraceEvent {
  if (event.type !== 'send') return event;
  const { detail: _detail, ...rest } = event;
  return rest;
}

/** Appends a note, and drops those of other rounds. */
function withNote(notes: readonly NoteEvent[], note: NoteEvent): readonly NoteEvent[] {
  return [...notes.filter(({ detail }) => detail['round'] === note.detail['round']), note].slice(-MAX_OLD_NOTES);
}

const LAB_NAMES = new Set([...LABS.map(({ name }) => name), OWN_QUESTION]);

/** The larger the class, the fewer heartbeats are reported: one in eight with 60 nodes, and one in 64 with 150. */
const minSamplingLevel = (nodes: number) => Math.max(0, Math.ceil(2 * Math.log2(nodes / DEFAULT_CHOICES.fullMeshUpTo)));

class Subscription {
  #options: TelemetryOptions;
  /** The recorder's position of the next event to send. */
  #position: number;
  /** Messages before this position aren't reported: nobody was watching when they were sent. */
  #watchedFrom: number;
  /** Notes that are older than anything in the recorder. The first batch begins with them. */
  readonly #oldNotes: TraceEvent[];
  readonly allowance: TokenBucket;
  /** The sampling level: one in 2^level messages is reported. */
  #level = 0;
  /** Events that were dropped before they could be sent. The next batch reports their number. */
  #lost = 0;
  /** How many sending intervals have passed without a batch. */
  #skipped = 0;

  constructor(options: TelemetryOptions, eventsPerSecond: number, after: number, oldNotes: readonly NoteEvent[]) {
    const { recorder, timers } = options;
    this.#options = options;
    this.allowance = new TokenBucket(rateOf(eventsPerSecond), timers.now());
    this.#oldNotes = oldNotes.filter((note) => tickOf(note) > after);
    const { events } = recorder.since(recorder.dropped, Infinity);
    const known = events.findLastIndex((event) => tickOf(event) <= after) + 1;
    this.#position = recorder.dropped + known;
    this.#watchedFrom = after === 0 ? recorder.end : this.#position;
  }

  /** Whether to send a batch now. In a large class, routine events such as heartbeats wait for up to a second. */
  isDue(): boolean {
    const { recorder, classSize } = this.#options;
    const isDue =
      this.#skipped >= Math.floor(2 * (slowdownOf(classSize()) - 1)) ||
      !recorder
        .since(this.#position, Infinity)
        .events.every((event) => 'protocol' in event && isRoutine(event.protocol));
    this.#skipped = isDue ? 0 : this.#skipped + 1;
    return isDue;
  }

  *batches(isTeacher: boolean): Generator<Uint8Array> {
    const first = Math.max(this.#position, this.#options.recorder.dropped);
    const { events, next, dropped } = this.#options.recorder.since(this.#position, Infinity);
    this.#position = next;
    this.#lost += dropped;
    const due = events
      .filter((event, index) =>
        isMessageEvent(event) ? first + index >= this.#watchedFrom : isTeacher || !isSecret(event),
      )
      .map((event) => (isTeacher ? event : withoutDetail(event)));
    if (isTeacher) due.unshift(...this.#oldNotes.splice(0));
    const level = this.#nextLevel(due);
    const leftOut = new Map<string, LeftOut>();
    let sampled = due.filter((event) => {
      if (!isMessageEvent(event)) return true;
      const isSampled = levelOfEvent(event) >= level;
      if (!isSampled) leaveOut(leftOut, event);
      return isSampled;
    });
    this.allowance.spend(sampled.length);
    let rest: ReadonlyMap<string, LeftOut> = leftOut;
    while (sampled.length > 0 || rest.size > 0 || this.#lost > 0) {
      const head = { sentAt: this.#options.trueTime(), level, lost: this.#lost, leftOut: rest };
      const { bytes, taken, tooLarge } = encodeEventBatch(head, sampled);
      sampled = sampled.slice(taken);
      this.#lost = tooLarge;
      rest = NOTHING_LEFT_OUT;
      yield bytes;
    }
  }

  /** The lowest sampling level at which these events fit the allowance. It falls by one level at a time. */
  #nextLevel(events: readonly TraceEvent[]): number {
    const allowed = this.allowance.refill(this.#options.timers.now());
    const atLevel = new Array<number>(MAX_SAMPLING_LEVEL + 1).fill(0);
    let rare = 0;
    for (const event of events) {
      if (isMessageEvent(event)) atLevel[levelOfEvent(event)]! += 1;
      else rare += 1;
    }
    let level = MAX_SAMPLING_LEVEL;
    let sampledCount = atLevel[level]!;
    while (level > 0 && rare + sampledCount + atLevel[level - 1]! <= allowed) {
      level -= 1;
      sampledCount += atLevel[level]!;
    }
    this.#level = Math.max(level, this.#level - 1, minSamplingLevel(this.#options.classSize()));
    return this.#level;
  }
}

const NOTHING_LEFT_OUT: ReadonlyMap<string, LeftOut> = new Map();
const NONE: LeftOut = { sent: 0, sentBytes: 0, received: 0, receivedBytes: 0 };

function leaveOut(leftOut: Map<string, LeftOut>, { type, protocol, bytes }: MessageEvent): void {
  const { sent, sentBytes, received, receivedBytes } = leftOut.get(protocol) ?? NONE;
  leftOut.set(
    protocol,
    type === 'send'
      ? { sent: sent + 1, sentBytes: sentBytes + bytes, received, receivedBytes }
      : { sent, sentBytes, received: received + 1, receivedBytes: receivedBytes + bytes },
  );
}
