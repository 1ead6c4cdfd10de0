import { describe, expect, test } from 'vitest';
import { NeighbourChannels } from '#src/protocols/channels/channels.ts';
import {
  ReceiveBuffer,
  MAX_MESSAGE_BYTES,
  SendBuffer,
  type Transmission,
  WINDOW_PARTS,
} from '#src/protocols/channels/connection.ts';
import { PART_BYTES } from '#src/protocols/channels/messages.ts';

const part = (number: number, more: Partial<Transmission> = {}): Transmission => ({
  number,
  transmission: number,
  last: true,
  bytes: Uint8Array.of(number),
  ...more,
});

describe('what comes', () => {
  test('CHANNEL-4 longer than a message may be is dropped and counted, and the next is whole', () => {
    const incoming = new ReceiveBuffer();
    const bytes = new Uint8Array(PART_BYTES);
    const parts = Math.ceil(MAX_MESSAGE_BYTES / PART_BYTES) + 1;
    for (let n = 1; n <= parts; n++) expect(incoming.receivePart(part(n, { bytes, last: n === parts }))).toEqual([]);
    expect(incoming.oversizeCount).toBe(1);
    expect(incoming.receivePart(part(parts + 1, { bytes: Uint8Array.of(7) }))).toEqual([Uint8Array.of(7)]);
  });
});

describe('what goes', () => {
  test('CHANNEL-2 an acknowledgement of what was never sent is none', () => {
    const outgoing = new SendBuffer();
    for (let n = 0; n < WINDOW_PARTS + 5; n++) outgoing.add(Uint8Array.of(n));
    expect(outgoing.takeDue(0).length).toBe(WINDOW_PARTS);
    outgoing.receiveAck({ upTo: 10_000, buffered: 0, echo: 0 }, 1);
    expect(outgoing.bytes).toBe(5);
  });
});

test('CHANNEL-1 what a neighbour said before something that is known is passed over', () => {
  const neighbour = new NeighbourChannels();
  const about = new Uint8Array();
  expect(neighbour.update(2, [{ name: 'new', connectionNumber: 1, about }])).toBe(true);
  expect(neighbour.update(1, [{ name: 'old', connectionNumber: 1, about }])).toBe(false);
  expect(neighbour.update(2, [])).toBe(false);
  expect([neighbour.channel('new')?.connectionNumber, neighbour.channel('old')]).toEqual([1, undefined]);
});
