import { type ServerContext, socketOfSeat, setSeating } from './server-context.ts';
import type { RoomReplica } from '../rooms/rooms.ts';
import type { Seat } from '../rooms/stored-room.ts';
import { type TabSocket, SocketData } from './tabs.ts';

/** Sets up the server's new sockets, and regularly ends what has timed out. */

export function registerSocket(context: ServerContext, socket: TabSocket, ipPrefix: string): void {
  socket.data = new SocketData(ipPrefix, context.limits.socketRate, context.clock());
  // The socket has no seat in a room yet, so this starts its deadline for joining one.
  setSeating(context, socket, undefined);
}

/**
 * Runs every second. Disconnects sockets that haven't joined a room in time, frees the seats (memberships) of tabs that
 * have been away too long, and brings nodes back online whose simulated network plug a classmate has pulled.
 */
export function sweepTimeouts(context: ServerContext): void {
  const now = context.clock();
  for (const [socket, since] of context.unseatedSince) {
    if (now - since < context.limits.joinWithinMs) break;
    context.unseatedSince.delete(socket);
    socket.disconnect(true);
  }
  for (const replica of context.rooms.all()) {
    if (replica.room.expiredSeatIds(now).length > 0) replica.change((room) => room.freeExpiredSeats(now));
    if (replica.room.expiredPlugPulls(now).length > 0) replica.change((room) => room.endExpiredPlugPulls(now));
    for (const seat of replica.room.seats()) markDisconnectedIfDead(context, replica, seat).catch(context.onError);
  }
  context.rooms.unloadIdle(now);
}

/**
 * A seat's `session` may still name a socket that is gone: its server has crashed, or the socket closed while the room
 * couldn't be written.
 */
async function markDisconnectedIfDead(context: ServerContext, replica: RoomReplica, seat: Seat): Promise<void> {
  const { id, session } = seat;
  if (!session) return;
  const isConnected =
    session.serverId === context.store.serverId
      ? socketOfSeat(context, replica.room, seat) !== undefined
      : await context.store.isAlive(session.serverId);
  if (!isConnected) replica.change((room) => room.markDisconnected(id, session.socketId, context.clock()));
}
