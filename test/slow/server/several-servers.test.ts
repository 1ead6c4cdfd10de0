import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { MAX_LINK_DATA_LENGTH } from '#src/node/wire/signaling-limits.ts';
import { Fleet, ROOMS, SERVERS, Tab } from '../../support/server/fleet.ts';
import { Redis, whyWithout } from '../../support/server/programs.ts';
import { classroom, freeze, serve, settled, tab, UNLIMITED, verdict } from '../../support/server/signaling.ts';
import { until } from '../../support/until.ts';

/** Servers that share one Redis. */

const noRedis = whyWithout('redis-server');

test.skipIf(noRedis !== null)(
  `a Redis that comes back empty gets its rooms again, and carries links${noRedis === null ? '' : ` (skipped: ${noRedis})`}`,
  async () => {
    const redis = await Redis.start('--appendonly', 'no');
    onTestFinished(() => redis.stop());
    const [one, other] = [await serve({ redis: redis.url }), await serve({ redis: redis.url })];
    const { code, a } = await classroom(one);
    await redis.kill();
    expect(verdict(await a.ask('present', { name: 'Lynx' }))).toBe('not-saved');
    await redis.start();
    const isKnown = async () => verdict(await tab(other).enter(code)) === 'ok';
    await until(isKnown, { what: 'the room at the other server' });
    const hears = () => a.heard.member.length > 0;
    await until(hears, { what: 'news of who came there' });

    // A link through the sockets crosses from one server to the other, in order.
    const there = tab(other);
    await there.enter(code);
    const packets = Array.from({ length: 200 }, (_, nth) => ({ peer: a.id, id: 'AAAAAAAA', data: `packet${nth}` }));
    for (const packet of packets) there.socket.emit('link-data', packet);
    await until(() => a.heard['link-data'].length === packets.length, { what: 'all packets' });
    expect(a.heard['link-data']).toEqual(packets.map((packet) => ({ ...packet, peer: there.id })));
  },
);

test.skipIf(noRedis !== null)(
  `SIG-25 a tab that has fallen behind keeps its seat under a flood from another server${noRedis === null ? '' : ` (skipped: ${noRedis})`}`,
  async () => {
    const redis = await Redis.start('--appendonly', 'no');
    onTestFinished(() => redis.stop());
    let now = 0;
    const options = { redis: redis.url, limits: { byteRate: UNLIMITED, backlogBytes: 500_000 }, clock: () => now };
    const [one, other] = [await serve(options), await serve(options)];
    const { code, a } = await classroom(one);
    const flooder = tab(other);
    await flooder.enter(code);
    freeze(a);
    const largest = { peer: a.id, id: 'AAAAAAAA', data: 'x'.repeat(MAX_LINK_DATA_LENGTH) };
    // The kernel's buffers take some megabytes first.
    const floodsUntilReset = async () => {
      now += 4_000;
      for (let i = 0; i < 50; i++) flooder.socket.emit('link-data', largest);
      await settled(flooder);
      return flooder.heard['link-data'].length > 0;
    };
    await until(floodsUntilReset, { what: 'a reset' });
    expect([flooder.heard['link-data'][0], one.counters.slowReadersDropped]).toEqual([{ ...largest, data: null }, 0]);
  },
);

const excuse = whyWithout('redis-server', 'nginx');

describe.skipIf(excuse !== null)(
  `${ROOMS} classes on ${SERVERS} servers${excuse === null ? '' : ` (skipped: ${excuse})`}`,
  () => {
    const fleet = new Fleet();

    /** In each class, the first tab sends a signal to each of the others. */
    const talk = async (word: string) => {
      for (const { tabs } of fleet.classes)
        for (const { id } of tabs.slice(1)) tabs[0]!.client.signal({ to: id, nonce: word, signal: { type: 'knock' } });
      const isHeard = () => fleet.classes.every(({ tabs }) => tabs.slice(1).every(({ heard }) => heard.includes(word)));
      await until(isHeard, { what: `'${word}' in every tab` });
    };

    beforeAll(() => fleet.start());
    afterAll(() => fleet.stop());

    test('form, whichever server each tab comes to', async () => {
      await fleet.formClasses();
      const figures = await Promise.all(
        fleet.servers.map(async ({ origin }) => (await fetch(`${origin}/health`)).json()),
      );
      expect(figures.every(({ members }) => members > 0)).toBe(true);
      await talk('hello');
    });

    test('are whole again when a server is killed', async () => {
      await fleet.killServer();
      await fleet.allWhole();
      await talk('afterdeath');
    });

    test('are whole again after a restart of Redis', async () => {
      await fleet.redis.kill();
      const teacher = fleet.classes[0]!.tabs[0]!.client;
      expect(await teacher.request('settings', { locked: true })).toMatchObject({
        refusal: { code: 'not-saved' },
      });
      // Tabs that join now must wait for Redis.
      fleet.reconnectSome();
      await fleet.redis.start();
      await fleet.allWhole();
      await talk('afterwards');
    });

    test('have lost nothing: a server that starts now has every room, key, rule and removal', async () => {
      const [server] = fleet.servers;
      await server!.restart();
      const { host } = new URL(server!.origin);
      Object.assign(globalThis, { location: { protocol: 'http:', host } });
      const late = fleet.classes.map(({ room }) => new Tab(room, true));
      await until(() => late.every(({ isInside }) => isInside), {
        what: 'teachers to enter with their keys',
      });
      expect(late.map(({ roomState }) => roomState.rules.length)).toEqual(fleet.classes.map(() => 1));
      for (const { client } of late) client.stop();
      for (const { removed } of fleet.classes) {
        removed.out = null;
        removed.client.start();
      }
      const areOut = () => fleet.classes.every(({ removed }) => removed.out?.code === 'removed');
      await until(areOut, { what: 'all removed students to be refused' });
    });
  },
);
