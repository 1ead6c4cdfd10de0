import { beforeEach, expect, test } from 'vitest';
import { Playback } from '#client/session/replay/playback.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder } from '../../../../support/traces/trace-builder.ts';

let now = 0;
let playback: Playback;

beforeEach(() => {
  const told = new TraceBuilder();
  for (const at of [100, 200, 200, 450, 1_100]) told.did(testNodeId(0), at, { type: 'start' });
  playback = new Playback(told.traceIndex(), () => now);
});

/** The position after this long, and whether it plays. */
function after(ms: number): [number, boolean] {
  now += ms;
  return [playback.position, playback.isPlaying];
}

test('it moves with time while it plays, at its speed, to the end and again', () => {
  expect(after(50)).toEqual([100, false]);
  playback.play();
  expect(after(50)).toEqual([150, true]);
  playback.pause();
  expect(after(50)).toEqual([150, false]);
  playback.play();
  playback.setSpeed(4);
  expect(after(50)).toEqual([350, true]);
  playback.setSpeed(0.25);
  expect(after(40)).toEqual([360, true]);
  expect(after(5_000)).toEqual([1_100, false]);
  playback.play();
  expect(after(40)).toEqual([110, true]);
});

test('it can be put anywhere within, and goes on from there', () => {
  playback.play();
  playback.seek(900);
  expect(after(10)).toEqual([910, true]);
  playback.seek(99_999);
  expect(playback.position).toBe(1_100);
  playback.seek(-1);
  expect(playback.position).toBe(100);
});

test('it steps from event to event, and stands there', () => {
  playback.play();
  const steps = ([1, 1, 1, 1, -1, -1, -1, -1] as const).map((direction) => {
    playback.step(direction);
    return playback.position;
  });
  expect(steps).toEqual([200, 450, 1_100, 1_100, 450, 200, 100, 100]);
  expect(playback.isPlaying).toBe(false);
});
