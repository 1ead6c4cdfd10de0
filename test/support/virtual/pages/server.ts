import { randomBytes } from '#client/platform/random.ts';
import { trueTime } from '#client/platform/time/true-time.ts';
import { Channel } from '#signaling/in-page/channel.ts';
import { serveRooms } from '#signaling/in-page/page-server.ts';
import { DEFAULT_LIMITS } from '#signaling/limits/limits.ts';
import { openDiskStore } from '#signaling/stores/disk-store.ts';

export { openDiskStore };

/** The server's real rooms, handlers, limits and store on a disk. It has no HTTP, no STUN and no relay. */
export async function startServer(directory: string) {
  const [limits, clock] = [DEFAULT_LIMITS, trueTime];
  const store = await openDiskStore({ directory, limits, clock, report: reportError });
  const joinUrlOf = (code: string) => `${origin}/r/${code}`;
  const channel = new Channel('server', store.server);
  const { tabs, rooms } = serveRooms({ channel, store, limits, clock, joinUrlOf, randomBytes });
  const { code, key } = await rooms.house(clock());
  return { tabs, code, key };
}
