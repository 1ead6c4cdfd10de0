import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { SignalingClient } from '#client/platform/signaling-client.ts';
import type { Admission } from '#src/room/control-plane.ts';
import { type RoomState, UNTOUCHED } from '#src/room/room-state.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { newIdentity } from '../../support/entering.ts';
import type { Member, Refusal } from '#src/wire/signaling-messages.ts';
import { Balancer, Redis, whyWithout } from '../../support/server/programs.ts';
import { startTestServer, type TestServer } from '../../support/server/server.ts';
import { until } from '../../support/until.ts';
import { classroom, type OpenRoom, serve, tab, verdict } from '../../support/server/signaling.ts';

/** Three server processes with one Redis, behind nginx, which distributes the tabs among them. */

const SERVERS = 3;
const ROOMS = 20;
const TABS = 10;
const WHOLE_WITHIN_MS = 5_000;

/** A tab, as far as the server can tell. It reconnects by itself, like the pages. */
class Tab {
  readonly #identity = newIdentity();
  readonly id = this.#identity.id;
  readonly #room: OpenRoom;
  readonly #teaches: boolean;
  readonly client: SignalingClient;
  members = new Map<NodeId, Member>();
  network: RoomState = UNTOUCHED;
  heard: string[] = [];
  isInside = false;
  out: Refusal | null = null;
  refusals: Refusal[] = [];
  #early: (() => void)[] = [];

  constructor(room: OpenRoom, teaches: boolean) {
    this.#room = room;
    this.#teaches = teaches;
    const forget = (id: NodeId) => this.#hear(() => this.members.delete(id));
    this.client = new SignalingClient(
      {
        connected: () => void this.enter(),
        disconnected: () => void (this.isInside = false),
        member: (member) => this.#hear(() => this.members.set(member.id, member)),
        gone: forget,
        removed: () => undefined,
        expired: forget,
        room: () => undefined,
        signal: (_from, nonce) => void this.heard.push(nonce),
        network: (roomState) => this.#hear(() => (this.network = roomState)),
        act: async () => ({ ok: true }),
        refused: (refusal) => void this.refusals.push(refusal),
        out: (refusal) => void (this.out = refusal),
      },
      room.code,
    );
    this.client.start();
  }

  async enter(): Promise<void> {
    const { code, key } = this.#room;
    const answer = await this.client.enter(
      {
        room: code,
        id: this.id,
        incarnation: 1,
        name: 'Otter',
        plugged: true,
        role: this.#teaches ? 'observer' : 'node',
        ...(this.#teaches ? { key } : {}),
      },
      this.#identity.keys,
    );
    if (answer.ok) this.#admit(answer);
    // Like the pages when the server asks them to try later.
    else if (answer.refusal.code !== 'removed') setTimeout(() => void this.enter(), 1_000);
    else this.out = answer.refusal;
  }

  /** Node can read several messages at once, so some arrive before the admission has been handled. */
  #hear(news: () => void): void {
    if (this.isInside) news();
    else this.#early.push(news);
  }

  #admit({ members, network }: Admission): void {
    this.members = new Map(members.map((member) => [member.id, member]));
    this.network = network;
    this.isInside = true;
    for (const news of this.#early.splice(0)) news();
  }
}

/** Each address may only create a few rooms, so every teacher gets another one. */
async function openRoomFrom(localAddress: string, port: number): Promise<OpenRoom> {
  const asked = request({ host: '127.0.0.1', port, path: '/rooms', method: 'POST', localAddress });
  const [response] = (await once(asked.end(), 'response')) as [IncomingMessage];
  expect(response.statusCode).toBe(201);
  return (await json(response)) as OpenRoom;
}

interface Class {
  readonly room: OpenRoom;
  readonly tabs: readonly Tab[];
  readonly removed: Tab;
}

/** All tabs are in the room, see all others connected, and have the same network. */
function isWhole({ tabs }: Class): boolean {
  return tabs.every(
    ({ isInside, members, network }) =>
      isInside &&
      network.version === 1 &&
      tabs.every(({ id }) => members.get(id)?.present) &&
      members.size === tabs.length,
  );
}

const noRedis = whyWithout('redis-server');

test.skipIf(noRedis !== null)(
  `SIG-82 a Redis that comes back empty gets its rooms again${noRedis === null ? '' : ` (skipped: ${noRedis})`}`,
  async () => {
    const redis = await Redis.start('--appendonly', 'no');
    onTestFinished(() => redis.stop());
    const [one, other] = [await serve({ redis: redis.url }), await serve({ redis: redis.url })];
    const { code, a } = await classroom(one);
    await redis.kill();
    expect(verdict(await a.ask('present', { name: 'Lynx' }))).toBe('not-saved');
    await redis.start();
    const isKnown = async () => verdict(await tab(other).enter(code)) === 'ok';
    await until(isKnown, { what: 'the room at the other server', deadlineMs: 20_000 });
    const hears = () => a.heard.member.length > 0;
    await until(hears, { what: 'news of who came there', deadlineMs: 10_000 });
  },
);

const excuse = whyWithout('redis-server', 'nginx');

describe.skipIf(excuse !== null)(
  `SIG-83 ${ROOMS} classes on ${SERVERS} servers${excuse === null ? '' : ` (skipped: ${excuse})`}`,
  () => {
    let redis: Redis;
    let balancer: Balancer;
    let servers: TestServer[] = [];
    let classes: Class[] = [];

    const allWhole = async (what: string) => {
      const asked = performance.now();
      await until(
        () => classes.every(isWhole),
        { what, deadlineMs: 30_000 },
        () => classes.filter((each) => !isWhole(each)).length,
      );
      return performance.now() - asked;
    };

    /** In each class, the first tab sends a signal to each of the others. */
    const talk = async (word: string) => {
      for (const { tabs } of classes)
        for (const { id } of tabs.slice(1)) tabs[0]!.client.signal({ to: id, nonce: word, signal: { type: 'knock' } });
      const isHeard = () => classes.every(({ tabs }) => tabs.slice(1).every(({ heard }) => heard.includes(word)));
      await until(isHeard, { what: `'${word}' in every tab`, deadlineMs: 10_000 });
    };

    beforeAll(async () => {
      redis = await Redis.start();
      const env = { REDIS_URL: redis.url, BEHIND_PROXY: '1' };
      servers = await Promise.all(Array.from({ length: SERVERS }, () => startTestServer({ env })));
      balancer = await Balancer.start(servers.map(({ origin }) => Number(new URL(origin).port)));
      const host = `127.0.0.1:${balancer.port}`;
      // The address that the pages would have come from.
      Object.assign(globalThis, { location: { protocol: 'http:', host } });
    });
    afterAll(async () => {
      for (const { tabs, removed } of classes) for (const { client } of [...tabs, removed]) client.stop();
      await balancer?.stop();
      await Promise.all(servers.map((server) => server.stop()));
      await redis?.stop();
      Reflect.deleteProperty(globalThis, 'location');
    });

    test('form, whichever server each tab comes to', async () => {
      const rooms = await Promise.all(
        Array.from({ length: ROOMS }, (_, i) => openRoomFrom(`127.0.1.${i + 1}`, balancer.port)),
      );
      classes = rooms.map((room) => ({
        room,
        tabs: Array.from({ length: TABS }, (_, i) => new Tab(room, i === 0)),
        removed: new Tab(room, false),
      }));
      const areIn = () => classes.every(({ tabs, removed }) => [...tabs, removed].every((tab) => tab.isInside));
      await until(areIn, { what: 'all tabs to enter', deadlineMs: 30_000 });
      for (const { tabs, removed } of classes) {
        const { client } = tabs[0]!;
        expect(await client.remove([removed.id])).toMatchObject({ ok: true });
        const rules = [{ from: tabs[1]!.id, to: tabs[2]!.id, loss: 0.5 }];
        const laid = await client.network({ do: 'links', rules });
        if (!laid.ok) expect.fail(laid.refusal.code);
        tabs[0]!.network = laid.roomState;
      }
      await allWhole('every class to be whole');
      const figures = await Promise.all(servers.map(async ({ origin }) => (await fetch(`${origin}/health`)).json()));
      expect(figures.every(({ members }) => members > 0)).toBe(true);
      await talk('hello');
    });

    test(`are whole again within ${WHOLE_WITHIN_MS / 1_000} s when a server is killed`, async () => {
      await servers[0]!.kill();
      await until(() => !classes.every(isWhole), { what: 'a loss', deadlineMs: 10_000 });
      expect(await allWhole('every class to be whole again')).toBeLessThan(WHOLE_WITHIN_MS);
      await talk('afterdeath');
    });

    test('are whole within the same time after a restart of Redis', async () => {
      await redis.kill();
      const teacher = classes[0]!.tabs[0]!.client;
      expect(await teacher.settings({ locked: true })).toMatchObject({
        refusal: { code: 'not-saved' },
      });
      // Tabs that join now must wait for Redis.
      for (const { tabs } of classes) {
        const { client } = tabs.at(-1)!;
        client.stop();
        client.start();
      }
      await redis.start();
      expect(await allWhole('every class to be whole again')).toBeLessThan(WHOLE_WITHIN_MS);
      await talk('afterwards');
    });

    test('have lost nothing: a server that starts now has every room, key, rule and removal', async () => {
      const [server] = servers;
      await server!.restart();
      const { host } = new URL(server!.origin);
      Object.assign(globalThis, { location: { protocol: 'http:', host } });
      const late = classes.map(({ room }) => new Tab(room, true));
      await until(() => late.every(({ isInside }) => isInside), {
        what: 'teachers to enter with their keys',
        deadlineMs: 10_000,
      });
      expect(late.map(({ network }) => network.rules.length)).toEqual(classes.map(() => 1));
      for (const { client } of late) client.stop();
      for (const { removed } of classes) {
        removed.out = null;
        removed.client.start();
      }
      const areOut = () => classes.every(({ removed }) => removed.out?.code === 'removed');
      await until(areOut, { what: 'all removed students to be refused', deadlineMs: 10_000 });
    });
  },
);
