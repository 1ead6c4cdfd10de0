import { afterEach, expect, test, vi } from 'vitest';
import { Publisher, TICK_MS } from '#client/session/publishing/publisher.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each(['soon', 'publishNextFrame', 'start'] as const)('a stopped publisher stays stopped after %s()', (method) => {
  vi.useFakeTimers();
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => setTimeout(draw, 16));
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
  const draw = vi.fn();
  const publisher = new Publisher(draw);
  publisher.start();
  vi.advanceTimersByTime(TICK_MS);
  publisher.stop();

  publisher[method]();
  vi.advanceTimersByTime(10 * TICK_MS);

  expect(draw).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});
