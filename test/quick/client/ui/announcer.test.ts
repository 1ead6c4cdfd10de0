import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Announcer } from '#client/ui/announcer.svelte.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('an announcer says the first event at once, then gathers what follows; of many it says how many', () => {
  const announcer = new Announcer();
  const after = (ms: number) => {
    vi.advanceTimersByTime(ms);
    return announcer.sentence;
  };
  announcer.announce('Otter', 'joined');
  const first = after(0);
  expect(first).toMatchInlineSnapshot(`"Otter joined."`);
  for (const name of ['Ibex', 'Tern']) announcer.announce(name, 'joined');
  announcer.announce('Lynx', 'left');
  expect(after(3_999)).toBe(first);
  expect(after(1)).toMatchInlineSnapshot(`"Ibex and Tern joined. Lynx left."`);
  for (const name of ['Crow', 'Mole', 'Newt', 'Wren']) announcer.announce(name, 'joined');
  expect(after(4_000)).toMatchInlineSnapshot(`"4 nodes joined."`);
});
