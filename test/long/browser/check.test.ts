import { networkInterfaces } from 'node:os';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lanAddresses } from '#signaling/http/addresses.ts';
import { concludes, openCheck } from '../../support/tabs/check-pages.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { startHttpProxy } from '../../support/server/http-proxy.ts';
import { Lan, whyNoLan, WITHOUT_RELAY } from '../../support/browsers/lan.ts';
import { startTestServer, type ServerOptions } from '../../support/server/server.ts';

/** With a server on loopback, the check only says that nobody else can reach it. */
const [host] = lanAddresses(networkInterfaces());

const onOne = 'two pages of the check on one machine';
const alone = host === undefined ? `${onOne} (skipped: it is in no network)` : onOne;

describe.skipIf(host === undefined)(alone, () => {
  test('reach each other and both say so; in a class they are never', async () => {
    const classroom = await Classroom.open({ server: { host: host! } });
    try {
      const newPage = async () => (await classroom.browser.newContext()).newPage();
      const pages = [await newPage(), await newPage()];
      await openCheck(classroom.server.origin, pages);
      await concludes(pages, 'Ready for a class.');
      for (const page of pages) await page.getByText('These two devices reach each other directly.').waitFor();

      const [student] = await classroom.join(1);
      const stray = pages.pop()!;
      await stray.goto(`${classroom.server.origin}/check/${classroom.server.code}`);
      await concludes([stray], 'Nothing can be checked here.');
      expect(await student!.call('peers')).toEqual([]);
    } finally {
      await classroom.close();
    }
  });
});

const excuse = whyNoLan();
const title = 'two laptops that the Wi-Fi keeps apart';

describe.skipIf(excuse !== null)(excuse === null ? title : `${title} (skipped: ${excuse})`, () => {
  const lan = new Lan();
  const laptops: { within: readonly string[]; browser: Browser }[] = [];
  let school: Pick<ServerOptions, 'host' | 'within'>;

  beforeAll(async () => {
    await lan.open();
    school = lan.addHost();
    for (const { within } of [lan.addHost(), lan.addHost()]) {
      lan.isolate(within);
      laptops.push({ within, browser: await lan.launch(within) });
    }
  });
  afterAll(() => lan.close());

  /** Waits for the verdict on both pages, and for a line on one of them. */
  async function says(env: Readonly<Record<string, string>>, verdict: string, line: string) {
    const server = await startTestServer({ ...school, env });
    try {
      const pages = await Promise.all(laptops.map(({ browser }) => browser.newPage()));
      await openCheck(server.origin, pages);
      await concludes(pages, verdict);
      await pages[1]!.getByText(line).first().waitFor();
    } finally {
      await server.stop();
    }
  }

  const NOT_YET = 'A class will not work here yet.';
  const BY_RELAY = 'A class will work here, but only through the relay.';

  test('are told so, where there is no relay', () => says(WITHOUT_RELAY, NOT_YET, 'switch off “client isolation”'));

  test('are a class by the relay', () =>
    says({}, BY_RELAY, 'so the class runs through the computer that runs Netsplit, and will stop with the server.'));

  test('are one still where one of them has no UDP, which it is told', async () => {
    lan.blockUdp(laptops[1]!.within);
    await says({}, BY_RELAY, 'UDP does not reach the server.');
  });

  test('are told that no relay can work behind a proxy that only speaks http, and what helps', async () => {
    lan.blockUdp(laptops[0]!.within);
    const server = await startTestServer(school);
    const proxy = await startHttpProxy(new URL(server.origin), school.within);
    try {
      const pages = await Promise.all(laptops.map(({ browser }) => browser.newPage()));
      await openCheck(proxy.origin, pages);
      await concludes(pages, NOT_YET);
      await pages[1]!.getByText('No relay can work here: UDP is blocked, and a proxy').waitFor();
      await pages[1]!.getByText('Use a phone’s hotspot').first().waitFor();
    } finally {
      await proxy.stop();
      await server.stop();
    }
  });
});
