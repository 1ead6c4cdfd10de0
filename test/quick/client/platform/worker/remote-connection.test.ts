import { setImmediate as nextTask } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { MAX_STREAM_BACKLOG_BYTES } from '#client/platform/webrtc/connection.ts';
import { RemoteConnection, serveConnection } from '#client/platform/worker/remote-connection.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { FakeConnection, listenerInto } from '../../../../support/fake-connection.ts';

/** Over real data channels, it passes the transport's suite in `slow/browser/transport-compliance.test.ts`. */

function workersEnd() {
  const time = new VirtualTime();
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  const heard: string[] = [];
  /** Lets half a second pass, while the ports deliver. */
  async function settle(): Promise<void> {
    for (let task = 0; task < 10; task++) await nextTask().then(() => time.runFor(50));
  }
  return { time, heard, settle, pagePort: port1, remote: new RemoteConnection(port2, listenerInto(heard)) };
}

function bothEnds() {
  const ends = workersEnd();
  let inPage!: FakeConnection;
  serveConnection(ends.pagePort, ends.time, (listener) => (inPage = new FakeConnection(listener)));
  return { ...ends, inPage };
}

test('the worker hears all that the page’s connection reports, in order', async () => {
  const { heard, inPage, settle } = bothEnds();
  inPage.listener.signal({ type: 'offer', sdp: '' });
  inPage.listener.trying();
  inPage.listener.open();
  inPage.listener.message('stream', new Uint8Array(3));
  inPage.listener.close('unreachable');
  await settle();
  expect(heard).toEqual(['offer', 'trying', 'open', 'stream 3', 'unreachable']);
});

test('it learns of a path before the lanes open, so that it doesn’t try the relay', async () => {
  const { remote, inPage, settle } = bothEnds();
  remote.signal({ type: 'answer', sdp: '' });
  await settle();
  expect([inPage.signals, remote.hasPath]).toEqual([['answer'], false]);
  inPage.hasPath = true;
  await settle();
  expect([remote.hasPath, await remote.path()]).toEqual([true, 'host']);
});

test('it only sends while it’s open, and closing reaches the page', async () => {
  const { remote, heard, inPage, settle } = bothEnds();
  const outcomes = [remote.sendDatagram(Uint8Array.of(1))];
  inPage.listener.open();
  await settle();
  outcomes.push(remote.sendDatagram(Uint8Array.of(2)));
  remote.close();
  outcomes.push(remote.sendDatagram(Uint8Array.of(3)));
  await settle();
  expect(outcomes).toEqual(['no-link', 'sent', 'no-link']);
  expect([inPage.datagrams, heard]).toEqual([[Uint8Array.of(2)], ['open', 'closed-here']]);
});

test('if the browser makes no more connections, the attempt fails', async () => {
  const { pagePort, time, heard, settle } = workersEnd();
  serveConnection(pagePort, time, () => {
    throw new Error('this browser makes no more connections');
  });
  await settle();
  expect(heard).toEqual(['failed']);
});

test('bytes count as waiting until they have left the page, and an idle connection has no timer', async () => {
  const { remote, inPage, time, settle } = bothEnds();
  const state = () => [remote.sendStream([new Uint8Array(1)]), remote.managementBacklogBytes];
  inPage.listener.open();
  await settle();
  remote.sendStream([new Uint8Array(MAX_STREAM_BACKLOG_BYTES)]);
  remote.sendManagement(new Uint8Array(7));
  expect(state()).toEqual(['overflow', 7]);
  await settle();
  expect(state()).toEqual(['overflow', 7]);
  inPage.streamBacklogBytes = inPage.managementBacklogBytes = 0;
  await settle();
  expect(time.runUntilQuiet(0)).toBe(true);
  expect(state()).toEqual(['sent', 0]);
});
