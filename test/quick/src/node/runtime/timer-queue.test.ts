import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TimerQueue, type Timer } from '#src/node/runtime/timer-queue.ts';

test('timers come out by deadline, equal ones as they were made, whatever is added and cancelled', async () => {
  const steps = fc.array(
    fc.oneof(
      // Mostly adds, so that the heap grows deep enough to reach all its branches.
      {
        weight: 6,
        arbitrary: fc.record({ do: fc.constant('add' as const), deadline: fc.nat(99) }),
      },
      { weight: 2, arbitrary: fc.record({ do: fc.constant('cancel' as const), which: fc.nat() }) },
      { weight: 1, arbitrary: fc.record({ do: fc.constant('take' as const), now: fc.nat(99) }) },
    ),
    { maxLength: 200, size: 'max' },
  );
  await fc.assert(
    fc.property(steps, (run) => {
      const queue = new TimerQueue();
      const made: Timer[] = [];
      let model: Timer[] = [];
      for (const step of run) {
        if (step.do === 'add') {
          const timer = queue.add(step.deadline, () => {});
          made.push(timer);
          model.push(timer);
          model.sort((a, b) => a.deadline - b.deadline || a.order - b.order);
        } else if (step.do === 'cancel' && made.length > 0) {
          const timer = made[step.which % made.length]!;
          queue.cancel(timer);
          model = model.filter((other) => other !== timer);
        } else if (step.do === 'take') {
          const expected = model[0] && model[0].deadline <= step.now ? model.shift() : undefined;
          expect(queue.takeDue(step.now)).toBe(expected);
        }
        expect(queue.size).toBe(model.length);
        expect(queue.nextDeadline).toBe(model[0]?.deadline ?? null);
      }
      const rest = model.map(() => queue.takeDue(Infinity));
      expect(rest.map((timer) => timer?.order)).toEqual(model.map(({ order }) => order));
    }),
  );
});

test('what a call adds waits for the next run, even if it is due', () => {
  const queue = new TimerQueue();
  const called: string[] = [];
  queue.add(1, () => {
    called.push('first');
    queue.add(5, () => called.push('added'));
  });
  queue.add(5, () => called.push('second'));
  queue.runDue(5);
  expect(called).toEqual(['first', 'second']);
  queue.runDue(5);
  expect(called).toEqual(['first', 'second', 'added']);
});

test('a timer cancelled by an earlier one of the same run is not called, nor any of a cleared queue', () => {
  const queue = new TimerQueue();
  queue.add(1, () => queue.cancel(second));
  const second = queue.add(2, () => expect.unreachable());
  queue.runDue(9);
  const old = queue.add(1, () => expect.unreachable());
  queue.clear();
  queue.add(99, () => {});
  for (const gone of [second, old]) queue.cancel(gone);
  queue.runDue(9);
  expect(queue.size).toBe(1);
});
