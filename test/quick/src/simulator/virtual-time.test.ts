import { describe, expect, test } from 'vitest';
import { MemoryDisk } from '#src/simulator/machine.ts';
import { Random } from '#src/node/runtime/random.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';

describe('time', () => {
  test('it stands at each call’s own moment, and at the end where it was told to stop', () => {
    const time = new VirtualTime();
    const called: string[] = [];
    const call = (name: string) => () => called.push(`${name} at ${time.now()}`);
    time.after(20, call('b'));
    time.at(10, call('a'));
    time.after(20, () => time.after(0, call('d')));
    time.after(20, call('c'));
    time.at(31, call('too late'));
    time.after(1, call('cancelled'))();
    time.runUntil(30);
    expect(called).toEqual(['a at 10', 'b at 20', 'c at 20', 'd at 20']);
    expect(time.now()).toBe(30);
    time.at(10, call('the past'));
    time.runFor(0);
    expect(called.at(-1)).toBe('the past at 30');
  });

  test('it is quiet when nothing more is due, and not while something renews itself', () => {
    const time = new VirtualTime();
    time.after(1_000, () => {});
    expect([time.runUntilQuiet(2_000), time.now()]).toEqual([true, 1_000]);
    const again = () => void time.after(300, again);
    again();
    expect([time.runUntilQuiet(1_000), time.now()]).toEqual([false, 2_000]);
  });
});

describe('chance', () => {
  const draw = (random: Random, count = 5) => Array.from({ length: count }, () => random.below(1_000));

  test('SIM-3 the same seed gives the same numbers, in every version of this program', () => {
    expect(draw(new Random(1))).toEqual([487, 744, 662, 3, 463]);
    expect(draw(new Random('a seed'))).not.toEqual(draw(new Random('b seed')));
  });

  test('SIM-3 a fork depends on seed and label alone, not on what was drawn', () => {
    const [one, other] = [new Random(1), new Random(1)];
    draw(other, 100);
    expect(draw(one.fork('loss'))).toEqual(draw(other.fork('loss')));
    expect(draw(one.fork('loss'))).not.toEqual(draw(one.fork('delay')));
  });
});

describe('a disk', () => {
  function diskOf(seed: number) {
    const time = new VirtualTime();
    const done: number[] = [];
    const disk = new MemoryDisk(time, new Random(seed), 100);
    for (let i = 0; i < 5; i++) {
      const batch = [`${i}`, 'last'].map((key) => ({ key, value: i }));
      disk.write(batch, () => done.push(i));
    }
    return { time, disk, done };
  }

  test('SIM-5 writes become durable in their order, each as a whole, until it is wiped', () => {
    const { time, disk, done } = diskOf(1);
    expect([...disk.load()]).toEqual([]);
    time.runFor(100);
    expect(done).toEqual([0, 1, 2, 3, 4]);
    expect(new Map(disk.load()).get('last')).toBe(4);
    disk.wipe();
    expect([...disk.load()]).toEqual([]);
  });

  test('SIM-5 a crash keeps the writes up to one of them, and tells nobody', () => {
    const kept = new Set<number>();
    for (let seed = 0; seed < 50; seed++) {
      const { time, disk, done } = diskOf(seed);
      disk.crash();
      time.runFor(1_000);
      expect(done).toEqual([]);
      const entries = new Map(disk.load());
      const count = entries.has('last') ? Number(entries.get('last')) + 1 : 0;
      expect(entries.size).toBe(count === 0 ? 0 : count + 1);
      kept.add(count);
    }
    expect(kept.size).toBe(6);
  });
});
