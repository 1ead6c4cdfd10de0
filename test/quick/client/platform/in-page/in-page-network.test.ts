import { setImmediate as nextTask } from 'node:timers/promises';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { InPageNetwork, MAX_WAIT_MS } from '#client/platform/in-page/in-page-network.ts';
import {
  type Connection,
  MAX_DATAGRAM_BACKLOG_BYTES,
  MAX_STREAM_BACKLOG_BYTES,
  type PeerNetwork,
} from '#client/platform/webrtc/connection.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { transportCompliance } from '../../../../compliance/transport.ts';
import { listenerInto } from '../../../../support/fake-connection.ts';
import { meshHarness, NO_WEBRTC } from '../../../../support/meshes.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [A, B] = [testNodeId(0), testNodeId(1)];

/** Enough for any exchange between two threads to end. */
async function settle(): Promise<void> {
  for (let task = 0; task < 30; task++) await nextTask();
}

/** Returns the port of the second. */
function join(page: InPageNetwork, worker: InPageNetwork): MessagePort {
  const { port1, port2 } = new MessageChannel();
  page.join(port1);
  worker.join(port2);
  onTestFinished(() => port1.close());
  return port2;
}

/** The networks of two tabs. */
function networksOn(threads: number): [PeerNetwork, PeerNetwork] {
  const page = new InPageNetwork(nextTask);
  const worker = threads === 1 ? page : new InPageNetwork(nextTask);
  if (worker !== page) join(page, worker);
  return [page.withFallback(NO_WEBRTC), worker.withFallback(NO_WEBRTC)];
}

/** An open connection from A to B, and what B hears from now on. */
async function connected([ofA, ofB]: readonly [PeerNetwork, PeerNetwork], onMessage = () => {}) {
  ofA.attach(A);
  ofB.attach(B);
  await settle();
  const heard: string[] = [];
  const listener = listenerInto(heard);
  const caller: Connection = ofA.connectTo(B)(true, {}, { ...listenerInto([]), signal: (it) => callee.signal(it) });
  const callee = ofB.connectTo(A)(
    false,
    {},
    {
      ...listener,
      signal: (it) => caller.signal(it),
      message(lane, bytes) {
        listener.message(lane, bytes);
        onMessage();
      },
    },
  );
  await settle();
  expect(heard.splice(0)).toEqual(['open']);
  return { caller, heard };
}

function isInMemory(network: PeerNetwork): boolean {
  try {
    network.connectTo(B)(false, {}, listenerInto([]));
    return true;
  } catch {
    return false;
  }
}

describe.each([1, 2])('on %i threads', (threads) => {
  describe.each([false, true])('INPAGE-2 under rules: %s', (isRuled) => {
    test.each(transportCompliance)('$title', async ({ run }) => {
      const timers = new VirtualTime();
      const networks = networksOn(threads);
      // Each thread must know the other's tabs before the first call.
      for (const index of [0, 1, 2]) networks[index % 2]!.attach(testNodeId(index));
      await settle();
      const pass = (ms: number) => nextTask().then(() => timers.runFor(ms));
      await run(meshHarness({ timers, pass, networkOf: (index) => networks[index % 2]!, isRuled }));
    });
  });

  test('a tab is only reached in memory while it lives in this page', async () => {
    const [ofA, ofB] = networksOn(threads);
    expect(isInMemory(ofA)).toBe(false);
    const detach = ofB.attach(B);
    await settle();
    expect(isInMemory(ofA)).toBe(true);
    detach();
    await settle();
    expect(isInMemory(ofA)).toBe(false);
  });

  test('the lanes hold as much as data channels do, and have room again once it’s taken', async () => {
    const { caller } = await connected(networksOn(threads));
    const sendMore = () => [caller.sendStream([new Uint8Array(1)]), caller.sendDatagram(new Uint8Array(1))];
    caller.sendStream([new Uint8Array(MAX_STREAM_BACKLOG_BYTES - 1)]);
    caller.sendDatagram(new Uint8Array(MAX_DATAGRAM_BACKLOG_BYTES));
    caller.sendManagement(new Uint8Array(7));
    expect([sendMore(), sendMore()]).toEqual([
      ['sent', 'sent'],
      ['overflow', 'overflow'],
    ]);
    expect(caller.managementBacklogBytes).toBe(7);
    await settle();
    expect([sendMore(), caller.managementBacklogBytes]).toEqual([['sent', 'sent'], 0]);
  });

  test('a datagram overtakes the stream, and closing overtakes nothing', async () => {
    const { caller, heard } = await connected(networksOn(threads));
    caller.sendStream([new Uint8Array(1)]);
    caller.sendManagement(new Uint8Array(2));
    caller.sendDatagram(new Uint8Array(3));
    caller.close();
    await settle();
    expect(heard).toEqual(['datagram 3', 'stream 1', 'management 2', 'closed-there']);
  });
});

test('a worker learns of the tabs that were in the page before it started', async () => {
  const [page, worker] = [new InPageNetwork(nextTask), new InPageNetwork(nextTask)];
  page.withFallback(NO_WEBRTC).attach(B);
  join(page, worker);
  await settle();
  expect(isInMemory(worker.withFallback(NO_WEBRTC))).toBe(true);
});

test('a new worker replaces the last one: its tabs are forgotten, and packets for them are dropped', async () => {
  const [page, first] = [new InPageNetwork(nextTask), new InPageNetwork(nextTask)];
  join(page, first);
  const { caller } = await connected([page.withFallback(NO_WEBRTC), first.withFallback(NO_WEBRTC)]);
  const posted = vi.spyOn(join(page, new InPageNetwork(nextTask)), 'postMessage');
  caller.close();
  await settle();
  expect([posted.mock.calls.length, isInMemory(page.withFallback(NO_WEBRTC))]).toEqual([0, false]);
});

test('an offer of WebRTC fails the attempt, so that the next one can be made in memory', () => {
  const [network] = networksOn(1);
  network.attach(B);
  const heard: string[] = [];
  network.connectTo(B)(false, {}, listenerInto(heard)).signal({ type: 'offer', sdp: 'v=0' });
  expect(heard).toEqual(['failed']);
});

test('INPAGE-2 a call that is closed at once makes no offer afterwards', async () => {
  const [network] = networksOn(1);
  network.attach(B);
  const heard: string[] = [];
  network.connectTo(B)(true, {}, listenerInto(heard)).close();
  await settle();
  expect(heard).toEqual(['closed-here']);
});

test('nothing arrives within a send, and slow receivers leave the thread time for other tasks', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const { caller, heard } = await connected(networksOn(1), () => (now += 5));
  for (let i = 0; i < 6; i++) caller.sendManagement(new Uint8Array(1));
  const arrived = [heard.length];
  while (arrived.length < 4) arrived.push(await nextTask().then(() => heard.length));
  expect(arrived).toEqual([0, 2, 4, 6]);
});

test('a timer doesn’t overtake the messages that are waiting, and runs at once if there are none', async () => {
  const network = new InPageNetwork(nextTask);
  const { caller, heard } = await connected([network.withFallback(NO_WEBRTC), network.withFallback(NO_WEBRTC)]);
  const heardCounts: number[] = [];
  network.inTurn(() => heardCounts.push(heard.length));
  caller.sendDatagram(new Uint8Array(1));
  caller.sendStream([new Uint8Array(1)]);
  network.inTurn(() => heardCounts.push(heard.length));
  await settle();
  expect(heardCounts).toEqual([0, 2]);
});

describe('on a thread that takes 10 ms for each message', () => {
  async function connectedSlowly(onMessage = () => {}) {
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
    onTestFinished(() => clock.mockRestore());
    return connected(networksOn(1), () => ((now += 10), onMessage()));
  }

  test('datagrams that have waited too long are dropped, and leave room for new ones', async () => {
    const { caller, heard } = await connectedSlowly();
    let sentCount = 0;
    while (caller.sendDatagram(new Uint8Array(MAX_DATAGRAM_BACKLOG_BYTES / 512)) === 'sent') sentCount++;
    for (let i = 0; i < sentCount; i++) await nextTask();
    expect(heard).toHaveLength(1 + MAX_WAIT_MS / 10);
    for (let i = 0; i < sentCount; i++)
      expect(caller.sendDatagram(new Uint8Array(MAX_DATAGRAM_BACKLOG_BYTES / 512))).toBe('sent');
  });

  test('the stream gets through, although each datagram causes another', async () => {
    let isFlooding = true;
    const { caller, heard } = await connectedSlowly(() => isFlooding && caller.sendDatagram(new Uint8Array(1)));
    caller.sendDatagram(new Uint8Array(1));
    caller.sendStream([new Uint8Array(1)]);
    for (let i = 0; i < MAX_WAIT_MS / 5; i++) await nextTask();
    isFlooding = false;
    expect(heard).toContain('stream 1');
  });
});
