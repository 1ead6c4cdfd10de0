import { portableEd25519 } from '#src/node/runtime/key-pair.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { InPageNetwork } from '../../platform/in-page/in-page-network.ts';
import { linkToServer } from '../../platform/signaling/signaling-client.ts';
import { SharedDisk } from '../../platform/storage/shared-disk.ts';
import { diskName } from '../../platform/storage/tab-disk.ts';
import { nextTask, TabTimers } from '../../platform/time/timers.ts';
import type { PeerNetwork } from '../../platform/webrtc/connection.ts';
import { callerOf, handleCalls } from '../../platform/worker/calls.ts';
import { RemoteConnection } from '../../platform/worker/remote-connection.ts';
import { RemoteServerLink } from '../../platform/worker/remote-server.ts';
import { site } from '../../route.ts';
import type { CodeRunner } from '../../sandbox/port-transport.ts';
import { consoleOf, type NetsplitConsole, selfOf } from '../student/console/console.ts';
import type { Outcome, PageCalls, SandboxCalls, WorkerCalls, WorkerSetup } from './calls.ts';
import { withSharedVerdicts } from './shared-verdicts.ts';
import { SimulatedClass } from './simulated-class.ts';

/** The thread on which a page's simulated students live, so that they never hold up the projector. */

/** How soon the page learns of a student's new name or state. */
const PUBLISH_EVERY_MS: Milliseconds = 250;

portableEd25519.verify = withSharedVerdicts(portableEd25519.verify);

const page = callerOf<PageCalls>(self);
const timers = new TabTimers();
let simulatedClass: SimulatedClass;
let published = '';

handleCalls<WorkerCalls>(self, {
  start(setup, memoryPort, started) {
    Object.assign(site, { isShared: setup.isShared });
    Object.assign(self, { sessionStorage: copyOfStorage(setup) });
    simulatedClass = classIn(setup, memoryPort);
    // For somebody who has chosen this thread in the browser's developer tools.
    Object.defineProperty(self, 'classmates', {
      get: () => simulatedClass.classmates.map(({ node }) => consoleOf(node)),
    });
    setInterval(publish, PUBLISH_EVERY_MS);
    started();
  },
  set(settings, reply) {
    const joined = simulatedClass.set(settings);
    publish();
    void answer(reply, () => joined.then(() => (settings.count > 0 ? [...callsAt(0).keys()] : [])));
  },
  callConsole: (seat, name, args, reply) => void answer(reply, () => callsAt(seat).get(name)!(...args)),
});

function classIn({ room, owner, isServerInPage }: WorkerSetup, memoryPort: MessagePort): SimulatedClass {
  const memory = new InPageNetwork(nextTask);
  memory.join(memoryPort);
  const disk = new SharedDisk(diskName(room, owner), timers);
  return new SimulatedClass(({ webrtc }) => ({
    room,
    disk,
    network: webrtc ? webRtcOfPage : memory.before(webRtcOfPage),
    linkToServer: () =>
      isServerInPage ? new RemoteServerLink(portTo((port) => page('linkToServer', port))) : linkToServer(room),
    newSandbox: sandboxOfPage,
  }));
}

const webRtcOfPage: PeerNetwork = {
  isAvailable: true,
  attach: () => () => {},
  connectTo: () => (isCaller, configuration, listener) =>
    new RemoteConnection(
      portTo((port) => page('connectByWebRtc', port, isCaller, configuration)),
      listener,
    ),
};

function sandboxOfPage(): CodeRunner {
  const call = callerOf<SandboxCalls>(portTo((port) => page('openSandbox', port)));
  return {
    start: () => new Promise((resolve) => call('start', resolve)),
    stop: () => call('stop'),
    remove: () => call('remove'),
  };
}

/** Makes a channel, hands one end over, and returns the other. */
function portTo(handOver: (port: MessagePort) => void): MessagePort {
  const { port1, port2 } = new MessageChannel();
  handOver(port2);
  return port1;
}

/** A worker has no sessionStorage. This one is a copy of the page's, and its changes go back there. */
function copyOfStorage({ storage }: WorkerSetup): Pick<Storage, 'getItem' | 'setItem' | 'removeItem'> {
  const items = new Map(storage);
  return {
    getItem: (key) => items.get(key) ?? null,
    setItem(key, value) {
      items.set(key, value);
      page('store', key, value);
    },
    removeItem(key) {
      items.delete(key);
      page('store', key, null);
    },
  };
}

function publish(): void {
  const views = simulatedClass.classmates.map(({ node, habit }, seat) => ({
    self: selfOf(node),
    habit,
    isExpected: simulatedClass.isExpected(seat),
  }));
  const text = JSON.stringify(views);
  if (text !== published) page('changed', views);
  published = text;
}

type ConsoleCall = (...args: readonly unknown[]) => unknown;

/** The functions of a student's console, by names such as 'crash' and 'board.type'. */
function callsAt(seat: number): ReadonlyMap<string, ConsoleCall> {
  const classmate = simulatedClass.classmates[seat];
  if (classmate === undefined) throw new Error('This classmate has left again.');
  const netsplit: NetsplitConsole = consoleOf(classmate.node);
  const calls = Object.entries(netsplit).flatMap(([name, member]) =>
    typeof member === 'function'
      ? [[name, member]]
      : Object.entries(member).map(([part, call]) => [`${name}.${part}`, call]),
  );
  return new Map(calls as [string, ConsoleCall][]);
}

async function answer(reply: (outcome: Outcome) => void, act: () => unknown): Promise<void> {
  let outcome: Outcome;
  try {
    outcome = { value: await act() };
  } catch (error) {
    outcome = { error };
  }
  publish();
  try {
    reply(outcome);
  } catch {
    const advice = 'Choose their worker in the developer tools, where `classmates` has their consoles.';
    reply({ error: new Error(`This answer can’t leave the thread of the simulated students. ${advice}`) });
  }
}
