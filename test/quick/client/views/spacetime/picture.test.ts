import { expect, test } from 'vitest';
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
  const layout = { from, to, x: (at: number) => at, y: (row: number) => 100 * row };
  const whole = { traceIndex: told.traceIndex(), nodes, now: 500_000, selected: null, ...past };
  const { arrows, strokes, ...rest } = pictureOf(layout, whole);
  const marks = strokes.filter((stroke) => stroke.line === undefined && !arrows.some((arrow) => arrow === stroke));
  return { ...rest, arrows, marks, lives: strokes.filter(({ line }) => line?.includes('H')) };
}

test('a message is an arrow from its sending to each receipt, a lost one breaks off; all else is a mark', () => {
  const { marks, arrows } = draw();
  expect(marks).toHaveLength(7);
  expect(arrows.map(({ begin, end, isLost }) => [begin, { x: end.x, y: Math.round(end.y) }, isLost])).toEqual([
    [{ x: 1_000, y: 0 }, { x: 3_000, y: 100 }, false],
    [{ x: 1_000, y: 0 }, { x: 3_100, y: 100 }, false],
    // As steep as the others.
    [{ x: 1_500, y: 0 }, { x: 1_500 + 0.55 * 2_100, y: 55 }, true],
  ]);
  // Its fate is not known yet.
  expect(draw({ now: 2_000 }).arrows.map(({ isLost, isDotted }) => [isLost, isDotted])).toContainEqual([false, true]);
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
  const lives = draw({ now: 6_000 }, crashed).lives.map(({ line, isDotted }) => [line, isDotted]);
  expect(lives).toEqual([
    ['M4800 100H5200', false],
    ['M5200 100H5600', true],
    ['M5600 100H5800', false],
  ]);
});

test('what may have caused an event is bold, what is concurrent with it faint, as happened-before says', () => {
  const receive = LESSON.events[5]!;
  const { marks, arrows } = draw({ selected: receive });
  // It knows of A's start and its own. C's start and A's later events are concurrent with it.
  const count = (weight: string) => marks.filter((mark) => mark.weight === weight).length;
  expect(['bold', 'plain', 'faint'].map(count)).toEqual([2, 3, 2]);
  expect(arrows.map(({ weight }) => weight)).toEqual(['bold', 'faint', 'faint']);
});

test('more messages than anybody could follow are thinned, the same ones wherever one scrolls', () => {
  const crowd = new TraceBuilder();
  const sentInAll = MAX_DRAWN_MESSAGES + 100;
  for (let message = 1; message <= sentInAll; message++) crowd.did(A, 5_000 + message / 10, sent(message));
  const drawnUpTo = (to: number) => draw({ to }, crowd).arrows.map(({ begin }) => begin.x);
  expect(drawnUpTo(10_000)).toEqual(drawnUpTo(9_000));
  expect(drawnUpTo(10_000).length / sentInAll).toBeCloseTo(0.5, 1);
});
