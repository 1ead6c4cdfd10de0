import { describe, expect, test } from 'vitest';
import {
  MAX_ENTRIES,
  MAX_HELD_BYTES,
  MAX_KEY_LENGTH,
  MAX_VALUE_BYTES,
  MIN_LAMPORT_RESERVATION,
} from '#src/node/runtime/outbox.ts';
import { MAX_TRUSTED_TIME } from '#src/node/clocks/lamport-clock.ts';
import { frameFrom, loneNode } from '../../../../support/simulated/lone-node.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { SlowDisk } from '../../../../support/simulated/slow-disk.ts';

const peer = testNodeId(1);
const other = testNodeId(2);

/** A node whose disk is idle: what it reserved at its start is durable. */
function storingNode(incarnation = 1, disk = new SlowDisk()) {
  const lone = loneNode(incarnation, disk);
  disk.finishAll();
  return { ...lone, disk, host: lone.protocol.host };
}

describe('store before send', () => {
  test('STORE-1 what a step sends leaves only when all that it stored is durable, in either order', () => {
    const { environment, node, protocol, disk, host } = storingNode();
    protocol.receive = () => {
      host.send(peer, { text: 'before' });
      host.disk.put('a', 1);
      host.disk.put('b', 2);
      host.send(peer, { text: 'after' });
    };
    node.receive(peer, frameFrom());
    expect(environment.sent).toEqual([]);
    expect(disk.waiting).toEqual([['echo/a', 'echo/b']]);
    disk.finishOne();
    expect(environment.sent).toHaveLength(2);
  });

  test('STORE-2 a later step’s message waits behind it, wherever it goes', () => {
    const { environment, disk, host } = storingNode();
    host.disk.put('a', 1);
    host.send(other, { text: 'I have a' });
    expect(environment.sent).toEqual([]);
    host.disk.put('b', 1);
    host.send(peer, { text: 'I have b' });
    disk.finishOne();
    expect(environment.sent.map(({ to }) => to)).toEqual([other]);
    disk.finishOne();
    expect(environment.sent.map(({ to }) => to)).toEqual([other, peer]);
  });

  test('a crash loses what was not durable, and what depended on it is never sent', () => {
    const { environment, node, disk, host } = storingNode();
    host.disk.put('a', 1);
    host.send(peer, { text: 'I have a' });
    host.disk.whenDurable(() => expect.unreachable('told of a write that was lost'));
    node.crash();
    disk.finishAll();
    expect(environment.sent).toEqual([]);
    expect(environment.events.at(-1)!.type).toBe('crash');
    expect(environment.events.some(({ type }) => type === 'send')).toBe(false);
  });

  test('the next incarnation finds what was durable and nothing else', () => {
    const { node, disk, host } = storingNode();
    host.disk.put('a', { list: [1] });
    disk.finishAll();
    host.disk.put('a', 'lost');
    host.disk.put('b', 'lost');
    node.crash();
    disk.crash();
    const next = storingNode(2, disk);
    expect(next.host.disk.get('a')).toEqual({ list: [1] });
    expect(next.host.disk.keys()).toEqual(['a']);
    expect(next.environment.types().slice(0, 2)).toEqual(['start', 'restart']);
  });

  test('who asks is told when all up to the end of the step is durable', () => {
    const { node, disk, host } = storingNode();
    let told = 0;
    node.step(() => {
      host.disk.whenDurable(() => (told += 1));
      host.disk.put('a', 1);
    });
    expect(told).toBe(0);
    disk.finishOne();
    expect(told).toBe(1);
    host.disk.whenDurable(() => (told += 1));
    expect(told).toBe(2);
  });

  test('what waits for a disk that hangs has a limit: messages and answers are dropped, writes kept', () => {
    const { environment, node, disk, host } = storingNode();
    host.disk.put('a', 1);
    const text = 'x'.repeat(1_000_000);
    const count = Math.ceil(MAX_HELD_BYTES / 1_000_000);
    for (let i = 0; i < count; i++) host.send(peer, { text });
    expect(node.metrics()['echo']!.dropped).toEqual({ overflow: 1 });
    for (let waits = true; waits;) waits = host.disk.whenDurable(() => {});
    node.step(() => {
      host.disk.put('b', 2);
      expect(host.disk.whenDurable(() => expect.unreachable('it was dropped'))).toBe(false);
    });
    const dropped = { peer: environment.self, protocol: 'echo', reason: 'overflow' };
    expect(environment.events.findLast(({ type }) => type === 'drop')).toMatchObject(dropped);
    disk.finishAll();
    expect(environment.sent).toHaveLength(count - 1);
    expect(disk.durable.get('echo/b')).toBe(2);
    expect(host.disk.whenDurable(() => {})).toBe(true);
    node.crash();
    expect(host.disk.whenDurable(() => expect.unreachable('it has ended'))).toBe(false);
  });
});

describe('what is stored', () => {
  test('is a copy, both ways, and is deleted', () => {
    const { disk, host } = storingNode();
    const value = { list: [1] };
    host.disk.put('a', value);
    value.list.push(2);
    expect(host.disk.get('a')).toEqual({ list: [1] });
    (host.disk.get('a') as { list: number[] }).list.push(3);
    expect(host.disk.get('a')).toEqual({ list: [1] });
    host.disk.delete('a');
    expect([host.disk.get('a'), host.disk.keys()]).toEqual([undefined, []]);
    disk.finishAll();
    expect([...disk.durable.keys()]).toEqual(['/lamport']);
  });

  test('has limits with names', () => {
    const { host } = storingNode();
    expect(() => host.disk.put('k'.repeat(MAX_KEY_LENGTH), 1)).toThrow(/key/);
    expect(() => host.disk.put('a', 'x'.repeat(MAX_VALUE_BYTES))).toThrow(/bytes/);
    expect(() => host.disk.put('a', NaN)).toThrow(/JSON/);
    // One entry belongs to the node itself.
    for (let i = 1; i < MAX_ENTRIES; i++) host.disk.put(`${i}`, i);
    expect(() => host.disk.put('more', 1)).toThrow(`${MAX_ENTRIES} entries`);
    host.disk.put('1', 'again');
  });
});

describe('Lamport over a restart', () => {
  test('STORE-7 the clock of a later incarnation begins above all that left an earlier one', () => {
    const { environment, node, disk, host } = storingNode();
    node.receive(peer, frameFrom({ lamport: 5_000_000 }));
    disk.finishAll();
    host.send(peer, { text: 'high' });
    const high = environment.events.at(-1)!.lamport;
    node.crash();
    disk.crash();
    expect(high).toBeGreaterThan(5_000_000);
    expect(loneNode(2, disk).environment.events[0]!.lamport).toBeGreaterThan(high);
  });

  test('STORE-7 a message above what is durably reserved waits for the reservation', () => {
    const { environment, node, disk, host } = storingNode();
    node.receive(peer, frameFrom({ lamport: 5 * MIN_LAMPORT_RESERVATION }));
    host.send(peer, { text: 'high' });
    expect(environment.sent).toEqual([]);
    disk.finishOne();
    expect(environment.sent).toHaveLength(1);
  });

  test('STORE-7 a neighbour that drives the clock up can’t silence this node', () => {
    const { environment, node, disk, host } = storingNode();
    node.receive(peer, frameFrom({ lamport: Number.MAX_SAFE_INTEGER }));
    node.receive(peer, frameFrom({ lamport: MAX_TRUSTED_TIME }));
    disk.finishAll();
    for (let times = 1; times < 500; times++)
      node.receive(peer, frameFrom({ lamport: MAX_TRUSTED_TIME + times * 9_000_000 }));
    host.send(peer, { text: 'still here' });
    expect(environment.sent).toHaveLength(1);
  });
});
