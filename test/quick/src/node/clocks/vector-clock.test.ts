import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compare, merge, tick } from '#src/node/clocks/vector-clock.ts';

test('CLOCK-2 vectors say what happened before what, as the chains of messages do', async () => {
  /** A node gets some earlier event, if there is one of that index, and then has an event of its own. */
  const steps = fc.array(fc.tuple(fc.nat(3), fc.nat(12)), { maxLength: 12 });
  await fc.assert(
    fc.property(steps, (all) => {
      const nodes = Array.from({ length: 4 }, () => ({ clock: new Map<number, number>(), past: new Set<number>() }));
      const events: typeof nodes = [];
      for (const [self, gottenIndex] of all) {
        const [{ clock, past }, gotten] = [nodes[self]!, events[gottenIndex]];
        if (gotten) merge(clock, gotten.clock);
        for (const index of [...(gotten?.past ?? []), events.length]) past.add(index);
        tick(clock, self);
        events.push({ clock: new Map(clock), past: new Set(past) });
      }
      for (const [i, a] of events.entries())
        for (const [j, b] of events.entries()) {
          const order = i === j ? 'equal' : b.past.has(i) ? 'before' : a.past.has(j) ? 'after' : 'concurrent';
          expect(compare(a.clock, b.clock)).toBe(order);
        }
    }),
  );
});
