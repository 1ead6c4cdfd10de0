import type { Disk } from '#src/node/runtime/environment.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { isOneNode, PhoneStorage } from '../../platform/identity/phone-storage.ts';
import { linkToServer } from '../../platform/signaling/signaling-client.ts';
import type { DiskProblem } from '../../platform/storage/disk-problem.ts';
import { deleteOldDisks, openNodeDisk } from '../../platform/storage/tab-disk.ts';
import { TabTimers } from '../../platform/time/timers.ts';
import { mayBeSuspended } from '../../platform/wake-lock.ts';
import type { PeerNetwork } from '../../platform/webrtc/connection.ts';
import { webRtc } from '../../platform/webrtc/data-channels.ts';
import type { TabLink } from '../../route.ts';
import type { CodeRunner } from '../../sandbox/port-transport.ts';

/** Deleting the disks of closed tabs waits this long, so that it doesn't slow down joining. */
export const DELETE_OLD_DISKS_AFTER_MS: Milliseconds = 15_000;

export interface DurableDisk extends Disk {
  /** Empties it unless `keep`. Rejects with a DiskFailure. */
  reset(keep: boolean): Promise<void>;
  close(): void;
}

/** What a node or an observer runs on: a browser's tab, or the phone of a simulated student. */
export interface Device {
  /** The key under which its identity is stored. Each device of a page has its own. */
  readonly storageName: string;
  /** Only if all its tabs are one node. Otherwise each tab has an identity of its own. */
  readonly phone?: PhoneStorage;
  readonly isSimulated: boolean;
  /** Whether it makes a lab's choices without being asked. */
  choosesByItself(): boolean;
  readonly timers: Pick<TabTimers, 'now' | 'after' | 'start' | 'stop'>;
  readonly network: PeerNetwork;
  readonly server: TabLink;
  /** Rejects with a DiskFailure if the browser provides no storage. */
  openDisk(id: NodeId, onLost: (problem: DiskProblem) => void): Promise<DurableDisk>;
  /** Resolves to a function that makes a sandbox for a student's code. */
  loadSandbox(): Promise<() => CodeRunner>;
  /** Only a page can tell when it wakes up. */
  loadWaking?(): Promise<typeof import('./waking.ts')>;
  /** Whether it's a phone or tablet on which the page is hidden. A laptop's tab in the background plays on. */
  readonly mayBeSuspended: () => boolean;
  onVisibilityChange(listener: () => void): Cancel;
  /** Starts again from nothing, after the identity has been forgotten. */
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
      return openNodeDisk(room, id, timers, onLost, this.phone !== undefined);
    },
    async loadSandbox() {
      const { Sandbox } = await import('../../sandbox/sandbox.ts');
      return () => new Sandbox();
    },
    loadWaking: () => import('./waking.ts'),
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
  return { ...tabDevice(room, 'node'), ...(isOneNode() && { phone: new PhoneStorage(room) }) };
}
