import { type ServerContext, socketOfSeat, setSeating } from './server-context.ts';
import type { RoomReplica } from '../rooms/rooms.ts';
import type { Seat } from '../rooms/stored-room.ts';
import { type TabSocket, SocketData } from './tabs.ts';

/**
 * What the server does with sockets apart from their events: it sets up new ones, and regularly ends what has timed
 * out.
 */

export function registerSocket(context: ServerContext, socket: TabSocket, ipPrefix: string): void {
  socket.data = new SocketData(ipPrefix, context.limits.socketRate, context.clock());
  setSeating(context, socket, undefined);
}

/**
 * Runs every second. Disconnects sockets that haven't entered a room in time, frees the seats (memberships) of tabs
 * that have been away too long, and plugs nodes in again that a classmate unplugged for a while.
 */
export function sweep(context: ServerContext): void {
  const now = context.clock();
  for (const [socket, since] of context.waitingSince) {
    if (now - since < context.limits.enterWithinMs) break;
    context.waitingSince.delete(socket);
    socket.disconnect(true);
  }
  for (const replica of context.rooms.all()) {
    if (replica.room.expiredSeatIds(now).length > 0) replica.change((room) => room.freeExpiredSeats(now));
    if (replica.room.expiredPulls(now).length > 0) replica.change((room) => room.endExpiredPulls(now));
    for (const seat of replica.room.seats()) markDisconnectedIfDead(context, replica, seat).catch(context.onError);
  }
  context.rooms.unloadIdle(now);
}

/**
 * A seat may still name a socket that is gone: its server has crashed, or the socket closed while the room couldn't be
 * written.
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
