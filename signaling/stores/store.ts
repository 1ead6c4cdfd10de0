import type { ServerOptions } from 'socket.io';
import type { RoomCode } from '#src/node/vocabulary.ts';
import type { RoomUses } from '../rooms/eviction.ts';
import type { Room } from '../rooms/room.ts';
import type { StoredRoom } from '../rooms/stored-room.ts';

export class StoreError extends Error {
  override readonly name = 'StoreError';
}

/** Where rooms are kept: on a disk, in a Redis, or in a browser. */
export interface Store {
  /** This server's id among those that share the store. */
  readonly server: string;
  read(code: RoomCode): Promise<{ room: StoredRoom; version: number } | undefined>;
  /**
   * Durable once it resolves to `written`. Otherwise nothing is stored: `outdated` if another server has written since
   * `version`, `full` if there's no space for another room, and none has ended or expired.
   *
   * @param version of the room that this was made from; 0 for a new one
   */
  write(room: Room, version: number): Promise<'written' | 'outdated' | 'full'>;
  /** What is needed to choose a room to end. Only a store that can be full has this. */
  uses?(): Promise<RoomUses>;
  /** The room printed at the start. */
  house(): Promise<RoomCode | undefined>;
  setHouse(code: RoomCode): Promise<void>;
  isAlive(server: string): Promise<boolean>;
  /** Another server has written a room. Without a code, it may have been any room. */
  watch(written: (code?: RoomCode) => void): void;
  /** Carries messages between the sockets of all servers with this store. */
  readonly adapter?: NonNullable<ServerOptions['adapter']>;
  close(): Promise<void>;
}
