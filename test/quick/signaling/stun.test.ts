import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { networkInterfaces } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { answerStun, startStun } from '#signaling/stun/stun-server.ts';

const hex = (text: string) => Buffer.from(text.replace(/\s/g, ''), 'hex');

/** RFC 5769, 2.1: with a FINGERPRINT, and a PRIORITY, which belongs to ICE and not to STUN. */
const SAMPLE_REQUEST = hex(`
  00010058 2112a442 b7e7a701 bc34d686 fa87dfae
  80220010 5354554e 20746573 7420636c 69656e74
  00240004 6e0001ff
  80290008 932ff9b1 51263b36
  00060009 6576746a 3a683676 59202020
  00080014 9aeaa70c bfd8cb56 781ef2b5 b2d3f249 c1b571a2
  80280004 e57a3bcf`);
const TRANSACTION = SAMPLE_REQUEST.subarray(4, 20);
const PLAIN_REQUEST = Buffer.concat([hex('00010000'), TRANSACTION]);

/** RFC 5769, 2.2 and 2.3: the sample responses, without their other attributes. */
test.each([
  ['192.0.2.1', '0101000c', '002000080001a147e112a643'],
  ['2001:db8:1234:5678:11:2233:4455:6677', '01010018', '002000140002a1470113a9faa5d3f179bc25f4b5bed2b9d9'],
  ['2001:db8:1234:5678:11:2233:4455:6677%eth0', '01010018', '002000140002a1470113a9faa5d3f179bc25f4b5bed2b9d9'],
])('tells %s its address and port, as in RFC 5769', (address, head, mapped) => {
  const answer = answerStun(PLAIN_REQUEST, address, 32853)!;
  expect(answer.toString('hex')).toBe(`${head}${TRANSACTION.toString('hex')}${mapped}`);
});

test('reads shortened IPv6 addresses', () => {
  const bare = (address: string) => answerStun(PLAIN_REQUEST, address, 1)!.subarray(28);
  expect(bare('::1')).toEqual(bare('0:0:0:0:0:0:0:1'));
  expect(bare('fe80::')).toEqual(bare('fe80:0:0:0:0:0:0:0'));
});

test('names an attribute that it would have to understand; a fingerprint gets one back', () => {
  const answer = answerStun(SAMPLE_REQUEST, '192.0.2.1', 32853)!;
  expect(answer.readUInt16BE(0)).toBe(0x0111);
  expect(answer.toString('hex')).toContain('00000414');
  expect(answer.toString('hex')).toContain('000a000200240000');
  expect(answer.readUInt16BE(answer.length - 8)).toBe(0x8028);
  expect(answer.readUInt16BE(2)).toBe(answer.length - 20);
});

test('a packet whose fingerprint is wrong is dropped', () => {
  // Without its last attribute, it would be a valid request that has no fingerprint.
  for (let at = 20; at < SAMPLE_REQUEST.length - 8; at++) {
    const damaged = Buffer.from(SAMPLE_REQUEST);
    damaged[at]! ^= 1;
    expect(answerStun(damaged, '192.0.2.1', 1), `byte ${at}`).toBeUndefined();
  }
});

test('what is no binding request is ignored', () => {
  const changed = (at: number, value: number) => {
    const packet = Buffer.from(PLAIN_REQUEST);
    packet[at] = value;
    return packet;
  };
  const packets = {
    empty: Buffer.alloc(0),
    short: PLAIN_REQUEST.subarray(0, 19),
    'without the magic cookie': changed(4, 0),
    'of another length': changed(3, 4),
    'of no whole number of words': Buffer.concat([changed(3, 1), hex('00')]),
    'an indication': changed(1, 0x11),
    'a response': changed(0, 0x01),
    'of another method': changed(1, 0x03),
    'with an attribute that is cut off': Buffer.concat([changed(3, 4), hex('00060010')]),
  };
  for (const [what, packet] of Object.entries(packets))
    expect(answerStun(packet, '192.0.2.1', 1), what).toBeUndefined();
});

const hasIpv6 = Object.values(networkInterfaces()).some((all) => all!.some(({ address }) => address === '::1'));

async function start(port = 0) {
  const outcomes: string[] = [];
  const clock = () => performance.now();
  const server = await startStun({
    host: '::',
    port,
    clock,
    countPacket: (each) => outcomes.push(each),
    onError: (error) => expect.fail(String(error)),
  });
  onTestFinished(() => server!.close());
  return { port: server!.port, outcomes };
}

async function ask(port: number, address = '127.0.0.1', before: readonly Buffer[] = []) {
  const socket = createSocket(address === '::1' ? 'udp6' : 'udp4');
  onTestFinished(() => void socket.close());
  for (const packet of [...before, PLAIN_REQUEST]) socket.send(packet, port, address);
  const [answer] = (await once(socket, 'message')) as [Buffer];
  expect(answer).toEqual(answerStun(PLAIN_REQUEST, address, socket.address().port));
}

test('both families are answered at one port, and what is no STUN is counted', async () => {
  const { port, outcomes } = await start();
  const nonsense = Array.from({ length: 40 }, (_, size) => Buffer.alloc(size * 40, 1));
  await ask(port, '127.0.0.1', nonsense);
  expect(outcomes.filter((outcome) => outcome === 'answered')).toHaveLength(1);
  expect(outcomes).toContain('ignored');
  if (hasIpv6) await ask(port, '::1');
});

test('takes another port if the one that was wanted is taken', async () => {
  const first = await start();
  const second = await start(first.port);
  expect(second.port).not.toBe(first.port);
  await ask(second.port);
});
