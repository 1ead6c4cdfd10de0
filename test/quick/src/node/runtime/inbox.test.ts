import { describe, expect, test } from 'vitest';
import { MAX_GARBAGE_FRAMES, GARBAGE_WINDOW_MS, QUARANTINE_MS } from '#src/node/runtime/inbox.ts';
import { parseRoomCode } from '#src/node/vocabulary.ts';
import { MAX_FRAME_BYTES } from '#src/node/wire/lane.ts';
import { frameFrom, loneNode } from '../../../../support/simulated/lone-node.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const peer = testNodeId(1);

function damaged(): Uint8Array {
  const frame = frameFrom();
  frame[frame.length - 1]! ^= 1;
  return frame;
}

describe('checks on arrival', () => {
  const otherRoom = frameFrom({}, {}, parseRoomCode('WXY346'));
  const poisoned = frameFrom({}, JSON.parse('{"__proto__":1}'));
  test.each<[reason: string, by: string, Uint8Array]>([
    ['too-large', '?', new Uint8Array(MAX_FRAME_BYTES + 1)],
    ['malformed', '?', new Uint8Array(3)],
    ['version', '?', frameFrom().with(0, 99)],
    ['checksum', '?', damaged()],
    ['other-room', '?', otherRoom],
    ['impostor', '?', frameFrom({ sender: testNodeId(2) })],
    ['unknown-protocol', '?', frameFrom({ protocol: 'new' })],
    ['version', 'echo', frameFrom({ protocolVersion: 2 })],
    ['schema', 'echo', frameFrom({}, { text: 5 })],
    ['malformed', 'echo', poisoned],
  ])('INBOX-2 INBOX-5 %s is counted, traced and not delivered', (reason, by, bytes) => {
    const { environment, node, protocol } = loneNode();
    node.receive(peer, bytes);
    expect(protocol.calls).toEqual([['start']]);
    expect(environment.events.at(-1)).toMatchObject({ type: 'drop', peer, protocol: by, reason });
    expect(node.metrics()[by]!.dropped).toEqual({ [reason]: 1 });
    expect(node.clocks().vector).not.toHaveProperty(peer);
  });

  test('a frame of an older incarnation is stale once a newer one was seen', () => {
    const { environment, node, protocol } = loneNode();
    node.receive(peer, frameFrom({ incarnation: 2 }));
    node.receive(peer, frameFrom({ incarnation: 1 }));
    expect(environment.events.at(-1)).toMatchObject({ type: 'drop', reason: 'stale-incarnation' });
    node.receive(peer, frameFrom({ incarnation: 2, message: 2 }));
    expect(protocol.calls.filter(([call]) => call === 'receive')).toHaveLength(2);
  });

  test('INBOX-2 an impostor does not raise the incarnation of the one it claims to be', () => {
    const { node, protocol } = loneNode();
    node.receive(testNodeId(2), frameFrom({ incarnation: 8 }));
    node.receive(peer, frameFrom({ incarnation: 1 }));
    expect(protocol.calls.at(-1)).toEqual(['receive', peer, 'hi']);
  });
});

describe('quarantine', () => {
  test('NODE-5 garbage beyond the limit silences a peer for a time, and the trace shows it', () => {
    const { environment, node, protocol } = loneNode();
    for (let i = 0; i < MAX_GARBAGE_FRAMES; i++) node.receive(peer, damaged());
    expect(environment.types()).not.toContain('quarantine');
    node.receive(peer, damaged());
    expect(environment.events.at(-1)).toMatchObject({
      type: 'quarantine',
      peer,
      untilMonotonic: QUARANTINE_MS,
    });

    const events = environment.events.length;
    environment.now = QUARANTINE_MS - 1;
    node.receive(peer, frameFrom());
    expect(protocol.calls).toEqual([['start']]);
    expect(environment.events).toHaveLength(events);
    expect(node.metrics()['?']!.dropped).toMatchObject({ quarantined: 1 });

    node.receive(testNodeId(2), frameFrom({ sender: testNodeId(2) }));
    expect(protocol.calls.at(-1)).toEqual(['receive', testNodeId(2), 'hi']);
    environment.now = QUARANTINE_MS;
    node.receive(peer, frameFrom());
    expect(protocol.calls.at(-1)).toEqual(['receive', peer, 'hi']);
  });

  test('NODE-5 the same garbage spread over a longer time is only counted', () => {
    const { environment, node } = loneNode();
    for (let i = 0; i < 3 * MAX_GARBAGE_FRAMES; i++) {
      environment.now += (1.1 * GARBAGE_WINDOW_MS) / MAX_GARBAGE_FRAMES;
      node.receive(peer, damaged());
    }
    expect(environment.types()).not.toContain('quarantine');
  });

  test('NODE-5 what a correct peer may send is no garbage: unknown protocols, older incarnations', () => {
    const { environment, node } = loneNode();
    node.receive(peer, frameFrom({ incarnation: 2 }));
    for (let i = 0; i < 2 * MAX_GARBAGE_FRAMES; i++) {
      node.receive(peer, frameFrom({ incarnation: 2, protocol: 'new' }));
      node.receive(peer, frameFrom({ incarnation: 1 }));
    }
    expect(environment.types()).not.toContain('quarantine');
  });
});
