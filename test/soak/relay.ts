import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { io } from 'socket.io-client';
import type { Admission } from '#src/room/control-plane.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import { SIGNALING_VERSION } from '#src/node/wire/signaling-messages.ts';
import { hostileTurnPacket } from '../support/attacks/turn-packets.ts';
import { newIdentity, proofOf } from '../support/entering.ts';
import { percentile } from '../support/percentile.ts';
import { startTestServer } from '../support/server/server.ts';
import { TurnClient } from '../support/server/turn-client.ts';
import { none, type Soak, told } from './soak.ts';

/** Attacks and pauses alternate, so that both see the same machine. */
const ATTACK_MS: Milliseconds = 10_000;
const PAUSE_MS: Milliseconds = 2_000;

/** About 4,000 packets a second, half of them to each port. */
const BATCH = 20;
const EVERY_MS: Milliseconds = 10;

/** Below that, nobody notices that a page is slower. */
const UNNOTICED_MS: Milliseconds = 10;

const CHANNEL = 0x4000;

/** Noise and almost valid packets at both ports of the relay, from a tab that has credentials. All on loopback. */
export const relay: Soak = async ({ minutes, first, tell }) => {
  const server = await startTestServer();
  const port = Number(new URL(server.origin).port);
  const closers: (() => unknown)[] = [];
  try {
    const enter = async (room: string) => {
      const socket = io(server.origin, { transports: ['websocket'], forceNew: true, reconnection: false });
      closers.push(() => socket.disconnect());
      await new Promise<void>((resolve) => socket.once('connect', resolve));
      const proof = proofOf(newIdentity(), room as RoomCode, socket.id!);
      const request = {
        version: SIGNALING_VERSION,
        room,
        ...proof,
        name: 'Otter',
        role: 'node',
        incarnation: 1,
        plugged: true,
      };
      return ((await socket.emitWithAck('enter', request)) as Admission).ice;
    };
    const allocated = async (room: string) => {
      const client = new TurnClient('tcp', port, (await enter(room)).relay!);
      closers.push(client.close);
      await client.allocate();
      return client;
    };
    const linkIn = async (room: string) => {
      const [a, b] = [await allocated(room), await allocated(room)];
      await Promise.all([a.bind(CHANNEL, b.endpoint), b.bind(CHANNEL, a.endpoint)]);
      return [a, b] as const;
    };
    const other = (await (await fetch(`${server.origin}/rooms`, { method: 'POST' })).json()) as { code: string };
    const links = [await linkIn(server.code), await linkIn(other.code)];

    let strays = 0;
    const service = createSocket('udp4', () => strays++).bind(0, '127.0.0.1');
    closers.push(() => service.close());
    await once(service, 'listening');
    const targets = [service.address(), ...links.flat().map(({ endpoint }) => endpoint)];

    const ice = await enter(server.code);
    const random = new Random(`relay ${first}`);
    const endAt = performance.now() + minutes * 60_000;
    let isAttacking = false;
    let packets = 0;

    /** Over TCP, the first damaged packet ends the connection. A new one allocates first, half of the time. */
    const attack = async (transport: 'tcp' | 'udp') => {
      while (performance.now() < endAt) {
        await delay(EVERY_MS);
        if (!isAttacking) continue;
        const client = new TurnClient(transport, transport === 'tcp' ? port : ice.stunPort!, ice.relay!);
        if (random.next() < 0.5) await Promise.race([client.allocate(), delay(EVERY_MS)]);
        const aims = client.endpoint ? [...targets, client.endpoint] : targets;
        for (let batch = 0; batch < (transport === 'tcp' ? 1 : 100); batch++) {
          if (!isAttacking) break;
          for (let i = 0; i < BATCH; i++, packets++) client.write(hostileTurnPacket(client, aims, random));
          await delay(transport === 'tcp' ? 1 : EVERY_MS);
        }
        client.close();
      }
    };
    const attackers = Promise.all([attack('tcp'), attack('udp')]);

    const pageMs = { attacked: [] as number[], quiet: [] as number[] };
    let sent = 0;
    while (performance.now() < endAt) {
      for (const [samples, lengthMs] of [
        [pageMs.attacked, ATTACK_MS],
        [pageMs.quiet, PAUSE_MS],
      ] as const) {
        isAttacking = samples === pageMs.attacked;
        for (const until = performance.now() + lengthMs; performance.now() < until; await delay(50)) {
          const startedAt = performance.now();
          await (await fetch(server.joinUrl)).arrayBuffer();
          samples.push(performance.now() - startedAt);
          for (const [a] of links) a.send(CHANNEL, 'honest');
          sent += links.length;
        }
      }
      for (const client of links.flat()) await client.refresh();
    }
    await attackers;
    for (const client of links.flat()) await client.settled();

    const received = links.flat().flatMap(({ received }) => received);
    const honest = received.filter((text) => text === 'honest').length;
    const metrics = await (await fetch(`${server.origin}/metrics`)).text();
    for (const line of metrics.split('\n')) if (/^(netsplit_relay|process_resident)/.test(line)) tell(line);
    const slower = [0.5, 0.95].flatMap((share) => {
      const [quiet, attacked] = [percentile(pageMs.quiet, share), percentile(pageMs.attacked, share)];
      return [
        told(`a page in the pauses: p${100 * share}`, 1_000 * quiet, 'µs'),
        {
          ...told(`a page under attack: p${100 * share}`, 1_000 * attacked, 'µs'),
          atMost: Math.round(1_000 * (quiet + UNNOTICED_MS)),
        },
      ];
    });
    return [
      told('hostile packets', packets),
      none('errors that the server printed', server.output.match(/Error/g)?.length ?? 0),
      none('packets that reached a real port', strays),
      none('packets that reached another link', received.length - honest),
      none('packets that honest links lost', sent - honest),
      ...slower,
    ];
  } finally {
    for (const close of closers) close();
    await server.stop();
  }
};
