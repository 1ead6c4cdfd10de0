import { describe, expect, test } from 'vitest';
import { MAX_QUEUE_BYTES } from '#src/node/network/link-rule.ts';
import type { Delay } from '#src/node/network/memory-network.ts';
import { MAX_FRAME_BYTES } from '#src/node/wire/lane.ts';
import { rule } from '../../../../support/relative-error.ts';
import { Rig } from './rig.ts';

const LANES = ['stream', 'datagram'] as const;
const memory = (count = 2, delay: Delay = () => 1) => new Rig(count, { layer: 'bare', delay });

describe('delays', () => {
  test.each([
    ['datagrams overtake each other', 'datagram', ['#2 at 10', '#3 at 20', '#1 at 30']],
    ['the stream keeps its order', 'stream', ['#1 at 30', '#2 at 30', '#3 at 30']],
  ] as const)('the delay decides when a frame arrives: %s', (_what, lane, eventLog) => {
    const delays = [30, 10, 20];
    const rig = memory(2, () => delays.shift()!);
    const [a, b] = rig.nodes;
    for (const number of [1, 2, 3]) a.send(b, number, lane);
    rig.time.runFor(100);
    expect(b.eventLog).toEqual(eventLog);
  });

  test('a datagram that takes for ever is lost and takes no room; on the stream that is a bug', () => {
    const rig = memory(2, () => Infinity);
    const [a, b] = rig.nodes;
    for (let i = 0; i < 1_000; i++) expect(a.send(b, i, 'datagram', 16_000)).toBe('sent');
    expect(rig.time.runUntilQuiet(1)).toBe(true);
    expect(b.eventLog).toEqual([]);
    expect(() => a.send(b, 1, 'stream')).toThrow(RangeError);
  });

  test('the queue takes the named number of bytes, and room comes with arrivals', () => {
    const rig = memory();
    const [a, b] = rig.nodes;
    const sendLargest = () => a.send(b, 1, 'stream', MAX_FRAME_BYTES);
    for (let sent = 0; sent < MAX_QUEUE_BYTES; sent += MAX_FRAME_BYTES) expect(sendLargest()).toBe('sent');
    expect(a.send(b, 1)).toBe('overflow');
    rig.time.runFor(1);
    expect(sendLargest()).toBe('sent');
  });

  test('nobody hears anything within a call, nor of a link that is gone by then', () => {
    const rig = memory(2, () => 0);
    const [a, b] = rig.nodes;
    a.send(b, 1);
    rig.network.disconnect(a.bare, b.bare, 'cut');
    rig.link(0, 1);
    rig.network.disconnect(a.bare, b.bare, 'cut again');
    expect(b.eventLog).toEqual([]);
    rig.time.runFor(5);
    expect(b.eventLog).toEqual(['down at 0: cut']);
  });
});

describe('rules', () => {
  test('act in their direction alone, on both lanes, beside the network’s own delay', () => {
    const rig = memory();
    const [a, b] = rig.nodes;
    rig.setRules(rule({ latencyMs: 50 }));
    for (const lane of LANES) {
      a.send(b, 7, lane);
      b.send(a, 8, lane);
    }
    rig.time.runFor(1_000);
    expect(a.eventLog).toEqual(['#8 at 1', '#8 at 1']);
    expect(b.eventLog).toEqual(['#7 at 51', '#7 at 51']);
  });

  test('a blackhole leaves the link open and swallows its direction, what was on its way too', () => {
    const rig = memory(2, () => 20);
    const [a, b] = rig.nodes;
    a.send(b, 1);
    rig.setRules(rule({ blackhole: true }));
    expect([a.send(b, 2), b.send(a, 3)]).toEqual(['sent', 'sent']);
    rig.time.runFor(100);
    expect([a.eventLog, b.eventLog]).toEqual([['#3 at 20'], []]);
  });

  test('a state that is not newer changes nothing', () => {
    const { network, nodes } = memory();
    expect(network.setRules({ version: 5, rules: [] })).toBe(true);
    expect(network.setRules({ version: 5, rules: [rule({ cut: true })] })).toBe(false);
    expect(nodes[0].send(nodes[1], 1)).toBe('sent');
  });
});

describe('a cut', () => {
  /** Cuts both directions, as if the link were closed. */
  const severed = [rule({ cut: true }), rule({ cut: true }, 2, 1)];

  test('of one way lets nothing pass, on its way or sent later, and the sender knows; all passes back', () => {
    const rig = memory();
    const [a, b] = rig.nodes;
    a.send(b, 1);
    rig.setRules(rule({ cut: true }));
    expect([a.send(b, 2), b.send(a, 3)]).toEqual(['no-link', 'sent']);
    rig.time.runFor(10);
    rig.setRules();
    a.send(b, 4);
    rig.time.runFor(1);
    expect([a.eventLog, b.eventLog]).toEqual([['#3 at 1'], ['#4 at 11']]);
  });

  test('of both ways closes the link and keeps it closed, until one of them heals', () => {
    const rig = memory(3);
    const [a, b, c] = rig.nodes;
    rig.setRules(...severed);
    expect(a.send(b, 1)).toBe('no-link');
    rig.time.runFor(10);
    expect(rig.network.connect(a.bare, b.bare)).toBe(false);
    expect(a.bare.neighbours()).toEqual([c!.id]);
    rig.setRules(rule({ cut: true }, 2, 1));
    rig.time.runFor(0);
    for (const { eventLog } of [a, b]) expect(eventLog).toEqual(['down at 0: cut', 'up at 10']);
    expect(c!.eventLog).toEqual([]);
  });
});
