import { expect, test } from 'vitest';
import { strokesOf } from '#client/views/spacetime/paint.ts';
import { MAX_DRAWN_MESSAGES, pictureOf, type DiagramInput } from '#client/views/spacetime/picture.ts';
import type { EventBody } from '#src/node/trace/event.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder } from '../../../../support/traces/trace-builder.ts';

const [A, B, C] = [testNodeId(0), testNodeId(1), testNodeId(2)];

const sent = (message: number): EventBody => {
  return { type: 'send', to: B, protocol: 'p', kind: 'k', message, bytes: 9 };
};
const received = (message: number): EventBody => {
  return { type: 'receive', from: A, protocol: 'p', message, bytes: 9 };
};
const order: EventBody = { type: 'order', title: 'heals all', version: 1, under: null };

/** A's first message arrives twice, and its second never. B is paused for a while. */
const LESSON = new TraceBuilder()
  .did(A, 0, { type: 'start' })
  .did(B, 0, { type: 'start' })
  .did(C, 0, { type: 'start' })
  .did(A, 1_000, sent(1))
  .did(A, 1_500, sent(2))
  .did(B, 3_000, received(1))
  .did(B, 3_100, received(1))
  .did(A, 4_000, order)
  .did(B, 4_000, order)
  .did(B, 5_000, { type: 'pause', lengthMs: null })
  .did(B, 6_000, { type: 'resume', pausedMs: 1_000, lost: 0 });

const nodes = [A, B, C].map((id, i) => ({ id, name: `Node ${i}` }));

/** One pixel a millisecond, and 100 from row to row. */
function draw(
  { from = -1, to = 10_000, ...past }: Partial<DiagramInput & { from: number; to: number }> = {},
  told = LESSON,
) {
  const whole = { traceIndex: told.traceIndex(), nodes, now: 500_000, selected: null, ...past };
  const picture = pictureOf({ from, to }, whole);
  const layout = { x: (at: number) => from + at, y: (lane: number) => 100 * lane };
  const strokes = strokesOf(picture, layout, []);
  return {
    ...picture,
    marks: picture.lanes.flatMap(({ events = [] }) => events),
    ways: strokes.filter(({ line }) => line?.includes('L')),
    lives: strokes.filter(({ line }) => line?.includes('H')),
  };
}

test('a message is an arrow from its sending to each receipt, a lost one breaks off; all else is a mark', () => {
  const { marks, arrows, ways } = draw();
  expect(marks).toHaveLength(7);
  expect(arrows.map(({ fate }) => fate)).toEqual([undefined, undefined, 'lost']);
  expect(ways.map(({ line, tone }) => [line, tone])).toEqual([
    ['M1000.0 0.0L3000.0 100.0', undefined],
    ['M1000.0 0.0L3100.0 100.0', undefined],
    // As steep as the others.
    [`M1500.0 0.0L${1_500 + 0.55 * 2_100}.0 55.0`, 'bad'],
  ]);
  // Its fate is not known yet.
  expect(draw({ now: 2_000 }).ways.at(-1)).toMatchObject({ isDotted: true, tone: undefined });
});

test('only the window is drawn, with messages that begin before it and end after it', () => {
  const { marks, arrows } = draw({ from: 1_800, to: 2_200 });
  expect([marks.length, arrows.length]).toEqual([0, 3]);
});

test('a node that is not there has no arrows; the teacher’s acts are there once for all', () => {
  expect(draw({ nodes: [nodes[0]!, nodes[2]!] }).arrows).toEqual([]);
  expect(draw().teacherActions.map(({ title }) => title)).toEqual(['heals all']);
});

test('an incarnation is a line, dotted while the node was paused, and broken off when it is gone', () => {
  const crashed = new TraceBuilder()
    .did(B, 4_800, { type: 'start' })
    .did(B, 5_600, { type: 'pause', lengthMs: 400 })
    .did(B, 5_800, { type: 'crash' });
  const { lives } = draw({ from: 4_800, now: 6_000, nodes: [nodes[1]!] }, crashed);
  const stretches = lives.map(({ line }) => line!.match(/M(\d+) 0H(?!\1)\d+/g));
  expect(lives.map(({ isDotted }) => isDotted)).toEqual([undefined, true]);
  expect(stretches).toEqual([['M4800 0H5200', 'M5600 0H5800'], ['M5200 0H5600']]);
});

test('what may have caused an event is bold, what is concurrent with it faint, as happened-before says', () => {
  const receive = LESSON.events[5]!;
  const { marks, arrows } = draw({ selected: receive });
  // It knows of A's start and its own. C's start and A's later events are concurrent with it.
  const count = (weight?: string) => marks.filter((mark) => mark.weight === weight).length;
  expect(['bold', undefined, 'faint'].map(count)).toEqual([2, 3, 2]);
  expect(arrows.map(({ weight }) => weight)).toEqual(['bold', 'faint', 'faint']);
});

test('more messages than anybody could follow are thinned, the same ones wherever one scrolls', () => {
  const crowd = new TraceBuilder();
  const sentInAll = MAX_DRAWN_MESSAGES + 100;
  for (let message = 1; message <= sentInAll; message++) crowd.did(A, 5_000 + message / 10, sent(message));
  const drawnUpTo = (to: number) => draw({ to }, crowd).arrows.map(({ at }) => at);
  expect(drawnUpTo(10_000)).toEqual(drawnUpTo(9_000));
  expect(drawnUpTo(10_000).length / sentInAll).toBeCloseTo(0.5, 1);
});
