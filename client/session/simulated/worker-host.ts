import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { download } from '../../platform/download.ts';
import { inPageNetwork } from '../../platform/in-page/this-page.ts';
import { deleteOldDisks, markDiskInUse } from '../../platform/storage/tab-disk.ts';
import { TabTimers } from '../../platform/time/timers.ts';
import { DataChannels } from '../../platform/webrtc/data-channels.ts';
import { type Caller, createCaller, handleCalls } from '../../platform/worker/calls.ts';
import { startModuleWorker } from '../../platform/worker/module-worker.ts';
import { serveConnection } from '../../platform/worker/remote-connection.ts';
import { serveServerLink } from '../../platform/worker/remote-server.ts';
import { site } from '../../route.ts';
import { DELETE_OLD_DISKS_AFTER_MS } from '../connection/device.ts';
import { workerName } from '../connection/own-labs.ts';
import type { PageCalls, SandboxCalls, WorkerCalls } from './calls.ts';
import workerUrl from './simulated-students-worker.ts?worker&url';

export interface SimulatedStudentsWorker {
  readonly call: Caller<WorkerCalls>;
  stop(): void;
}

/** Gets the worker's script into the browser's cache. */
export const prefetchWorker = (): Promise<void> => download(workerUrl);

/**
 * Starts the worker of the simulated students, and gives it what only a page has: sessionStorage, WebRTC, sandboxes and
 * a server that runs in the page. Rejects if the worker can't be loaded.
 *
 * @param observerId the id of the teacher's page, after which the students' shared disk is named
 */
export async function startWorker(
  room: RoomCode,
  observerId: NodeId,
  onStudentsChanged: PageCalls['changed'],
): Promise<SimulatedStudentsWorker> {
  const worker = startModuleWorker(workerUrl, workerName());
  const timers = new TabTimers();
  handleCalls<PageCalls>(worker, {
    changed: onStudentsChanged,
    store: (key, value) => (value === null ? sessionStorage.removeItem(key) : sessionStorage.setItem(key, value)),
    connectByWebRtc: (port, isCaller, configuration) =>
      serveConnection(port, timers, (listener) => new DataChannels(isCaller, configuration, listener)),
    // The worker only asks for this if the signalling server runs in the page, and then `site.connect` is set.
    linkToServer: (port) => serveServerLink(port, site.connect!()),
    openSandbox: (port) => void serveSandbox(port),
  });

  const call = createCaller<WorkerCalls>(worker);
  // This channel connects the in-memory networks of the page and the worker.
  const { port1, port2 } = new MessageChannel();
  inPageNetwork.join(port1);
  const storage = Object.entries<string>(sessionStorage);
  const setup = { room, observerId, storage, hasServer: site.hasServer, isServerInPage: site.connect !== null };
  await new Promise<void>((resolve, reject) => {
    worker.onerror = reject;
    call('start', setup, port2, resolve);
  }).catch((error: unknown) => {
    worker.terminate();
    throw error;
  });

  markDiskInUse(room, observerId);
  timers.after(DELETE_OLD_DISKS_AFTER_MS, () => void deleteOldDisks(timers));
  return { call, stop: () => worker.terminate() };
}

/** Runs a sandbox for students' code on the worker's behalf. Calls wait in the port until it has loaded. */
async function serveSandbox(port: MessagePort): Promise<void> {
  const { Sandbox } = await import('../../sandbox/sandbox.ts');
  const sandbox = new Sandbox();
  handleCalls<SandboxCalls>(port, {
    start: (reply) => void sandbox.start().then(reply),
    stop: () => sandbox.stop(),
    remove: () => sandbox.remove(),
  });
}
