import { io } from 'socket.io-client';
import { describe, onTestFinished, test } from 'vitest';
import { SignalingClient } from '#client/platform/signaling/signaling-client.ts';
import { diskCompliance } from '../../compliance/disk.ts';
import { serverLinkCompliance, type ServerLinkHarness } from '../../compliance/server-link.ts';
import { transportCompliance } from '../../compliance/transport.ts';
import { newIdentity } from '../../support/entering.ts';
import { meshHarness } from '../../support/meshes.ts';
import { makeFolder, openRoom, serve } from '../../support/server/signaling.ts';
import { until } from '../../support/until.ts';
import { Device, Network, Page } from '../../support/virtual/browser.ts';
import { Server } from '../../support/virtual/virtual-class.ts';
import { World } from '../../support/virtual/world.ts';

/**
 * The virtual class's stand-ins pass the same suites as the real things. Chromium has its turn in `slow/browser/`:
 * `transport-compliance` and `disk`. The server's files have theirs in `signaling/store.test.ts`.
 */

function pageIn(network: Network) {
  const page = new Page(new Device(network), `page ${network.world.random.next()}`);
  return { page, ...page.run<typeof import('../../support/virtual/pages/contracts.ts')>('contracts') };
}

const newNetwork = () => new Network(new World('stand-ins'));

describe.each([false, true])('the stand-in for WebRTC (under rules: %s)', (isRuled) => {
  test.each(transportCompliance)('$title', async ({ run }) => {
    const network = newNetwork();
    const { TabTimers, webRtc } = pageIn(network);
    const pass = (ms: number) => network.world.pass(ms);
    await run(meshHarness({ timers: new TabTimers(), pass, networkOf: () => webRtc, isRuled }));
  });
});

describe('the stand-in for IndexedDB', () => {
  diskCompliance((name, ...args) => {
    const { page, shelf } = pageIn(newNetwork());
    return page.call(() => Reflect.apply(shelf[name], shelf, args) as never);
  });
});

async function virtualServer(): Promise<ServerLinkHarness> {
  const network = newNetwork();
  const server = new Server(network);
  await server.start();
  return {
    code: server.code,
    key: server.key,
    newIdentity,
    newClient(listener) {
      const { SignalingClient, linkToServer } = pageIn(network);
      return new SignalingClient(listener, linkToServer(server.code));
    },
    stopServer: async () => server.kill(),
    startServer: () => server.start(),
    until: (what, condition) => network.world.until(what, condition),
    settle: (promise) => network.world.settle(promise),
  };
}

async function realServer(): Promise<ServerLinkHarness> {
  const data = await makeFolder();
  const first = await serve({ data });
  return {
    ...(await openRoom(first)),
    newIdentity,
    newClient(listener) {
      const options = { transports: ['websocket'], autoConnect: false, forceNew: true, reconnectionDelay: 50 };
      const client = new SignalingClient(listener, io(`http://127.0.0.1:${first.port}`, options));
      onTestFinished(() => client.stop());
      return client;
    },
    stopServer: () => first.close(),
    startServer: async () => void (await serve({ data, ports: [first.port] })),
    until: (what, condition) => until(condition, { what }),
    settle: (promise) => promise,
  };
}

describe.each([
  ['the stand-in for the server’s sockets', virtualServer],
  ['the server’s real sockets', realServer],
])('%s', (_name, open) => {
  test.each(serverLinkCompliance)('$title', async ({ run }) => run(await open()));
});
