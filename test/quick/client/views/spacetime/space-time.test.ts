import { expect, test } from 'vitest';
import { formatElapsed, ticksOf } from '#client/views/spacetime/time-axis.ts';
import { type SpaceTimeProps, SpaceTimeView } from '#client/views/spacetime/space-time.svelte.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder } from '../../../../support/traces/trace-builder.ts';

const nodes = ['Owl', 'Elk', 'Fox'].map((name, i) => ({ id: testNodeId(i), name }));
const [A, B, C] = [testNodeId(0), testNodeId(1), testNodeId(2)];

function viewOf(told: TraceBuilder, change: Partial<SpaceTimeProps> = {}) {
  const now = told.events.at(-1)!.at;
  let selected: TraceEvent | null = null;
  const onselect = (event: TraceEvent | null) => (selected = event);
  const props = { traceIndex: told.traceIndex(), traceVersion: 1, nodes, now, onselect, ...change };
  const view = new SpaceTimeView(() => ({ ...props, selected }));
  Object.assign(view, { width: 1_000, height: 300 });
  return { view, selected: () => selected };
}

function lesson(from = 10_000, to = 100_000): TraceBuilder {
  const told = new TraceBuilder();
  for (let at = from; at <= to; at += (to - from) / 100) told.did(A, at, { type: 'start' });
  return told;
}

test('zooming keeps the moment under the pointer where it is', () => {
  const { view } = viewOf(lesson());
  view.scrollBackByPx(2_000);
  for (const x of [0, 500, 1_000]) {
    const at = view.timeAt(x);
    view.zoomOutByFactor(0.7, x);
    expect(view.x(at)).toBeCloseTo(x, 6);
  }
});

test('a recording that is shorter than the picture fills it; one that has just begun starts at its left', () => {
  const { view } = viewOf(lesson(10_000, 10_200));
  expect([10_000, 10_200].map((time) => Math.round(view.x(time)))).toEqual([10, 990]);
  view.zoomInBySteps(-1);
  expect(view.x(10_000)).toBeCloseTo(10, 6);
});

test('a picture follows what happens until somebody moves it or selects an event, and follows again when asked', () => {
  const told = lesson();
  const { view } = viewOf(told);
  view.zoomInBySteps(1);
  expect([view.isFollowingPresent, view.to]).toEqual([true, 100_000]);
  view.scrollBackByPx(Infinity);
  expect([view.isFollowingPresent, Math.round(view.x(10_000))]).toEqual([false, 10]);
  view.followPresent(true);
  const event = told.events[5]!;
  view.bringIntoView(event);
  expect(view.isFollowingPresent).toBe(false);
  expect(view.from < event.at && event.at < view.to).toBe(true);
});

test('ticks are round, count from the first event, and are labelled as exactly as they need', () => {
  const [tick] = ticksOf({ from: 16_800, to: 21_000, x: (at) => at / 4 }, 10_000);
  expect(tick).toEqual({ x: 17_000 / 4, label: '7 s' });
  const short = ticksOf({ from: 0, to: 50, x: (at) => 5 * at }, 0);
  expect(short.map(({ label }) => label)).toEqual(['0 ms', '20 ms', '40 ms']);
  expect([20, 500, 5_000].map((step) => formatElapsed(65_540, step))).toEqual(['1:05.54', '1:05.5', '1:06']);
  expect(formatElapsed(3_725_000, 60_000)).toBe('1:02:05');
  const years = ticksOf({ from: 0, to: Date.now(), x: (at) => (1_000 * at) / Date.now() }, 0);
  expect(years.length).toBeLessThanOrEqual(12);
});

const TALK = new TraceBuilder()
  .did(A, 0, { type: 'start' })
  .did(B, 0, { type: 'start' })
  .annotate(A, 100, 'membership', 'beat', {})
  .did(A, 200, { type: 'send', to: B, protocol: 'gossip', kind: 'k', message: 1, bytes: 9 })
  .did(B, 260, { type: 'receive', from: A, protocol: 'gossip', message: 1, bytes: 9 })
  .annotate(B, 300, 'membership', 'verdict', {})
  .did(C, 300, { type: 'start' });
const [start, , beat, send, receive] = TALK.events as [...[TraceEvent, TraceEvent, TraceEvent, TraceEvent, TraceEvent]];
const shown = TALK.events.filter((event) => event !== beat);

test('heartbeats are not shown, but whom they make a node declare dead is', () => {
  expect(viewOf(TALK).view.events).toEqual(shown);
});

test('stepping passes every event once, also those of one moment, and back again', () => {
  const { view, selected } = viewOf(TALK);
  const walk = (by: 1 | -1) => {
    view.select(null);
    return shown.map(() => {
      view.stepToEvent(by);
      return selected();
    });
  };
  expect(walk(1)).toEqual(shown);
  view.stepToEvent(1);
  expect(selected()).toBe(shown.at(-1));
  expect(walk(-1)).toEqual(shown.toReversed());
});

test('right and left stay on a line; up and down lead to what is nearest in time on the next one', () => {
  const { view, selected } = viewOf(TALK);
  const after = (from: TraceEvent, act: () => void) => {
    view.select(from);
    act();
    return selected();
  };
  expect(after(start, () => view.stepToEvent(1, [A]))).toBe(send);
  expect(after(start, () => view.stepToEvent(-1, [A]))).toBe(start);
  expect(after(send, () => view.stepToRow(1))).toBe(receive);
  expect(after(send, () => view.stepToRow(-1))).toBe(send);
});

test('pointing finds the nearest event of the line, and nothing where nothing is near', () => {
  const { view } = viewOf(TALK);
  const pointed = (time: number, row: number) => view.eventAt({ x: view.x(time), y: view.y(row) + 3 });
  expect(pointed(258, 1)).toBe(receive);
  expect([pointed(150, 1), pointed(258, 3)]).toEqual([null, null]);
});
