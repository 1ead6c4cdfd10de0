import { beforeEach, describe, expect, test, vi } from 'vitest';
import { replayMoment } from '#src/lesson/observer/class-moment.ts';
import { boardsOf } from '#src/lesson/observer/class-boards.ts';
import { recordedTextsOf } from '#src/protocols/board/recorded.ts';
import { plus } from '../../../../support/merge/actions.ts';
import { importTrace } from '#client/session/replay/import-trace.ts';
import { MemoryStore, Recording, type RecordingOptions, SAME_LESSON_MS } from '#client/session/observer/recording.ts';
import type { RecordingInfo } from '#client/platform/storage/recording-store.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { writeTraceFile } from '#src/node/trace/file/trace-file.ts';
import { readTraceFile } from '../../../../support/traces/read-trace-file.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';
import { TEST_ROOM, testNodeId } from '../../../../support/node-ids.ts';
import { randomExecution } from '../../../../support/simulated/random-execution.ts';
import { traceIndexOf, TraceBuilder } from '../../../../support/traces/trace-builder.ts';
import { watchedCluster } from '../../../../support/simulated/board-cluster.ts';

const [A, TEACHER, OTHER_TEACHER] = [testNodeId(0), testNodeId(99), testNodeId(98)];
const OTHER_ROOM = 'TETHER' as RoomCode;
const { events: EVENTS } = randomExecution('recording');

let time: VirtualTime;
let store: MemoryStore;
beforeEach(() => {
  time = new VirtualTime();
  store = new MemoryStore();
});

function recording(options: Partial<RecordingOptions> = {}): Recording {
  const openStore = () => Promise.resolve(store);
  return new Recording({ timers: time, trueTime: time.now, openStore, onChange() {}, ...options });
}

/** A recording that has started and saved these events. */
async function recorded(
  events: Iterable<TraceEvent>,
  { room = TEST_ROOM, ...options }: Partial<RecordingOptions> & { room?: RoomCode } = {},
): Promise<Recording> {
  const made = recording(options);
  await made.start(room, TEACHER);
  for (const event of events) made.addEvent(event);
  await made.save();
  return made;
}

async function read(from: Recording) {
  const file = readTraceFile(await (await from.export()).file.text());
  if (!file.ok) throw new Error(file.problem);
  return file;
}

describe('a recording', () => {
  test('what is exported is a trace file of all that happened, and opens as the same traceIndex', async () => {
    const sut = await recorded(EVENTS);
    const { node } = EVENTS[0]!;
    sut.describeNode(node, 'Fox', 'Owl');
    const opened = await importTrace((await sut.export()).file);
    if (!opened.ok) throw new Error(opened.problem);
    const all = (of: typeof opened.traceIndex) => of.between(-1, Infinity);
    expect(all(opened.traceIndex)).toEqual(all(traceIndexOf(EVENTS)));
    expect([opened.names.get(node), opened.head.room]).toEqual(['Fox', TEST_ROOM]);
    const { nodes } = replayMoment(opened.traceIndex, opened.names, 0, opened.head.faces);
    expect(nodes.find(({ id }) => id === node)).toMatchObject({ name: 'Fox', face: 'Owl' });
  });

  test('it saves by itself, with what nodes say of their telling', async () => {
    const sut = await recorded([]);
    sut.addEvent(EVENTS[0]!);
    const told = { at: 9, level: 0, events: 1, lost: 0, leftOut: new Map() };
    for (const [at, level] of [9, 10, 11].map((at) => [at, at === 11 ? 3 : 0] as const))
      sut.addSummary(A, { ...told, at, level });
    time.runFor(5_000);
    await sut.save();
    expect(sut.view().events).toBe(1);
    const accounts = (await read(sut)).summaries.map(({ summary }) => [summary.at, summary.events]);
    expect(accounts.join(' ')).toBe('10,2 11,1');
  });

  test('a save that throws doesn’t keep later events from being saved', async () => {
    const onChange = vi.fn();
    const sut = await recorded([], { onChange });
    sut.addEvent(EVENTS[0]!);
    onChange.mockImplementationOnce(() => {
      throw new Error('a bug in the page');
    });
    await expect(sut.save()).rejects.toThrow('a bug in the page');
    sut.addEvent(EVENTS[1]!);
    expect((await read(sut)).events).toEqual(EVENTS.slice(0, 2));
  });

  test('a reloaded page goes on with it, and what is told again is in it once', async () => {
    const half = EVENTS.length >> 1;
    await (await recorded(EVENTS.slice(0, half))).stop();
    const sut = recording();
    // Even before the device has answered.
    for (const event of EVENTS.slice(half - 20)) sut.addEvent(event);
    await sut.start(TEST_ROOM, TEACHER);
    expect((await read(sut)).events).toEqual(EVENTS);
  });

  test('another room, another page or another day is another recording', async () => {
    await recorded(EVENTS.slice(0, 3));
    const eventsOf = async (room: RoomCode, by: typeof A) => {
      const sut = recording();
      await sut.start(room, by);
      return sut.view().events;
    };
    expect(await eventsOf(TEST_ROOM, TEACHER)).toBe(3);
    expect(await eventsOf(OTHER_ROOM, TEACHER)).toBe(0);
    expect(await eventsOf(TEST_ROOM, OTHER_TEACHER)).toBe(0);
    time.runFor(SAME_LESSON_MS);
    expect(await eventsOf(TEST_ROOM, TEACHER)).toBe(0);
  });

  test('a recording in another format stays as it is, and the page says that a new one begins', async () => {
    await (await recorded(EVENTS.slice(0, 3))).stop();
    const { format: _format, recordedBy: by, ...sharedFields } = (await store.list())[0]!;
    const other = { ...sharedFields, by } as unknown as RecordingInfo;
    await store.append(other, (await store.chunk(other.id, 0))!, []);
    time.runFor(1_000);
    const sut = await recorded(EVENTS.slice(3, 5));
    expect((await read(sut)).events).toEqual(EVENTS.slice(3, 5));
    expect(sut.view().problem).toMatch(/^Another version of Netsplit began/);
    expect(await store.list()).toContainEqual(other);
  });

  test('where there is no room for more, other lessons go first, the oldest at the head', async () => {
    for (const room of [OTHER_ROOM, 'TETHEA', 'TETHEC'] as RoomCode[]) {
      time.runFor(1);
      await recorded([EVENTS[0]!], { room });
    }
    const { bytes } = (await store.list())[0]!;
    const limits = { maxBytes: bytes * 4, maxEvents: 100 };
    const sut = await recorded([EVENTS[1]!, EVENTS[2]!], { limits });
    const rooms = (await store.list()).map(({ room }) => room);
    expect(rooms).not.toContain(OTHER_ROOM);
    expect(rooms).toContain('TETHEC');
    expect(sut.view().problem).toMatchInlineSnapshot(
      `"An older recording, of room TETHER, was deleted to make room for this one."`,
    );
  });

  test('then its own oldest part, and it says so', async () => {
    const sut = await recorded([], { limits: { maxBytes: 1e9, maxEvents: 10 } });
    for (let i = 0; i < 24; i += 4) {
      for (const event of EVENTS.slice(i, i + 4)) sut.addEvent(event);
      await sut.save();
    }
    expect((await read(sut)).events).toEqual(EVENTS.slice(16, 24));
    expect(sut.view()).toMatchObject({ events: 8, dropped: 16 });
    expect(sut.view().problem).toMatchInlineSnapshot(
      `"The recording is full. It keeps the newest 10 events, as many as a file may have. Export it now, before it drops more."`,
    );
  });

  test.each([100, 4])('WATCHED-1 the board’s edits are in the file, which keeps %i of 8 events', async (maxEvents) => {
    const { page } = watchedCluster(2);
    const sut = await recorded([], { limits: { maxBytes: 1e9, maxEvents } });
    for (const index of [0, 1]) {
      page.watchEdit(index, plus(1));
      sut.addBoardText(page.recordedTexts.at(-1)!);
      for (const event of EVENTS.slice(4 * index, 4 * index + 4)) sut.addEvent(event);
      await sut.save();
    }
    const opened = await importTrace((await sut.export(() => recordedTextsOf(0, page.board.log.content))).file);
    expect(opened.ok && boardsOf(opened.traceIndex).edition(0).edits).toHaveLength(2);
  });

  test('where the browser keeps nothing it lasts as long as the page, and says so', async () => {
    const openStore = () => Promise.reject(new Error('private window'));
    const sut = await recorded(EVENTS, { openStore });
    expect((await read(sut)).events).toEqual(EVENTS);
    expect(sut.view().problem).toMatchInlineSnapshot(
      `"This browser keeps nothing on this device: the recording lasts only as long as this page. Export it before you close it."`,
    );
  });

  test('a full device gives up other lessons one at a time, the oldest first', async () => {
    for (const room of ['AAAAAA', 'BBBBBB', 'CCCCCC'] as RoomCode[]) {
      await recorded([EVENTS[0]!], { room });
      time.runFor(1_000);
    }
    const sut = await recorded(EVENTS.slice(0, 5));
    const append = store.append.bind(store);
    let room = 3;
    let error = new DOMException('no space', 'QuotaExceededError');
    store.append = async (...all) => {
      if ((await store.list()).length > room) throw error;
      return append(...all);
    };
    const saved = async (event: TraceEvent) => {
      sut.addEvent(event);
      await sut.save();
      const left = (await store.list()).map((info) => info.room);
      return [sut.view().events, left.join(' ')];
    };
    expect(await saved(EVENTS[5]!)).toEqual([6, `BBBBBB CCCCCC ${TEST_ROOM}`]);
    // Deleting wouldn't help if the disk is broken.
    [room, error] = [0, new DOMException('a bad sector', 'UnknownError')];
    expect(await saved(EVENTS[6]!)).toEqual([6, `BBBBBB CCCCCC ${TEST_ROOM}`]);
    expect(sut.view()).toMatchObject({ dropped: 1 });
    expect(sut.view().problem).toMatchInlineSnapshot(
      `"This device has no room left for the recording. Nothing more is recorded: export the recording, and free some space."`,
    );
  });
});

const HEAD = { room: TEST_ROOM, exportedAt: 1, names: {} };

test('a file is read in slices, letters that are cut in two included, and says how far it is', async () => {
  const trace = new TraceBuilder();
  for (let i = 0; i < 100; i++) trace.annotate(A, 1, 'p', 'k', { text: '…'.repeat(1_000) });
  const { events } = trace.did(A, 2, { type: 'stop' });
  const shares: number[] = [];
  const file = new Blob([...writeTraceFile(HEAD, events)]);
  const opened = await importTrace(file, (share) => shares.push(share));
  expect(opened.ok && opened.traceIndex.between(0, 9)).toEqual(events);
  expect([shares.length > 4, shares.at(-1)]).toEqual([true, 1]);
});

test('a file that is none, or only a part of one, is refused with a sentence', async () => {
  const text = [...writeTraceFile(HEAD, EVENTS)].join('');
  const problems = ['PNG', text.slice(0, text.length >> 1)].map(async (content) => {
    const opened = await importTrace(new Blob([content]));
    return opened.ok ? '' : opened.problem;
  });
  expect(await Promise.all(problems)).toMatchInlineSnapshot(`
    [
      "Line 1 does not begin a Netsplit trace: this is a file of another kind.",
      "Line 38 is no JSON: the file was damaged, or cut off here.",
    ]
  `);
});
