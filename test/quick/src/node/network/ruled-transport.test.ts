import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MAX_QUEUE_BYTES } from '#src/node/network/link-rule.ts';
import { type RoomState } from '#src/room/room-state.ts';
import { GRACE_MS, labelled, MAX_UNREAD_BYTES } from '#src/node/network/ruled-transport.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { tries } from '../../../../support/tries.ts';
import { errorOf, rule } from '../../../../support/relative-error.ts';
import { numbered, Rig, type RigNode } from './rig.ts';

/** The conditions of the second node. */
const node = (faults: object) => [{ id: testNodeId(2), ...faults }];

/** Sends frames at regular intervals, then waits until all of them have arrived. */
function sendEvenly(rig: Rig, from: RigNode, to: RigNode, count: number): void {
  for (let i = 0; i < count; i++) {
    from.send(to, i, 'datagram');
    rig.time.runFor(1);
  }
  rig.time.runFor(1_000);
}

describe('what becomes of frames', () => {
  test('RULED-1 they leave when they are due, and what befalls them in silence is counted', () => {
    const rig = new Rig(2);
    const [a, b] = rig.nodes;
    rig.order({ rules: [rule({ latencyMs: 200, loss: 0.2, duplicate: 0.5, corrupt: 0.25 })] });
    for (let i = 0; i < 500; i++) expect(a.send(b, i)).toBe('sent');
    rig.time.runFor(1_000);
    const { lost, duplicated, corrupted } = a.ruled.counts(b.id);
    expect(errorOf(lost / 500, 0.2)).toBeLessThan(0.25);
    expect(b.heard).toHaveLength(500 - lost + duplicated);
    expect(new Set(b.heard.map(({ at }) => at))).toEqual(new Set([200]));
    const damaged = b.heard.filter(({ bytes }) => bytes.some((byte, i) => i > 3 && byte !== 0));
    expect(damaged.length).toBeGreaterThan(50);
    expect(corrupted).toBeGreaterThanOrEqual(damaged.length);
  });

  test('RULED-1 a blackhole swallows its direction, what waited included, and no other', () => {
    const rig = new Rig(3);
    const [a, b, c] = rig.nodes;
    rig.order({ rules: [rule({ latencyMs: 500 })] });
    a.send(b, 1);
    rig.order({ version: 2, rules: [rule({ blackhole: true })] });
    expect(a.send(b, 2)).toBe('sent');
    b.send(a, 3);
    a.send(c!, 4);
    rig.time.runFor(1_000);
    expect(rig.nodes.map(({ frames }) => frames)).toEqual([[3], [], [4]]);
    expect(a.ruled.counts(b.id).swallowed).toBe(2);
  });

  test('a link that closes drops what waited for it, and the next begins with an empty line', () => {
    const rig = new Rig(2);
    const [a, b] = rig.nodes;
    rig.order({ rules: [rule({ bytesPerSecond: 1_000, queueBytes: 50_000 })] });
    for (let i = 0; i < 20; i++) a.send(b, i, 'stream', 1_000);
    rig.unlink(0, 1);
    expect([a.send(b, 90), a.ruled.queuedBytes(b.id)]).toEqual(['no-link', 0]);
    rig.link(0, 1);
    rig.time.runFor(0);
    a.send(b, 99, 'stream', 1_000);
    rig.time.runFor(60_000);
    expect(b.eventLog.slice(-2)).toEqual(['up at 0', '#99 at 1000']);
  });

  test('a restricted node only has the neighbours that it’s given, and only its stream is held back', () => {
    const rig = new Rig(3);
    const [a, b, c] = rig.nodes;
    a.ruled.restrictTo(new Map([[b.id, 400]]));
    expect([a.send(b, 1), a.send(b, 2, 'datagram'), a.send(c!, 3), c!.send(a, 4)]).toEqual([
      'sent',
      'sent',
      'no-link',
      'sent',
    ]);
    rig.time.runFor(100);
    a.ruled.restrictTo(null);
    a.send(b, 5);
    rig.time.runFor(1_000);
    expect(a.eventLog).toEqual(['down at 0: unwanted', 'up at 100']);
    expect(b.eventLog).toEqual(['#2 at 0', '#1 at 400', '#5 at 400']);
  });

  test('what waits has a bound, and beyond it a sender hears overflow', () => {
    const rig = new Rig(2);
    const [a, b] = rig.nodes;
    rig.order({ rules: [rule({ latencyMs: 1_000 })] });
    const send = () => a.send(b, 1, 'stream', 1_000_000);
    for (let sent = 1_000_000; sent <= MAX_QUEUE_BYTES; sent += 1_000_000) expect(send()).toBe('sent');
    expect(send()).toBe('overflow');
    rig.time.runFor(2_000);
    expect(send()).toBe('sent');
  });

  test('where the transport beneath is full, the stream waits in order', () => {
    const rig = new Rig(2, { delay: () => 200 });
    const [a, b] = rig.nodes;
    rig.order({ rules: [rule({ latencyMs: 5 })] });
    for (let i = 0; i < 6; i++) {
      expect(a.send(b, i, 'stream', 900_000)).toBe('sent');
      rig.time.runFor(20);
    }
    a.send(b, 6);
    rig.time.runFor(1_000);
    expect(b.frames).toEqual([0, 1, 2, 3, 4, 5, 6]);
  });

  test('RULED-10 a node’s next incarnation hears nothing of what was meant for the one before', () => {
    const rig = new Rig(2);
    const [a, b] = rig.nodes;
    rig.order({ rules: [rule({ latencyMs: 100 }, 2, 1)], conditions: node({ slowMs: 500 }) });
    const talk = (number: number) => [a.send(b, number), b.send(a, number)];
    talk(1);
    rig.time.runFor(50);
    b.ruled.start(b);
    rig.time.runFor(5_000);
    talk(2);
    rig.time.runFor(5_000);
    expect([a.frames, b.frames]).toEqual([[2], [2]]);
  });
});

describe('a sender that does not obey', () => {
  /** Bypasses the sender's own rules, with any label. */
  const lie = (liar: RigNode, to: RigNode, label: number, bytes = 100) =>
    liar.bare.send(to.id, labelled(numbered(0, bytes), label), 'stream');

  test('a tab without rules puts no label in front, and nothing of it comes in', () => {
    const rig = new Rig(2);
    const [liar, b] = rig.nodes;
    liar.bare.send(b.id, Uint8Array.of(1, ...numbered(0)), 'stream');
    liar.bare.send(b.id, Uint8Array.of(0, 0, 0), 'datagram');
    rig.time.runFor(1);
    expect([b.frames, b.ruled.counts(liar.id).refused.unlabelled]).toEqual([[], 2]);
  });

  test.each([{ cut: true }, { blackhole: true }])(
    'RULED-5 nothing of it comes through %j, whatever its label',
    (faults) => {
      const rig = new Rig(2);
      const [liar, b] = rig.nodes;
      rig.order({ version: 7, rules: [rule(faults)] }, [b]);
      for (const label of [0, 6, 7, 8]) lie(liar, b, label);
      rig.time.runFor(1);
      const { cut, blackhole } = b.ruled.counts(liar.id).refused;
      expect([b.frames, cut + blackhole]).toEqual([[], 4]);
    },
  );

  const slow = { version: 3, rules: [rule({ latencyMs: 10 })] };

  test('who has not taken the network that changed this direction is refused after a grace', () => {
    const rig = new Rig(2);
    const [late, b] = rig.nodes;
    rig.order(slow, [b]);
    late.send(b, 1);
    rig.time.runFor(GRACE_MS + 1);
    late.send(b, 2);
    rig.order(slow, [late]);
    late.send(b, 3);
    rig.time.runFor(100);
    expect(b.frames).toEqual([1, 3]);
    expect(b.ruled.counts(late.id).refused.outdated).toBe(1);
  });

  const elsewhere = { version: 9, rules: [...slow.rules, rule({ loss: 1 }, 3, 2)] };
  type Documents = Partial<RoomState>[];
  test.each<[string, Documents, Documents]>([
    ['where the rule was lifted again', [], [slow, { version: 4 }]],
    ['where only another direction has changed', [slow], [slow, elsewhere]],
    ['where the sender heard first', [{ ...slow, version: 4 }], [slow]],
  ])('nobody is refused %s', (_where, ofSender, ofReceiver) => {
    const rig = new Rig(2);
    const [a, b] = rig.nodes;
    for (const roomState of ofSender) rig.order(roomState, [a]);
    for (const roomState of ofReceiver) rig.order(roomState, [b]);
    rig.time.runFor(2 * GRACE_MS);
    a.send(b, 1);
    rig.time.runFor(100);
    expect(b.frames).toEqual([1]);
  });

  test('one that labels rightly and does not wait is held to the rate in the long run', () => {
    const rig = new Rig(2);
    const [liar, b] = rig.nodes;
    rig.order({ rules: [rule({ bytesPerSecond: 50_000 })] }, [b]);
    const seconds = 180;
    for (let second = 0; second < seconds; second++) {
      lie(liar, b, 1, 200_000);
      rig.time.runFor(1_000);
    }
    // Up to a minute's worth may come at once, and whatever is on its way.
    const allowed = 50_000 * 1.1 * (seconds + 60) + MAX_QUEUE_BYTES + 200_000;
    expect(b.heard.length * 200_000).toBeLessThanOrEqual(allowed);
    expect(b.ruled.counts(liar.id).refused['too-fast']).toBe(seconds - b.heard.length);
  });
});

describe('conditions of a node', () => {
  test('a node that omits to send or to receive loses that share, and no more', () => {
    for (const field of ['sendOmission', 'receiveOmission']) {
      const rig = new Rig(2);
      const [a, b] = rig.nodes;
      rig.order({ conditions: node({ [field]: 0.3 }) });
      const [from, to] = field === 'sendOmission' ? [b, a] : [a, b];
      sendEvenly(rig, from, to, 1_000);
      sendEvenly(rig, to, from, 100);
      const missing = 1_000 - to.heard.length;
      expect(errorOf(missing / 1_000, 0.3)).toBeLessThan(0.1);
      expect(from.heard).toHaveLength(100);
      const { unsent, unheard } = b.ruled.counts(a.id);
      expect([unsent, unheard]).toEqual(field === 'sendOmission' ? [missing, 0] : [0, missing]);
    }
  });

  test('a slow node reads one frame at a time, in order, and all at once when it is slow no more', () => {
    const rig = new Rig(2);
    const [a, b] = rig.nodes;
    rig.order({ conditions: node({ slowMs: 100 }) });
    for (let i = 0; i < 5; i++) a.send(b, i);
    rig.time.runFor(250);
    rig.order({ version: 2 });
    rig.time.runFor(1);
    expect(b.eventLog).toEqual(['#0 at 100', '#1 at 200', '#2 at 250', '#3 at 250', '#4 at 250']);
  });

  test('what waits to be read has a bound, and goes with its link', () => {
    const rig = new Rig(3);
    const [a, b, c] = rig.nodes;
    rig.order({ conditions: node({ slowMs: 100 }) });
    const room = Math.floor(MAX_UNREAD_BYTES / 100_000);
    for (let i = 0; i < room + 3; i++) a.send(b, i, 'stream', 100_000);
    c!.send(b, 99);
    rig.time.runFor(10);
    expect(b.ruled.counts(a.id).unread).toBe(3);
    rig.unlink(0, 1);
    rig.time.runFor(10_000);
    expect(b.frames).toEqual([99]);
  });
});

/** Rules that replace each other, all for the same direction. */
const phases = fc.array(
  fc.record(
    {
      latencyMs: fc.integer({ min: 20, max: 300 }),
      loss: fc.constantFrom(0.1, 0.5),
      duplicate: fc.constantFrom(0.2, 1),
      reorder: fc.constantFrom(0.3),
      bytesPerSecond: fc.integer({ min: 5_000, max: 100_000 }),
    },
    { requiredKeys: ['latencyMs'] },
  ),
  { minLength: 1, maxLength: 6 },
);

test('RULED-1 whatever the rules are, the stream keeps its order and no honest frame is refused', async () => {
  await fc.assert(
    fc.property(phases, fc.integer(), (all, seed) => {
      const rig = new Rig(2, { seed: String(seed), delay: () => 3 });
      const [a, b] = rig.nodes;
      let number = 0;
      all.forEach((faults, phase) => {
        const change = { version: phase + 1, rules: [rule(faults)] };
        // The receiver gets the new rules first, and the sender a second later.
        rig.order(change, [b]);
        for (let i = 0; i < 100; i++) {
          if (i === 50) rig.order(change, [a]);
          a.send(b, number++, 'stream', 200);
          rig.time.runFor(20);
        }
      });
      rig.time.runFor(120_000);
      expect(b.frames).toEqual(b.frames.toSorted((x, y) => x - y));
      const { lost, overflowed, duplicated } = a.ruled.counts(b.id);
      expect(b.frames).toHaveLength(number - lost - overflowed + duplicated);
    }),
    { numRuns: tries(8, 100) },
  );
});
