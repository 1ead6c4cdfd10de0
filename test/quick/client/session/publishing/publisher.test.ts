import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { MAX_GAP_MS, Publisher, REFRESH_EVERY_MS } from '#client/session/publishing/publisher.ts';

const FRAME_MS = 16;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => setTimeout(draw, FRAME_MS));
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each(['publishSoon', 'publishNextFrame', 'start'] as const)(
  'a stopped publisher stays stopped after %s()',
  (method) => {
    const draw = vi.fn();
    const publisher = new Publisher(draw);
    publisher.start();
    vi.advanceTimersByTime(REFRESH_EVERY_MS);
    publisher.stop();

    publisher[method]();
    vi.advanceTimersByTime(10 * REFRESH_EVERY_MS);

    expect(draw).toHaveBeenCalledOnce();
    expect(vi.getTimerCount()).toBe(0);
  },
);

test.each([
  { firstMs: 100, thenMs: 1_000 },
  { firstMs: 1_000, thenMs: 100 },
])('a redraw can be moved from $firstMs ms to $thenMs ms', ({ firstMs, thenMs }) => {
  const draw = vi.fn();
  const publisher = new Publisher(draw);
  publisher.publishSoon(firstMs);

  publisher.reschedule(thenMs);
  publisher.publishSoon();

  vi.advanceTimersByTime(thenMs);
  expect(draw).not.toHaveBeenCalled();
  vi.advanceTimersByTime(FRAME_MS);
  expect(draw).toHaveBeenCalledOnce();
});

test('a page whose redraws are put off again and again is still drawn every two seconds', () => {
  const draw = vi.fn();
  const publisher = new Publisher(draw);

  for (let ms = 0; ms < 3.5 * MAX_GAP_MS; ms += 100) {
    publisher.reschedule(MAX_GAP_MS);
    vi.advanceTimersByTime(100);
  }

  expect(draw).toHaveBeenCalledTimes(3);
});
