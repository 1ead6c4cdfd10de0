import { describe, expect, test } from 'vitest';
import { baseTickOf } from '#src/node/clocks/event-clock.ts';
import { Node } from '#src/node/runtime/node.ts';
import { decodeFrame } from '#src/node/wire/frame.ts';
import { MAX_FRAME_BYTES } from '#src/node/wire/lane.ts';
import { echo, frameFrom, loneNode, TestEnvironment } from '../../../../support/simulated/lone-node.ts';
import { TEST_ROOM, testNodeId } from '../../../../support/node-ids.ts';
import { SlowDisk } from '../../../../support/simulated/slow-disk.ts';

const self = testNodeId(0);
const peer = testNodeId(1);

describe('clocks', () => {
  test('every event ticks, and the own entry counts the events of this incarnation', () => {
    const { environment, node, protocol } = loneNode(3);
    protocol.host.record('thought', { deep: true });
    protocol.host.send(peer, { text: 'hi' });
    node.up(peer);
    node.receive(peer, frameFrom());
    node.receive(peer, Uint8Array.of(9, 9, 9));
    node.down(peer, 'cut');
    node.stop();
    expect(environment.types()).toEqual(['start', 'annotation', 'send', 'up', 'receive', 'drop', 'down', 'stop']);
    environment.events.forEach((event, index) => {
      expect(event.sequence).toBe(index + 1);
      expect(event.vector[self]).toBe(baseTickOf(3) + event.sequence);
      expect(event).toMatchObject({ node: self, incarnation: 3, wallClockMs: 1_000_000, monotonic: 0 });
    });
    const lamports = environment.events.map(({ lamport }) => lamport);
    expect(lamports).toEqual([1, 2, 3, 4, 11, 12, 13, 14]);
  });

  test('NODE-2 a message carries the clocks of its sending', () => {
    const { environment, protocol } = loneNode(2);
    protocol.host.send(peer, { text: 'hi' });
    const decoded = decodeFrame(environment.sent[0]!.bytes, TEST_ROOM);
    const sending = environment.events.at(-1)!;
    expect(decoded).toMatchObject({
      ok: true,
      frame: {
        sender: self,
        incarnation: 2,
        protocol: 'echo',
        message: 1,
        lamport: sending.lamport,
        vector: { ids: [self], ticks: [sending.vector[self]] },
      },
    });
  });

  test('NODE-2 the stamp of a message is merged before its protocol sees it', () => {
    const { node, protocol } = loneNode();
    let seen = {};
    protocol.receive = () => (seen = node.clocks());
    node.receive(peer, frameFrom());
    expect(seen).toMatchObject({ lamport: 11, vector: { [self]: 2, [peer]: 4 } });
  });
});

describe('the lifecycle', () => {
  test('NODE-3 a protocol is started, told of links and messages, and stopped', () => {
    const { node, protocol } = loneNode();
    node.up(peer);
    node.receive(peer, frameFrom());
    node.down(peer, 'cut');
    node.stop();
    expect(protocol.calls).toEqual([
      ['start'],
      ['up', peer],
      ['heard', peer],
      ['receive', peer, 'hi'],
      ['down', peer],
      ['stop'],
    ]);
  });

  test('after stop no timer fires, nothing leaves and nothing is received', () => {
    const { environment, node, protocol } = loneNode();
    protocol.host.after(5, () => expect.unreachable('a timer fired after stop'));
    node.stop();
    const events = environment.events.length;
    environment.now = 10;
    node.wake();
    protocol.host.after(0, () => expect.unreachable('a timer was taken after stop'));
    node.wake();
    protocol.host.send(peer, { text: 'late' });
    protocol.host.record('late', {});
    node.receive(peer, frameFrom());
    node.up(peer);
    expect(environment.sent).toEqual([]);
    expect(environment.events).toHaveLength(events);
    expect(environment.wake).toBeNull();
    expect(protocol.calls.at(-1)).toEqual(['stop']);
  });

  test('what a protocol says as it is stopped still leaves', () => {
    const { environment, node, protocol } = loneNode();
    protocol.stop = () => protocol.host.send(peer, { text: 'bye' });
    node.stop();
    expect(environment.sent).toHaveLength(1);
  });

  test('a node lives once, and a protocol is added once, to one that lives', () => {
    const { node } = loneNode();
    expect(() => node.start()).toThrow();
    expect(() => node.add({ ...echo, name: 'late' })).toThrow(/extend/);
    node.stop();
    expect(() => node.extend(() => {})).toThrow(/ended/);
    expect(() => node.add({ ...echo, name: 'late' })).toThrow(/ended/);
    const fresh = new Node(new TestEnvironment());
    fresh.add(echo);
    expect(() => fresh.add(echo)).toThrow(/twice/);
    expect(() => fresh.add({ ...echo, name: 'No Name' })).toThrow(/name/);
    expect(() => fresh.add({ ...echo, name: 'other', version: 0 })).toThrow(/version/);
  });

  test('protocols join a running node together, or when its pause ends, and hear of open links', () => {
    const { node } = loneNode();
    node.up(peer);
    const late = node.extend(() => {
      const one = node.add({ ...echo, name: 'late' });
      expect(() => node.add({ ...echo, name: 'late' })).toThrow(/twice/);
      const other = node.add({ ...echo, name: 'late-too' });
      expect(one.calls).toEqual([]);
      return [one, other];
    });
    for (const { calls } of late) expect(calls).toEqual([['start'], ['up', peer]]);
    node.pause();
    const later = node.extend(() => node.add({ ...echo, name: 'later' }));
    expect(later.calls).toEqual([]);
    node.resume();
    expect(later.calls).toEqual([['start'], ['up', peer]]);
  });

  test('a protocol that is not run is told of with each frame, and at the start if the disk holds something of it', () => {
    const disk = new SlowDisk();
    const first = loneNode(1, disk);
    const late = first.node.extend(() => first.node.add({ ...echo, name: 'late' }));
    late.host.disk.put('words', 'kept');
    first.protocol.host.disk.put('words', 'kept too');
    disk.finishAll();
    first.node.crash();
    const { environment, node } = loneNode(2, disk);
    expect(environment.lacking).toEqual(['late']);
    node.receive(peer, frameFrom({ protocol: 'board' }));
    node.receive(peer, frameFrom({ protocol: 'late', message: 2 }));
    node.extend(() => node.add({ ...echo, name: 'late' }));
    node.receive(peer, frameFrom({ protocol: 'late', message: 3 }));
    node.receive(peer, frameFrom({ protocol: 'late', protocolVersion: 2, message: 4 }));
    expect(environment.lacking).toEqual(['late', 'board', 'late']);
  });
});

describe('timers', () => {
  test('a timer fires once, when its time has come; the node asks to be woken for the earliest', () => {
    const { environment, node, protocol } = loneNode();
    const fired: number[] = [];
    protocol.host.after(100, () => fired.push(environment.now));
    const cancel = protocol.host.after(20, () => expect.unreachable());
    expect(environment.wake).toBe(20);
    cancel();
    expect(environment.wake).toBe(100);
    for (const now of [99, 100, 101]) {
      environment.now = now;
      node.wake();
    }
    expect(fired).toEqual([100]);
  });

  test('what throws is not swallowed, and does not keep other timers from their wake-up', () => {
    const { environment, node, protocol } = loneNode();
    const fired: string[] = [];
    protocol.host.after(1, () => {
      throw new Error('a bug');
    });
    protocol.host.after(2, () => fired.push('second'));
    environment.now = 2;
    expect(() => node.wake()).toThrow('a bug');
    expect(environment.wake).toBe(2);
    node.wake();
    expect(fired).toEqual(['second']);
  });

  test('a protocol that leaks timers, or waits for no number, is stopped', () => {
    const { protocol } = loneNode();
    expect(() => protocol.host.after(NaN, () => {})).toThrow(RangeError);
    expect(() => {
      for (;;) protocol.host.after(1, () => {});
    }).toThrow(/timers/);
  });
});

describe('sending', () => {
  test.each(['no-link', 'overflow', 'too-large'] as const)(
    'a send that ends in %s is a drop event and no exception',
    (outcome) => {
      const { environment, node, protocol } = loneNode();
      environment.outcome = outcome;
      protocol.host.send(peer, { text: 'hi' });
      expect(environment.events.at(-1)).toMatchObject({ type: 'drop', peer, reason: outcome });
      expect(node.metrics()['echo']).toMatchObject({
        messagesSent: 0,
        bytesSent: 0,
        dropped: { [outcome]: 1 },
      });
    },
  );

  test('a message beyond the largest frame never reaches the transport', () => {
    const { environment, protocol } = loneNode();
    protocol.host.send(peer, { text: 'x'.repeat(MAX_FRAME_BYTES) });
    expect(environment.sent).toEqual([]);
    expect(environment.events.at(-1)).toMatchObject({ type: 'drop', reason: 'too-large' });
  });

  test('a frame larger than a datagram goes on the stream, whatever its lane', () => {
    const { environment, protocol } = loneNode();
    protocol.host.send(peer, { text: 'short' });
    protocol.host.send(peer, { text: 'x'.repeat(20_000) });
    expect(environment.sent.map(({ lane }) => lane)).toEqual(['datagram', 'stream']);
  });
});
