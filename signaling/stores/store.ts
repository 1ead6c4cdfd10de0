import type { ServerOptions } from 'socket.io';
import type { RoomCode } from '#src/node/vocabulary.ts';
import type { UsageByRoom } from '../rooms/eviction.ts';
import type { Room } from '../rooms/room.ts';
import type { StoredRoom } from '../rooms/stored-room.ts';

/** The store can't be used. The message is a sentence for the person who runs the server. */
export class StoreError extends Error {
  override readonly name = 'StoreError';
}

/** Where the signalling server keeps its rooms, one for each class: on a disk, in a Redis, or in a browser. */
export interface Store {
  /** This server's id among those that share the store. */
  readonly serverId: string;
  read(code: RoomCode): Promise<{ room: StoredRoom; version: number } | undefined>;
  /**
   * A compare-and-set. The room is durable once this resolves to `written`. Otherwise nothing is stored: `outdated` if
   * another server has written since `version`, `full` if there's no space for another room, and none has ended or
   * expired.
   *
   * @param version the stored version on which this room is based, or 0 for a new room
   */
  write(room: Room, version: number): Promise<'written' | 'outdated' | 'full'>;
  /** How much each room is used, to choose one to evict. Only a store that can be full has this. */
  usages?(): Promise<UsageByRoom>;
  /** The default room is the one whose links the server prints at its start. */
  defaultRoomCode(): Promise<RoomCode | undefined>;
  setDefaultRoomCode(code: RoomCode): Promise<void>;
  /** Whether that server is still running. */
  isAlive(serverId: string): Promise<boolean>;
  /** Calls `onWritten` whenever another server has written a room. Without a code, it may have been any room. */
  watch(onWritten: (code?: RoomCode) => void): void;
  /** Carries messages between the sockets of all servers with this store. */
  readonly adapter?: NonNullable<ServerOptions['adapter']>;
  close(): Promise<void>;
}
