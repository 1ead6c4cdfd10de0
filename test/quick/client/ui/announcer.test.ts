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
  announcer.note('Otter', 'joined');
  expect(after(0)).toBe('Otter joined.');
  for (const name of ['Ibex', 'Tern']) announcer.note(name, 'joined');
  announcer.note('Lynx', 'left');
  expect(after(3_999)).toBe('Otter joined.');
  expect(after(1)).toBe('Ibex and Tern joined. Lynx left.');
  for (const name of ['Crow', 'Mole', 'Newt', 'Wren']) announcer.note(name, 'joined');
  expect(after(4_000)).toBe('4 nodes joined.');
});
