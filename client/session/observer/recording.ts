import type { Face } from '#src/node/faces.ts';
import type { Tick } from '#src/node/clocks/event-clock.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { LeftOutCounts } from '#src/node/trace/metrics.ts';
import { tickOf } from '#src/node/trace/node-history.ts';
import type { BatchSummary } from '#src/node/trace/batch-summary.ts';
import {
  endLine,
  eventLine,
  headLine,
  type ActivityAt,
  activityLine,
  boardLine,
  boardTextsIn,
  MAX_FILE_EVENTS,
  summaryLine,
  TRACE_FILE_VERSION,
} from '#src/node/trace/file/trace-file.ts';
import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { diskProblemOf } from '../../platform/storage/disk-problem.ts';
import type { RecordingChunk, RecordingInfo, RecordingStore } from '../../platform/storage/recording-store.ts';
import type { Timers } from '../../platform/time/timers.ts';

/**
 * Records the trace events that a teacher's page receives, in the browser's storage, so that the lesson can be exported
 * as a file and replayed. All times are `trueTime`: this machine's wall clock, without any simulated fault.
 */

/** The recording's size and state, as the page and the console show them. */
export interface RecordingView {
  /** How many events are saved. */
  readonly events: number;
  readonly bytes: number;
  /** When the recording began. Null until it has. */
  readonly since: Milliseconds | null;
  /** How many events were deleted to free space, or never saved. */
  readonly dropped: number;
  /** A sentence for the teacher, if something was lost or could not be stored. */
  readonly problem: string | null;
}

/** A page that is closed loses at most this much of its recording. */
export const SAVE_EVERY_MS: Milliseconds = 2_000;

/** The limit for all recordings on this device together. Disks have that much, and browsers grant it without asking. */
export const MAX_STORED_BYTES = 1024 * 1024 * 1024;

/** How much text can wait to be saved while the storage is slow: ten seconds of the busiest class. */
const MAX_WAITING_CHARACTERS = 32 * 1024 * 1024;

/** How many events can wait for the store to open. That takes milliseconds, or a few seconds on a slow machine. */
const MAX_EARLY_EVENTS = 20_000;

/** If a page is reopened more than this long after its last save, it starts a new recording. */
export const SAME_LESSON_MS: Milliseconds = 12 * 3_600_000;

export interface RecordingLimits {
  readonly maxBytes: number;
  readonly maxEvents: number;
}

export interface RecordingOptions {
  readonly timers: Timers;
  readonly trueTime: () => Milliseconds;
  readonly openStore: () => Promise<RecordingStore>;
  readonly onChange: () => void;
  readonly limits?: RecordingLimits;
}

const DEFAULT_LIMITS: RecordingLimits = { maxBytes: MAX_STORED_BYTES, maxEvents: MAX_FILE_EVENTS };

/** One recording, saved as numbered chunks of a trace file. After a reload, the page continues it. */
export class Recording {
  #options: RecordingOptions;
  #limits: RecordingLimits;
  #store: RecordingStore = new MemoryStore();
  #info: RecordingInfo | null = null;
  /** Events that arrived before the page knew which recording to continue. */
  #earlyEvents: TraceEvent[] = [];
  #unsavedLines = new RecordingLines();
  /** For each node, the tick (sequence number) of its newest recorded event. Events that arrive again are skipped. */
  #newestTicks = new Map<NodeId, Tick>();
  #nodeNames = new Map<NodeId, string>();
  #faces = new Map<NodeId, Face>();
  #neverSavedCount = 0;
  #problem: string | null = null;
  /** The size of all other recordings on this device. */
  #otherBytes = 0;
  readonly #saveQueue = new TaskQueue();
  #cancelSave: Cancel | null = null;

  constructor(options: RecordingOptions) {
    this.#options = options;
    this.#limits = options.limits ?? DEFAULT_LIMITS;
  }

  /**
   * Opens the store, and continues this lesson's recording or begins a new one.
   * @param recordedBy the id of the page that records, which is the same after a reload
   */
  async start(room: RoomCode, recordedBy: NodeId): Promise<void> {
    let storedRecordings: RecordingInfo[] = [];
    try {
      this.#store = await this.#options.openStore();
      storedRecordings = await this.#store.list();
    } catch {
      this.#store = new MemoryStore();
      this.#problem =
        'This browser keeps nothing on this device: the recording lasts only as long as this page. Export it before you close it.';
    }
    const now = this.#options.trueTime();
    const latest = storedRecordings
      .filter((info) => info.room === room && now - info.updatedAt < SAME_LESSON_MS)
      // Another format may not say which page has recorded it.
      .filter((info) => info.format !== TRACE_FILE_VERSION || info.recordedBy === recordedBy)
      .sort((a, b) => a.startedAt - b.startedAt)
      .at(-1);
    const resumed = latest?.format === TRACE_FILE_VERSION ? latest : undefined;
    if (latest && !resumed)
      this.#problem = 'Another version of Netsplit began this lesson’s recording, so a new one begins here.';
    this.#info = resumed ?? newRecording(room, recordedBy, now);
    this.#newestTicks = new Map(this.#info.latestTicks);
    this.#nodeNames = new Map([...this.#info.names, ...this.#nodeNames]);
    this.#faces = new Map([...this.#info.faces, ...this.#faces]);
    this.#otherBytes = storedRecordings.filter((info) => info !== resumed).reduce((sum, i) => sum + i.bytes, 0);
    for (const event of this.#earlyEvents.splice(0)) this.addEvent(event);
    this.#cancelSave = this.#saveLater();
    this.#options.onChange();
  }

  stop(): Promise<void> {
    this.#cancelSave?.();
    this.#cancelSave = null;
    return this.save().then(() => this.#store.close());
  }

  addEvent(event: TraceEvent): void {
    if (this.#info === null) {
      if (this.#earlyEvents.length < MAX_EARLY_EVENTS) this.#earlyEvents.push(event);
      else this.#neverSavedCount += 1;
      return;
    }
    const tick = tickOf(event);
    if (tick <= (this.#newestTicks.get(event.node) ?? 0)) return;
    if (this.#unsavedLines.characters > MAX_WAITING_CHARACTERS) {
      this.#neverSavedCount += 1;
      return;
    }
    this.#unsavedLines.addEvent(event);
    this.#newestTicks.set(event.node, tick);
  }

  /** Records the current state of the activity (the open lab or question). It's stored as JSON, unread. */
  addActivity(state: unknown): void {
    this.#unsavedLines.addActivity({ at: this.#options.trueTime(), state });
  }

  /** Records some of the shared board's signed edits. The text is stored unread. */
  addBoardText(text: string): void {
    this.#unsavedLines.addBoardText(text);
  }

  /** What `addBoardText` was given before this page was reloaded. Call it after `start`. Damaged chunks are skipped. */
  async *storedBoardTexts(): AsyncGenerator<string> {
    const { id, boardChunks } = this.#info!;
    for (const number of boardChunks) {
      const chunk = await this.#store.chunk(id, number).catch(() => undefined);
      yield* boardTextsIn(chunk?.text ?? '');
    }
  }

  /** Records how many events a node has reported in one batch, and how many it has sampled out or lost. */
  addSummary(node: NodeId, summary: BatchSummary): void {
    this.#unsavedLines.addSummary(node, summary);
  }

  describeNode(node: NodeId, name: string, face?: Face): void {
    if (face) this.#faces.set(node, face);
    this.#nodeNames.set(node, name);
  }

  nameOf(node: NodeId): string | undefined {
    return this.#nodeNames.get(node);
  }

  view(): RecordingView {
    const { eventCount = 0, bytes = 0, startedAt = null, droppedCount = 0 } = this.#info ?? {};
    return {
      events: eventCount,
      bytes,
      since: startedAt,
      dropped: droppedCount + this.#neverSavedCount,
      problem: this.#problem,
    };
  }

  /**
   * @param allBoardTexts the board's edits that the page still has. They go into a file that has lost lines, because no
   * edit can be read without those before it
   */
  async export(
    allBoardTexts: () => readonly string[] = () => [],
  ): Promise<{ readonly room: RoomCode; readonly file: Blob }> {
    await this.save();
    const info = this.#info;
    if (info === null) throw new Error('The recording has not begun yet. Try again in a moment.');
    const pieces: Blob[] = [];
    let eventCount = 0;
    let summaryCount = 0;
    for (let chunkNumber = info.firstChunk; chunkNumber < info.nextChunk; chunkNumber++) {
      const chunk = await this.#store.chunk(info.id, chunkNumber);
      if (chunk === undefined) continue;
      pieces.push(new Blob([chunk.text]));
      eventCount += chunk.eventCount;
      summaryCount += chunk.summaryCount;
    }
    const names = Object.fromEntries(this.#nodeNames);
    const faces = Object.fromEntries(this.#faces);
    const head = headLine({ room: info.room, exportedAt: this.#options.trueTime(), names, faces });
    const boardLines = this.view().dropped > 0 ? allBoardTexts().map(boardLine) : [];
    const lines = [head, ...boardLines, ...pieces, endLine(eventCount, summaryCount)];
    return { room: info.room, file: new Blob(lines, { type: 'application/x-ndjson' }) };
  }

  /** Resolves when everything so far is saved, or saving it has failed. */
  save(): Promise<void> {
    return this.#saveQueue.add(() => this.#saveNow());
  }

  #saveLater(): Cancel {
    return this.#options.timers.after(SAVE_EVERY_MS, () => {
      void this.save().finally(() => {
        if (this.#cancelSave !== null) this.#cancelSave = this.#saveLater();
      });
    });
  }

  async #saveNow(): Promise<void> {
    if (this.#info === null) return;
    const chunk = this.#unsavedLines.take();
    if (chunk === null) return;
    try {
      await this.#appendFreeingSpace(chunk);
    } catch {
      this.#neverSavedCount += chunk.eventCount;
      this.#problem =
        'This device has no room left for the recording. Nothing more is recorded: export the recording, and free some space.';
    }
    this.#options.onChange();
  }

  /** If the device is full below `maxBytes`, deletes other recordings, one at a time, and tries again. */
  async #appendFreeingSpace(chunk: RecordingChunk): Promise<void> {
    try {
      await this.#append(chunk);
    } catch (error) {
      const [oldest] = diskProblemOf(error) === 'full' ? await this.#otherRecordings() : [];
      if (oldest === undefined) throw error;
      await this.#delete(oldest);
      await this.#appendFreeingSpace(chunk);
    }
  }

  async #append(chunk: RecordingChunk): Promise<void> {
    await this.#freeSpaceFor(chunk.text.length);
    let { eventCount, summaryCount, bytes, droppedCount, firstChunk } = this.#info!;
    const { id, nextChunk, boardChunks } = this.#info!;
    eventCount += chunk.eventCount;
    summaryCount += chunk.summaryCount;
    bytes += chunk.text.length;
    const evictedChunks: number[] = [];
    while (firstChunk < nextChunk && this.#isTooLarge(eventCount, bytes)) {
      const oldest = await this.#store.chunk(id, firstChunk);
      evictedChunks.push(firstChunk);
      firstChunk += 1;
      eventCount -= oldest?.eventCount ?? 0;
      summaryCount -= oldest?.summaryCount ?? 0;
      bytes -= oldest?.text.length ?? 0;
      droppedCount += oldest?.eventCount ?? 0;
    }
    const info: RecordingInfo = {
      ...this.#info!,
      updatedAt: this.#options.trueTime(),
      eventCount,
      summaryCount,
      bytes,
      droppedCount,
      firstChunk,
      nextChunk: nextChunk + 1,
      boardChunks: [
        ...boardChunks.filter((number) => number >= firstChunk),
        ...(chunk.hasBoardTexts ? [nextChunk] : []),
      ],
      latestTicks: new Map(this.#newestTicks),
      names: new Map(this.#nodeNames),
      faces: new Map(this.#faces),
    };
    await this.#store.append(info, chunk, evictedChunks);
    this.#info = info;
    if (evictedChunks.length > 0) this.#problem = recordingFullText(this.#limits.maxEvents);
  }

  async #freeSpaceFor(addedBytes: number): Promise<void> {
    const isFull = () => this.#otherBytes + this.#info!.bytes + addedBytes > this.#limits.maxBytes;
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

  #isTooLarge(eventCount: number, bytes: number): boolean {
    return eventCount > this.#limits.maxEvents || bytes > this.#limits.maxBytes;
  }
}

function newRecording(room: RoomCode, recordedBy: NodeId, startedAt: Milliseconds): RecordingInfo {
  return {
    id: `${room} ${new Date(startedAt).toISOString()} ${recordedBy}`,
    format: TRACE_FILE_VERSION,
    room,
    recordedBy,
    startedAt,
    updatedAt: startedAt,
    eventCount: 0,
    summaryCount: 0,
    bytes: 0,
    droppedCount: 0,
    firstChunk: 0,
    nextChunk: 0,
    boardChunks: [],
    latestTicks: new Map(),
    names: new Map(),
    faces: new Map(),
  };
}

function recordingFullText(maxEvents: number): string {
  return `The recording is full. It keeps the newest ${maxEvents.toLocaleString('en')} events, as many as a file may have. Export it now, before it drops more.`;
}

/**
 * Collects the lines of the next chunk. A node's summaries are added up into one line while their `level` (how thinly
 * the node samples its messages) stays the same.
 */
class RecordingLines {
  #lines: string[] = [];
  #eventCount = 0;
  #summaryCount = 0;
  #characters = 0;
  #hasBoardTexts = false;
  #pendingSummaries = new Map<NodeId, BatchSummary>();

  get characters(): number {
    return this.#characters;
  }

  addEvent(event: TraceEvent): void {
    this.#putLine(eventLine(event));
    this.#eventCount += 1;
  }

  addActivity(activity: ActivityAt): void {
    this.#putLine(activityLine(activity));
  }

  addBoardText(text: string): void {
    this.#putLine(boardLine(text));
    this.#hasBoardTexts = true;
  }

  addSummary(node: NodeId, summary: BatchSummary): void {
    const pending = this.#pendingSummaries.get(node);
    if (pending !== undefined && pending.level !== summary.level) this.#putSummary(node, pending);
    const isSameLevel = pending?.level === summary.level;
    this.#pendingSummaries.set(node, isSameLevel ? sumOf(pending, summary) : summary);
  }

  /** Returns the lines so far as a chunk, and begins the next one. Null if there are none. */
  take(): RecordingChunk | null {
    for (const [node, summary] of this.#pendingSummaries) this.#putSummary(node, summary);
    this.#pendingSummaries.clear();
    if (this.#lines.length === 0) return null;
    const chunk = {
      text: this.#lines.join(''),
      eventCount: this.#eventCount,
      summaryCount: this.#summaryCount,
      hasBoardTexts: this.#hasBoardTexts,
    };
    this.#lines = [];
    this.#eventCount = 0;
    this.#summaryCount = 0;
    this.#characters = 0;
    this.#hasBoardTexts = false;
    return chunk;
  }

  #putSummary(node: NodeId, summary: BatchSummary): void {
    this.#putLine(summaryLine({ node, summary }));
    this.#summaryCount += 1;
  }

  #putLine(line: string): void {
    this.#lines.push(line);
    this.#characters += line.length;
  }
}

/** `leftOut` counts the messages that sampling has skipped, by protocol. */
function sumOf(a: BatchSummary, b: BatchSummary): BatchSummary {
  const leftOut = new Map<string, LeftOutCounts>(a.leftOut);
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

/** The fallback for browsers that can't store anything. Its recordings last as long as the page. */
export class MemoryStore implements RecordingStore {
  #recordings = new Map<string, { info: RecordingInfo; chunks: Map<number, RecordingChunk> }>();

  async list(): Promise<RecordingInfo[]> {
    return Promise.resolve([...this.#recordings.values()].map(({ info }) => info));
  }

  async append(info: RecordingInfo, chunk: RecordingChunk, evicted: readonly number[]): Promise<void> {
    const chunks = this.#recordings.get(info.id)?.chunks ?? new Map<number, RecordingChunk>();
    chunks.set(info.nextChunk - 1, chunk);
    for (const chunkNumber of evicted) chunks.delete(chunkNumber);
    this.#recordings.set(info.id, { info, chunks });
    return Promise.resolve();
  }

  async chunk(id: string, chunkNumber: number): Promise<RecordingChunk | undefined> {
    return Promise.resolve(this.#recordings.get(id)?.chunks.get(chunkNumber));
  }

  async delete(id: string): Promise<void> {
    this.#recordings.delete(id);
    return Promise.resolve();
  }

  close(): void {}
}
