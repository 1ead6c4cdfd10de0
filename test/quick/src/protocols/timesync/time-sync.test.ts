import { describe, expect, test } from 'vitest';
import { WINDOW_SAMPLES } from '#src/node/clocks/clock-sync.ts';
import { Random } from '#src/node/runtime/random.ts';
import {
  ANSWER_TIMEOUT_MS,
  MAX_ASKS_PER_SECOND,
  PERIOD_MS,
  timeSync,
  type TimeSync,
} from '#src/protocols/timesync/time-sync.ts';
import type { Cluster } from '#src/simulator/cluster.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { HOUR } from '../../../../support/simulated/true-time.ts';
import { annotationsOf, indexOf, sendsOf, tracedCluster } from '../../../../support/simulated/clusters.ts';

const MINUTE = 60_000;

/** An hour of virtual time, on a machine that may be busy. */
const LONG_TEST_MS = 30_000;

/**
 * A full mesh in virtual time.
 *
 * @param delay of messages from the node with this index
 */
function syncing(nodes: number, delay: (from: number) => Milliseconds = () => 5, seed = 'sync') {
  const cluster: Cluster<TimeSync> = tracedCluster({
    nodes,
    seed,
    links: [],
    delay: (sender) => delay(indexOf(cluster, sender)),
    protocols: (node) => node.add(timeSync),
  });
  const { time, members } = cluster;
  cluster.linkAll();

  const view = (a: number, b: number) => members[a]!.protocols.view(members[b]!.id)!;
  /** How far b's clock is really ahead of a's. */
  const truth = (a: number, b: number, clock: 'wallClock' | 'monotonic') =>
    members[b]![clock].now() - members[a]![clock].now();
  const annotations = (kind: string) => annotationsOf(cluster, kind).map(({ node, detail }) => ({ node, detail }));
  /** Everything that the first node has sent. */
  const asked = () => sendsOf(cluster, 0);
  return { cluster, time, members, view, truth, annotations, asked };
}

/** A school's Wi-Fi: usually a few milliseconds, and now and then a queue in one direction. */
function wifi(seed: string): () => Milliseconds {
  const random = new Random(seed);
  return () => 1 + random.next() ** 8 * 150;
}

describe('offset and error', () => {
  test('SYNC-1 equal ways: both clocks of every peer are known to the rounding of a date', () => {
    const { time, members, view, truth } = syncing(3);
    members[1]!.wallClock.setOffset(-4_321);
    members[1]!.monotonic.setRatePpm(50);
    time.runFor(MINUTE);
    members[1]!.monotonic.setRatePpm(0);
    time.runFor(2 * WINDOW_SAMPLES * PERIOD_MS);
    for (const [a, b] of [
      [0, 1],
      [1, 2],
      [2, 0],
    ] as const) {
      for (const clock of ['wallClock', 'monotonic'] as const) {
        const { offsetMs, errorMs } = view(a, b)[clock];
        expect(offsetMs).toBeCloseTo(truth(a, b, clock), 2);
        expect(errorMs).toBeGreaterThanOrEqual(5);
        // Half of the delay, plus the possible drift since the best sample.
        expect(errorMs).toBeLessThan(7);
      }
      expect(view(a, b).delayMs).toBeCloseTo(10, 2);
    }
  });

  test(
    'SYNC-2 the true offset is inside the error in every look at 20 random meshes',
    () => {
      let looks = 0;
      for (let seed = 0; seed < 20; seed++) {
        const random = new Random(`bounds ${seed}`);
        const { time, members, view, truth } = syncing(3, wifi(`w${seed}`), `bounds ${seed}`);
        const rate = () => (2 * random.next() - 1) * 100;
        for (const { wallClock } of members) wallClock.setOffset(random.next() * HOUR);
        for (let step = 0; step < 30; step++) {
          for (const { wallClock, monotonic } of members) {
            wallClock.setDriftPpm(rate());
            monotonic.setRatePpm(rate());
          }
          time.runFor(random.next() * 5_000);
          for (const [a, b] of [
            [0, 1],
            [1, 2],
            [2, 0],
          ] as const) {
            if (members[a]!.protocols.view(members[b]!.id) === undefined) continue;
            for (const clock of ['wallClock', 'monotonic'] as const) {
              const { offsetMs, errorMs, asAssumed } = view(a, b)[clock];
              looks += 1;
              const wrong = Math.abs(offsetMs - truth(a, b, clock));
              if (wrong > errorMs + 0.002 || !asAssumed) {
                expect.unreachable(`seed ${seed}: ${clock} is off by ${wrong}, said ${errorMs}`);
              }
            }
          }
        }
      }
      expect(looks).toBeGreaterThan(2_500);
    },
    LONG_TEST_MS,
  );

  test('SYNC-2 beyond the assumed drift the bound is broken, and the peer’s clock is said not to be as assumed', () => {
    const network = { delay: 5 };
    const { time, members, view, truth } = syncing(2, () => network.delay);
    time.runFor(10 * PERIOD_MS);
    members[1]!.monotonic.setRatePpm(5_000);
    // From now on, every sample is worse than the last good one, which drift makes wrong.
    network.delay = 100;
    time.runFor((WINDOW_SAMPLES / 2) * PERIOD_MS);
    const { offsetMs, errorMs } = view(0, 1).monotonic;
    expect(Math.abs(offsetMs - truth(0, 1, 'monotonic'))).toBeGreaterThan(errorMs);
    time.runFor(5 * MINUTE);
    expect(view(0, 1).monotonic.asAssumed).toBe(false);
    expect(view(0, 1).wallClock.asAssumed).toBe(true);
  });

  test('the sample of least delay beats the mean of all', () => {
    const { time, members, view, truth, annotations } = syncing(2, wifi('mean'));
    members[1]!.wallClock.setOffset(777);
    const errors: number[] = [];
    time.runFor(20 * PERIOD_MS);
    for (let second = 0; second < 600; second++) {
      time.runFor(PERIOD_MS);
      errors.push(Math.abs(view(0, 1).wallClock.offsetMs - truth(0, 1, 'wallClock')));
    }
    const mean = (values: readonly number[]) => values.reduce((a, b) => a + b) / values.length;
    // The error of a single sample: half the difference between its two directions.
    const random = wifi('mean');
    const singles = Array.from({ length: 600 }, () => {
      const [there, back] = [random(), random()];
      return Math.abs(there - back) / 2;
    });
    expect(mean(errors)).toBeLessThan(mean(singles) / 5);
    expect(annotations('offset').length).toBeGreaterThan(250);
  });
});

describe('the exercise: measure the drift', () => {
  test('each tab sees the others’ drift in ppm and in ms a day', () => {
    const { time, members, view } = syncing(4, wifi('drift'));
    const ppm = [0, 37, -80, 12];
    members.forEach(({ wallClock, monotonic }, i) => {
      wallClock.setDriftPpm(ppm[i]!);
      monotonic.setRatePpm(ppm[i]!);
    });
    time.runFor(10 * MINUTE);
    for (const a of [0, 1, 2, 3]) {
      for (const b of [0, 1, 2, 3].filter((other) => other !== a)) {
        for (const clock of ['wallClock', 'monotonic'] as const) {
          const { driftPpm, driftMsPerDay, driftErrorPpm } = view(a, b)[clock];
          const wrong = Math.abs(driftPpm! - (ppm[b]! - ppm[a]!));
          expect(wrong).toBeLessThanOrEqual(driftErrorPpm! + 0.02);
          expect(wrong).toBeLessThan(2);
          expect(driftErrorPpm).toBeLessThan(10);
          expect(driftMsPerDay).toBeCloseTo(driftPpm! * 86.4, 6);
        }
      }
    }
  });
});

describe('jumps', () => {
  test('a peer’s jump is recorded, and the offset is right again with its next answer', () => {
    const network = { delay: 5 };
    const { time, members, view, truth, annotations } = syncing(2, () => network.delay);
    time.runFor(20 * PERIOD_MS);
    // Every sample from before the jump was better than the later ones.
    network.delay = 50;
    members[1]!.wallClock.jump(-2_500);
    time.runFor(3 * PERIOD_MS);
    expect(view(0, 1).wallClock.offsetMs).toBeCloseTo(truth(0, 1, 'wallClock'), 2);
    const [jump, ...more] = annotations('jump');
    expect(more).toEqual([]);
    expect(jump).toMatchObject({
      node: members[0]!.id,
      detail: { peer: members[1]!.id, clock: 'wall', byMs: expect.closeTo(-2_500, 2) },
    });
  });
});

describe('asking', () => {
  test('all are asked in turn, and no second sees more than the named questions', () => {
    const nodes = 2 * MAX_ASKS_PER_SECOND + 1;
    // Only the first node's messages arrive, so all that it sends are questions.
    const { time, asked } = syncing(nodes, (from) => (from === 0 ? 5 : Infinity));
    // The first gap began before anybody was there.
    time.runFor(3.4 * PERIOD_MS);
    expect(new Set(asked().map(({ to }) => to)).size).toBe(nodes - 1);
    const times = asked().map(({ monotonic }) => monotonic);
    for (const from of times) {
      const within = times.filter((at) => at >= from && at < from + 1_000);
      expect(within.length).toBeLessThanOrEqual(MAX_ASKS_PER_SECOND);
    }
  });

  test('a slow answer is waited for, and measured with its delay', () => {
    const { time, view, truth } = syncing(2, () => 1_200);
    time.runFor(10 * PERIOD_MS);
    const { delayMs, wallClock } = view(0, 1);
    expect(delayMs).toBeCloseTo(2_400, 2);
    expect(wallClock.offsetMs).toBeCloseTo(truth(0, 1, 'wallClock'), 2);
  });

  test('a lost question is given up after the named time, and its late answer is no measurement', () => {
    const network = { delay: Infinity };
    const { time, members, asked } = syncing(2, () => network.delay);
    time.runFor(ANSWER_TIMEOUT_MS);
    expect(asked()).toHaveLength(1);
    time.runFor(2 * PERIOD_MS);
    expect(asked()).toHaveLength(2);
    const { protocols: protocol, id } = members[0]!;
    const readings = { received: 0, answered: 0 };
    for (const number of [1, 99]) {
      protocol.receive(members[1]!.id, { type: 'answer', number, monotonic: readings, wallClock: readings });
    }
    expect(protocol.views()).toEqual([]);
    network.delay = 5;
    time.runFor(ANSWER_TIMEOUT_MS + 2 * PERIOD_MS);
    expect(protocol.views()).toHaveLength(1);
    expect(members[1]!.protocols.view(id)).toBeDefined();
  });

  test('what was measured of a peer is forgotten when its link closes', () => {
    const { time, members, cluster } = syncing(2);
    time.runFor(5 * PERIOD_MS);
    cluster.unlink(0, 1);
    time.runFor(0);
    expect(members[0]!.protocols.views()).toEqual([]);
  });
});
