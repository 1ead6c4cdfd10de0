import type { Tick } from '#src/node/clocks/vector-clock.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { LeftOut } from '#src/node/trace/metrics.ts';
import { tickOf } from '#src/node/trace/timeline.ts';
import type { BatchSummary } from '#src/node/trace/batch-summary.ts';
import {
  endLine,
  eventLine,
  headLine,
  type LessonAt,
  lessonLine,
  MAX_FILE_EVENTS,
  summaryLine,
  TRACE_FILE_VERSION,
} from '#src/node/trace/file/trace-file.ts';
import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { diskProblemOf } from '../../platform/storage/disk-problem.ts';
import type { Chunk, RecordingInfo, RecordingStore } from '../../platform/storage/recording-store.ts';
import type { Timers } from '../../platform/time/timers.ts';

export interface RecordingView {
  readonly events: number;
  readonly bytes: number;
  /** True time; null until it has begun. */
  readonly since: Milliseconds | null;
  /** Events that were deleted to make room, or never saved. */
  readonly dropped: number;
  readonly problem: string | null;
}

/** A page that is closed loses at most this much of its recording. */
export const SAVE_EVERY_MS: Milliseconds = 2_000;

/** The limit for all recordings on this device together. Disks have that much, and browsers grant it without asking. */
export const MAX_STORED_BYTES = 1024 * 1024 * 1024;

/** How much can wait while the device is slow or not ready: ten seconds of the busiest class. */
const MAX_WAITING_CHARACTERS = 32 * 1024 * 1024;

/** How many events can wait for the store to open. That takes milliseconds, or a few seconds on a slow machine. */
const MAX_EARLY_EVENTS = 20_000;

/** If a page is reopened later than this, it starts a new recording. */
export const SAME_LESSON_MS: Milliseconds = 12 * 3_600_000;

export interface RecordingLimits {
  readonly storedBytes: number;
  readonly events: number;
}

export interface RecordingOptions {
  readonly timers: Timers;
  readonly trueTime: () => Milliseconds;
  readonly openStore: () => Promise<RecordingStore>;
  readonly changed: () => void;
  readonly limits?: RecordingLimits;
}

const LIMITS: RecordingLimits = { storedBytes: MAX_STORED_BYTES, events: MAX_FILE_EVENTS };

/** The trace of a session, saved on this device as chunks of a trace file. After a reload, the page continues it. */
export class Recording {
  #options: RecordingOptions;
  #limits: RecordingLimits;
  #store: RecordingStore = new MemoryStore();
  #info: RecordingInfo | null = null;
  /** Events that arrived before the page knew which recording to continue. */
  #earlyEvents: TraceEvent[] = [];
  #lines = new RecordingLines();
  #newestTicks = new Map<NodeId, Tick>();
  #names = new Map<NodeId, string>();
  #notSaved = 0;
  #problem: string | null = null;
  /** The size of all other recordings on this device. */
  #otherBytes = 0;
  readonly #saves = new TaskQueue();
  #timer: Cancel | null = null;

  constructor(options: RecordingOptions) {
    this.#options = options;
    this.#limits = options.limits ?? LIMITS;
  }

  /** @param recordedBy the page that records: its id is the same after a reload */
  async start(room: RoomCode, recordedBy: NodeId): Promise<void> {
    let found: RecordingInfo[] = [];
    try {
      this.#store = await this.#options.openStore();
      found = await this.#store.list();
    } catch {
      this.#store = new MemoryStore();
      this.#problem =
        'This browser keeps nothing on this device: the recording lasts only as long as this page. Export it before you close it.';
    }
    const now = this.#options.trueTime();
    const latest = found
      .filter((info) => info.room === room && info.by === recordedBy)
      .filter(({ updatedAt }) => now - updatedAt < SAME_LESSON_MS)
      .sort((a, b) => a.startedAt - b.startedAt)
      .at(-1);
    const resumed = latest?.format === TRACE_FILE_VERSION ? latest : undefined;
    if (latest && !resumed)
      this.#problem = 'Another version of Netsplit began this lesson’s recording, so a new one begins here.';
    this.#info = resumed ?? newRecording(room, recordedBy, now);
    this.#newestTicks = new Map(this.#info.newest);
    this.#names = new Map([...this.#info.names, ...this.#names]);
    this.#otherBytes = found.filter((info) => info !== resumed).reduce((sum, i) => sum + i.bytes, 0);
    for (const event of this.#earlyEvents.splice(0)) this.event(event);
    this.#timer = this.#saveLater();
    this.#options.changed();
  }

  stop(): Promise<void> {
    this.#timer?.();
    this.#timer = null;
    return this.save().then(() => this.#store.close());
  }

  event(event: TraceEvent): void {
    if (this.#info === null) {
      if (this.#earlyEvents.length < MAX_EARLY_EVENTS) this.#earlyEvents.push(event);
      else this.#notSaved += 1;
      return;
    }
    const tick = tickOf(event);
    if (tick <= (this.#newestTicks.get(event.node) ?? 0)) return;
    if (this.#lines.characters > MAX_WAITING_CHARACTERS) {
      this.#notSaved += 1;
      return;
    }
    this.#lines.event(event);
    this.#newestTicks.set(event.node, tick);
  }

  /** Records the lesson's current state, a `LessonNote`. */
  lesson(is: unknown): void {
    this.#lines.lesson({ at: this.#options.trueTime(), is });
  }

  account(node: NodeId, summary: BatchSummary): void {
    this.#lines.account(node, summary);
  }

  name(node: NodeId, name: string): void {
    this.#names.set(node, name);
  }

  nameOf(node: NodeId): string | undefined {
    return this.#names.get(node);
  }

  view(): RecordingView {
    const { events = 0, bytes = 0, startedAt = null, dropped = 0 } = this.#info ?? {};
    return {
      events,
      bytes,
      since: startedAt,
      dropped: dropped + this.#notSaved,
      problem: this.#problem,
    };
  }

  async export(): Promise<{ readonly room: RoomCode; readonly file: Blob }> {
    await this.save();
    const info = this.#info;
    if (info === null) throw new Error('The recording has not begun yet. Try again in a moment.');
    const pieces: Blob[] = [];
    let events = 0;
    let summaries = 0;
    for (let number = info.first; number < info.next; number++) {
      const chunk = await this.#store.chunk(info.id, number);
      if (chunk === undefined) continue;
      pieces.push(new Blob([chunk.text]));
      events += chunk.events;
      summaries += chunk.told;
    }
    const names = Object.fromEntries(this.#names);
    const head = headLine({ room: info.room, exportedAt: this.#options.trueTime(), names });
    const lines = [head, ...pieces, endLine(events, summaries)];
    return { room: info.room, file: new Blob(lines, { type: 'application/x-ndjson' }) };
  }

  /** Resolves when everything so far is saved, or can't be. */
  save(): Promise<void> {
    return this.#saves.add(() => this.#saveNow());
  }

  #saveLater(): Cancel {
    return this.#options.timers.after(SAVE_EVERY_MS, () => {
      void this.save().finally(() => {
        if (this.#timer !== null) this.#timer = this.#saveLater();
      });
    });
  }

  async #saveNow(): Promise<void> {
    if (this.#info === null) return;
    const chunk = this.#lines.take();
    if (chunk === null) return;
    try {
      await this.#appendFreeingSpace(chunk);
    } catch {
      this.#notSaved += chunk.events;
      this.#problem =
        'This device has no room left for the recording. Nothing more is recorded: export the recording, and free some space.';
    }
    this.#options.changed();
  }

  /**
   * If the device is full before our own limit is reached, deletes other recordings, one at a time, and tries again.
   */
  async #appendFreeingSpace(chunk: Chunk): Promise<void> {
    try {
      await this.#append(chunk);
    } catch (error) {
      const [oldest] = diskProblemOf(error, 'broken') === 'full' ? await this.#otherRecordings() : [];
      if (oldest === undefined) throw error;
      await this.#delete(oldest);
      await this.#appendFreeingSpace(chunk);
    }
  }

  async #append(chunk: Chunk): Promise<void> {
    await this.#makeRoom(chunk.text.length);
    let { events, told: summaries, bytes, dropped, first } = this.#info!;
    const { id, next } = this.#info!;
    events += chunk.events;
    summaries += chunk.told;
    bytes += chunk.text.length;
    const evicted: number[] = [];
    while (first < next && this.#isTooLarge(events, bytes)) {
      const oldest = await this.#store.chunk(id, first);
      evicted.push(first);
      first += 1;
      events -= oldest?.events ?? 0;
      summaries -= oldest?.told ?? 0;
      bytes -= oldest?.text.length ?? 0;
      dropped += oldest?.events ?? 0;
    }
    const info: RecordingInfo = {
      ...this.#info!,
      updatedAt: this.#options.trueTime(),
      events,
      told: summaries,
      bytes,
      dropped,
      first,
      next: next + 1,
      newest: new Map(this.#newestTicks),
      names: new Map(this.#names),
    };
    await this.#store.append(info, chunk, evicted);
    this.#info = info;
    if (evicted.length > 0) this.#problem = fullText(this.#limits.events);
  }

  async #makeRoom(added: number): Promise<void> {
    const isFull = () => this.#otherBytes + this.#info!.bytes + added > this.#limits.storedBytes;
    if (!isFull()) return;
    for (const other of await this.#otherRecordings()) if (isFull()) await this.#delete(other);
  }

  /** Recordings of other lessons, the oldest first. */
  async #otherRecordings(): Promise<RecordingInfo[]> {
    const all = await this.#store.list();
    return all.filter(({ id }) => id !== this.#info!.id).sort((a, b) => a.updatedAt - b.updatedAt);
  }

  async #delete({ id, bytes, room }: RecordingInfo): Promise<void> {
    await this.#store.delete(id);
    this.#otherBytes -= bytes;
    this.#problem = `An older recording, of room ${room}, was deleted to make room for this one.`;
  }

  #isTooLarge(events: number, bytes: number): boolean {
    return events > this.#limits.events || bytes > this.#limits.storedBytes;
  }
}

function newRecording(room: RoomCode, recordedBy: NodeId, startedAt: Milliseconds): RecordingInfo {
  return {
    id: `${room} ${new Date(startedAt).toISOString()} ${recordedBy}`,
    format: TRACE_FILE_VERSION,
    room,
    by: recordedBy,
    startedAt,
    updatedAt: startedAt,
    events: 0,
    told: 0,
    bytes: 0,
    dropped: 0,
    first: 0,
    next: 0,
    newest: new Map(),
    names: new Map(),
  };
}

function fullText(events: number): string {
  return `The recording is full. It keeps the newest ${events.toLocaleString('en')} events, as many as a file may have: export it if you need the older ones.`;
}

/** The lines of the next chunk. A node's repeated statistics take only one line. */
class RecordingLines {
  #lines: string[] = [];
  #events = 0;
  #summaryCount = 0;
  #characters = 0;
  #pendingSummaries = new Map<NodeId, BatchSummary>();

  get characters(): number {
    return this.#characters;
  }

  event(event: TraceEvent): void {
    this.#putLine(eventLine(event));
    this.#events += 1;
  }

  lesson(lesson: LessonAt): void {
    this.#putLine(lessonLine(lesson));
  }

  account(node: NodeId, summary: BatchSummary): void {
    const before = this.#pendingSummaries.get(node);
    if (before !== undefined && before.level !== summary.level) this.#putSummary(node, before);
    const isSame = before?.level === summary.level;
    this.#pendingSummaries.set(node, isSame ? sumOf(before, summary) : summary);
  }

  take(): Chunk | null {
    for (const [node, summary] of this.#pendingSummaries) this.#putSummary(node, summary);
    this.#pendingSummaries.clear();
    if (this.#lines.length === 0) return null;
    const chunk = { text: this.#lines.join(''), events: this.#events, told: this.#summaryCount };
    this.#lines = [];
    this.#events = 0;
    this.#summaryCount = 0;
    this.#characters = 0;
    return chunk;
  }

  #putSummary(node: NodeId, summary: BatchSummary): void {
    this.#putLine(summaryLine({ node, told: summary }));
    this.#summaryCount += 1;
  }

  #putLine(line: string): void {
    this.#lines.push(line);
    this.#characters += line.length;
  }
}

function sumOf(a: BatchSummary, b: BatchSummary): BatchSummary {
  const leftOut = new Map<string, LeftOut>(a.leftOut);
  for (const [protocol, added] of b.leftOut) {
    const existing = leftOut.get(protocol);
    leftOut.set(protocol, {
      sent: added.sent + (existing?.sent ?? 0),
      sentBytes: added.sentBytes + (existing?.sentBytes ?? 0),
      received: added.received + (existing?.received ?? 0),
      receivedBytes: added.receivedBytes + (existing?.receivedBytes ?? 0),
    });
  }
  return { ...b, events: a.events + b.events, lost: a.lost + b.lost, leftOut };
}

/** For browsers that can't store anything. */
export class MemoryStore implements RecordingStore {
  #recordings = new Map<string, { info: RecordingInfo; chunks: Map<number, Chunk> }>();

  async list(): Promise<RecordingInfo[]> {
    return Promise.resolve([...this.#recordings.values()].map(({ info }) => info));
  }

  async append(info: RecordingInfo, chunk: Chunk, evicted: readonly number[]): Promise<void> {
    const chunks = this.#recordings.get(info.id)?.chunks ?? new Map<number, Chunk>();
    chunks.set(info.next - 1, chunk);
    for (const number of evicted) chunks.delete(number);
    this.#recordings.set(info.id, { info, chunks });
    return Promise.resolve();
  }

  async chunk(id: string, number: number): Promise<Chunk | undefined> {
    return Promise.resolve(this.#recordings.get(id)?.chunks.get(number));
  }

  async delete(id: string): Promise<void> {
    this.#recordings.delete(id);
    return Promise.resolve();
  }

  close(): void {}
}
