import { beforeEach, describe, expect, test, vi } from 'vitest';
import { toBase64 } from '#src/node/wire/base64.ts';
import { encodeBody } from '#src/node/wire/frame.ts';
import { MAX_FILE_BYTES, MAX_ACTIVITY_CHANGES, MAX_FILE_NODES } from '#client/session/replay/import-trace.ts';
import { ReplaySession } from '#client/session/replay/replay.svelte.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { BLANK_LAB, withResult } from '#src/room/activity/activity.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { boardLine, endLine, eventLine, headLine, activityLine } from '#src/node/trace/file/trace-file.ts';
import { mutate } from '../../../../support/attacks/mutations.ts';
import { TEST_ROOM, testNodeId } from '../../../../support/node-ids.ts';
import { tries } from '../../../../support/tries.ts';
import { TraceBuilder } from '../../../../support/traces/trace-builder.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';
import { MAX_EVENT_BYTES } from '#src/node/wire/event-batch.ts';
import { MAX_ROOM_CAPACITY } from '#src/node/room-size.ts';

const [A, B] = [testNodeId(0), testNodeId(1)];
const EVENTS = new TraceBuilder().did(A, 100, { type: 'start' }).did(B, 200, { type: 'start' }).events;
const SETTINGS = defaultSettings(await courseLab('two-generals'));
const ACTIVITY = {
  ...withResult(BLANK_LAB),
  lab: 'two-generals',
  phase: 'result',
  settings: SETTINGS,
  size: 2,
  groups: [[A, B]],
};

const reportError = vi.fn();
beforeEach(() => void vi.stubGlobal('reportError', reportError.mockClear()));

interface Parts {
  readonly head?: object;
  readonly events?: readonly TraceEvent[];
  readonly activities?: readonly unknown[];
  readonly boardTexts?: readonly string[];
}

function fileOf({ head, events = EVENTS, activities = [ACTIVITY], boardTexts = [] }: Parts): File {
  const lines = [
    headLine({ room: TEST_ROOM, exportedAt: 0, names: {}, ...head }),
    ...events.map(eventLine),
    ...activities.map((activity) => activityLine({ at: 100, state: { activity, simulatedIds: [] } })),
    ...boardTexts.map(boardLine),
    endLine(events.length, 0),
  ];
  return new File([lines.join('')], 'lesson.ndjson');
}

async function open(file: File) {
  const session = new ReplaySession();
  await session.open(file);
  const { state, problem } = session;
  return { at: state.status, problem, opened: state.status === 'open' ? state.recording : null };
}

const startOf = (node: number, at = 100) => ({ ...EVENTS[0]!, node: testNodeId(node), at });

test('REC-6 an honest recording opens without a word', async () => {
  const { problem, opened } = await open(fileOf({}));
  expect([problem, opened!.currentFrame().activity?.name]).toEqual([null, 'two-generals']);
});

const QUESTION = { title: 'Question', setup: '', text: 'Is it?', answers: ['Yes', 'No'] };
const CLASS_ROUND = {
  number: 1,
  edition: 0,
  task: 'Add one',
  sides: { blue: [A], pink: [B] },
  wall: null,
  given: null,
  isInSeries: false,
};

test.for([
  { lab: 'two-generals', solution: null, classRound: null },
  { lab: 'own-question', solution: { right: ['No'], why: '' }, classRound: null, question: QUESTION },
  { lab: 'a-wrong-clock', solution: null, classRound: CLASS_ROUND },
])('a recording of $lab opens from the time when every activity had all fields', async (fields) => {
  const { problem, opened } = await open(fileOf({ activities: [{ ...ACTIVITY, briefedCount: undefined, ...fields }] }));
  expect([problem, opened!.currentFrame().activity?.name]).toEqual([null, fields.lab]);
});

describe('REC-6 a recording that no lesson can have left is refused with a reason', () => {
  test.each<[string, Parts]>([
    ['a date beyond the calendar', { head: { exportedAt: 1e300 } }],
    ['an event at the end of time', { events: [startOf(0, Infinity)] }],
    ['an event before all time', { events: [startOf(0, -1e17)] }],
    ['too many nodes', { events: Array.from({ length: MAX_FILE_NODES + 1 }, (_, i) => startOf(i)) }],
    ['a damaged board', { boardTexts: ['AAAA'] }],
    [
      'too many boards',
      {
        boardTexts: Array.from({ length: 1_001 }, (_, edition) =>
          toBase64(encodeBody({ edition, heads: [], batches: [] })),
        ),
      },
    ],
    ['too many lessons', { activities: Array(MAX_ACTIVITY_CHANGES + 1).fill(null) }],
  ])('%s', async (_, parts) => {
    const { at, problem } = await open(fileOf(parts));
    expect(at).toBe('empty');
    expect(problem).toMatchSnapshot();
  });

  test('a giant file isn’t read at all', async () => {
    const file = Object.defineProperty(fileOf({}), 'size', { value: MAX_FILE_BYTES + 1 });
    expect((await open(file)).problem).toMatchInlineSnapshot(
      `"lesson.ndjson could not be opened. It’s larger than any recording that Netsplit makes."`,
    );
  });

  test('if reading throws, the page doesn’t wait for ever', async () => {
    const file = fileOf({});
    vi.spyOn(file, 'slice').mockImplementation(() => expect.fail('The file was deleted.'));
    const { at, problem } = await open(file);
    expect(at).toBe('empty');
    expect(problem).toMatchInlineSnapshot(
      `"lesson.ndjson could not be opened. This page couldn’t read it. Try again, or export it once more."`,
    );
    expect(reportError).toHaveBeenCalledOnce();
  });
});

describe('a lab that can’t be shown is left out, and the page says so', () => {
  const hugeSettings = Object.fromEntries(Object.keys(SETTINGS).map((name) => [name, 1e9]));

  test.each<[string, object]>([
    ['an unknown lab', { lab: 'constructor' }],
    ['a lesson that is none', { phase: 'other' }],
    ['missing settings', { settings: {} }],
    ['huge settings', { settings: hugeSettings }],
    ['a question without answers', { lab: 'question' }],
    [
      'the ending of a team that doesn’t exist',
      { endings: [{ team: 9, outcome: null, result: null, broken: [], story: null }] },
    ],
    ['a node that plays twice', { groups: [[A, A]] }],
    [
      'more players than a room has',
      { groups: Array.from({ length: MAX_ROOM_CAPACITY / 2 + 1 }, (_, i) => [2 * i, 2 * i + 1].map(testNodeId)) },
    ],
  ])('%s', async (_, change) => {
    const { problem, opened } = await open(fileOf({ activities: [ACTIVITY, { ...ACTIVITY, ...change }] }));
    expect(problem).toMatchSnapshot();
    expect(opened!.currentFrame()).toMatchObject({ activity: null, classMoment: { nodes: [{ id: A }, { id: B }] } });
  });

  test('whatever is changed in a lesson’s settings and teams, the recording opens and plays', async () => {
    const inTeams = {
      settings: SETTINGS,
      groups: [[A, B]],
      endings: [{ team: 0, outcome: null, result: null, broken: [], story: null }],
    };
    const ownQuestion = { lab: 'question', settings: { question: 'Why?', answers: ['Yes', 'No'] } };
    for (let seed = 1; seed <= tries(100, 20_000); seed++) {
      const random = new Random(seed);
      const changes = [inTeams, ownQuestion].map((part) => mutate(part, [A, B], random) as object);
      const activities = changes.map((change) => ({ ...ACTIVITY, ...change }));
      const { opened } = await open(fileOf({ activities }));
      expect(opened?.currentFrame().classMoment.nodes, `seed ${seed}`).toHaveLength(2);
    }
  });
});

test('a recording’s names, texts and lists are cut to what a page can draw', async () => {
  const tower = `x${'\u0301'.repeat(150)}`;
  const under = { node: { unpluggedBy: tower }, links: Array(10_000).fill({ to: B, rule: {} }) };
  const { events } = new TraceBuilder()
    .did(A, 100, { type: 'order', title: 'x'.repeat(500_000), version: 1, under })
    .annotate(A, 100, tower, 'edit', { text: tower })
    .annotate(A, 100, 'x'.repeat(100_000), 'told', { text: 'x'.repeat(500_000) });
  const { opened } = await open(fileOf({ head: { names: { [A]: tower } }, events }));
  const { nodes, latestChange } = opened!.currentFrame().classMoment;
  const low = tower.slice(0, 7);
  expect([nodes[0]!.name, nodes[0]!.condition['unpluggedBy'], latestChange!.length]).toEqual([`${low}…`, low, 300]);
  expect(opened!.traceIndex.annotationsOf(low)).toMatchObject([{ detail: { text: tower } }]);
  const [order, , told] = opened!.traceIndex.between(0, 100).filter(({ node }) => node === A);
  expect(order).toMatchObject({ under: { links: { length: 2 * MAX_ROOM_CAPACITY } } });
  expect(told).toMatchObject({ protocol: `${'x'.repeat(299)}…`, detail: { text: 'x'.repeat(MAX_EVENT_BYTES) } });
});
