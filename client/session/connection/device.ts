import type { Disk } from '#src/node/runtime/environment.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { tabsShareOneNode, PhoneStorage } from '../../platform/identity/phone-storage.ts';
import { linkToServer } from '../../platform/signaling/signaling-client.ts';
import type { DiskProblem } from '../../platform/storage/disk-problem.ts';
import { deleteOldDisks, openNodeDisk } from '../../platform/storage/tab-disk.ts';
import { TabTimers } from '../../platform/time/timers.ts';
import { mayBeSuspended } from '../../platform/wake-lock.ts';
import type { PeerNetwork } from '../../platform/webrtc/connection.ts';
import { webRtc } from '../../platform/webrtc/data-channels.ts';
import type { SignalingSocket } from '../../route.ts';
import type { CodeRunner } from '../../sandbox/port-transport.ts';

/** Deleting the disks of closed tabs waits this long, so that it doesn't slow down joining. */
export const DELETE_OLD_DISKS_AFTER_MS: Milliseconds = 15_000;

/** A node's disk, which survives a reload of the page. */
export interface DurableDisk extends Disk {
  /** Another version of Netsplit had written it, so it was emptied. */
  readonly hadOtherFormat?: boolean;
  /** Prepares the disk for a restart of the node, and empties it unless `keepContents`. Rejects with a DiskFailure. */
  reset(keepContents: boolean): Promise<void>;
  close(): void;
}

/** What a node, or a page that only observes the class, runs on: a browser's tab, or a simulated student's phone. */
export interface Device {
  /** The key under which the device's identity is stored. Each device of a page has its own. */
  readonly storageName: string;
  /** Only a real phone has this, so that all its tabs are one node. Elsewhere each tab has an identity of its own. */
  readonly phoneStorage?: PhoneStorage;
  readonly isSimulated: boolean;
  /** Whether the decisions that a lab asks of a student are made automatically. Only true of simulated students. */
  choosesByItself(): boolean;
  readonly timers: Pick<TabTimers, 'now' | 'after' | 'start' | 'stop'>;
  readonly network: PeerNetwork;
  /** The socket to the signalling server. */
  readonly server: SignalingSocket;
  /** Rejects with a DiskFailure if the browser provides no storage. */
  openDisk(id: NodeId, onLost: (problem: DiskProblem) => void): Promise<DurableDisk>;
  /** Resolves to a function that makes a sandbox for a student's code. */
  loadSandbox(): Promise<() => CodeRunner>;
  /** Loads the code that checks connections after the device has slept. It needs a document, so a worker lacks it. */
  loadWakeDetector?(): Promise<typeof import('./waking.ts')>;
  /** Whether the device is a phone or tablet on which the page is hidden. A laptop's hidden tab keeps running. */
  readonly mayBeSuspended: () => boolean;
  onVisibilityChange(listener: () => void): Cancel;
  /** Restarts as a new node, after the stored identity has been deleted. A tab reloads for that. */
  startAnew(): void;
}

export function tabDevice(room: RoomCode, storageName: string, network = webRtc): Device {
  const timers = new TabTimers();
  return {
    storageName,
    isSimulated: false,
    choosesByItself: () => false,
    timers,
    network,
    server: linkToServer(room),
    openDisk(id, onLost) {
      timers.after(DELETE_OLD_DISKS_AFTER_MS, () => void deleteOldDisks(timers));
      // On a phone, the newest tab takes the disk over, so that older tabs can no longer write to it.
      const takesOver = this.phoneStorage !== undefined;
      return openNodeDisk(room, id, timers, onLost, takesOver);
    },
    async loadSandbox() {
      const { Sandbox } = await import('../../sandbox/sandbox.ts');
      return () => new Sandbox();
    },
    loadWakeDetector: () => import('./waking.ts'),
    mayBeSuspended,
    onVisibilityChange(listener) {
      document.addEventListener('visibilitychange', listener);
      return () => document.removeEventListener('visibilitychange', listener);
    },
    startAnew: () => location.reload(),
  };
}

/** The device of a student's page. On a phone, all tabs are one node. */
export function studentDevice(room: RoomCode): Device {
  return { ...tabDevice(room, 'node'), ...(tabsShareOneNode() && { phoneStorage: new PhoneStorage(room) }) };
}
