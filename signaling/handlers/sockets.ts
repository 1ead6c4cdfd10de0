import { type ServerContext, seatedAt, setPlace } from './server-context.ts';
import type { Replica } from '../rooms/rooms.ts';
import type { Seat } from '../rooms/stored-room.ts';
import { type TabSocket, Visitor } from './tabs.ts';

export function welcome(context: ServerContext, socket: TabSocket, subscriber: string): void {
  socket.data = new Visitor(subscriber, context.limits.socketRate, context.clock());
  setPlace(context, socket, undefined);
}

/** Disconnects sockets that don't join, frees the seats of absent tabs, and puts pulled plugs back. */
export function sweep(context: ServerContext): void {
  const now = context.clock();
  for (const [socket, since] of context.waiting) {
    if (now - since < context.limits.enterWithinMs) break;
    context.waiting.delete(socket);
    socket.disconnect(true);
  }
  for (const replica of context.rooms.all()) {
    if (replica.room.expired(now).length > 0) replica.change((room) => room.expire(now));
    if (replica.room.duePulls(now).length > 0) replica.change((room) => room.endPulls(now));
    for (const seat of replica.room.seats()) loseIfDead(context, replica, seat).catch(context.caught);
  }
  context.rooms.forgetIdle(now);
}

/** A tab is disconnected if its server has crashed, or if it left while the room couldn't be written. */
async function loseIfDead(context: ServerContext, replica: Replica, seat: Seat): Promise<void> {
  const { id, session } = seat;
  if (!session) return;
  const lives =
    session.server === context.store.server
      ? seatedAt(context, replica.room, seat) !== undefined
      : await context.store.isAlive(session.server);
  if (!lives) replica.change((room) => room.lose(id, session.socket, context.clock()));
}
