import { expect, onTestFinished, test, vi } from 'vitest';
import type { SignalingSocket } from '#client/route.ts';
import { Freezer, MAX_FROZEN_EVENTS } from '#client/session/simulated/freezer.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { FakeConnection, listenerInto } from '../../../../support/fake-connection.ts';
import { NO_WEBRTC } from '../../../../support/meshes.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

test('a frozen tab hears no timer, link or server, and hears them all in order when it thaws', () => {
  const [freezer, time] = [new Freezer(), new VirtualTime()];
  const heard: string[] = [];
  const network = freezer.gateNetwork({
    ...NO_WEBRTC,
    connectTo: () => (_isCaller, _configuration, listener) => new FakeConnection(listener),
  });
  const { listener } = network.connectTo(testNodeId(1))(true, {}, listenerInto(heard)) as FakeConnection;
  let sendFromServer!: (text: string) => void;
  const server = { on: (_event, hear) => (sendFromServer = hear) } as SignalingSocket;
  freezer.gateServer(server).on('news', (text) => heard.push(String(text)));
  freezer.after(time, 10, () => heard.push('timer'));

  freezer.freeze();
  listener.open();
  time.runFor(10);
  sendFromServer('roster');
  listener.message('stream', new Uint8Array(1));
  listener.close('closed-there');
  expect(heard).toEqual([]);
  freezer.thaw();
  sendFromServer('awake');
  expect(heard).toEqual(['open', 'timer', 'roster', 'stream 1', 'closed-there', 'awake']);
});

test('a timer that came due in the sleep doesn’t fire if an earlier event cancels it', () => {
  const [freezer, time, timeout] = [new Freezer(), new VirtualTime(), vi.fn()];
  const cancel = freezer.after(time, 10, timeout);
  freezer.freeze();
  freezer.gated(cancel)();
  time.runFor(10);
  freezer.thaw();
  expect(timeout).not.toHaveBeenCalled();
});

test('an event that throws is reported, and the next ones still come', () => {
  const [freezer, reported, next] = [new Freezer(), vi.fn(), vi.fn()];
  vi.stubGlobal('reportError', reported);
  onTestFinished(() => void vi.unstubAllGlobals());
  freezer.freeze();
  freezer.gated(() => {
    throw new Error('a bug');
  })();
  freezer.gated(next)();
  freezer.thaw();
  expect([reported.mock.calls, next.mock.calls.length]).toEqual([[[new Error('a bug')]], 1]);
});

test('if too much waits, the tab wakes up and loses nothing', () => {
  const freezer = new Freezer();
  let count = 0;
  const hear = freezer.gated(() => count++);
  freezer.freeze();
  for (let i = 1; i < MAX_FROZEN_EVENTS; i++) hear();
  expect(count).toBe(0);
  hear();
  expect([count, freezer.isFrozen]).toEqual([MAX_FROZEN_EVENTS, false]);
});
