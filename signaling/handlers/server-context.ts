import type { Ed25519 } from '#src/node/runtime/key-pair.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { type RefusalCode, REFUSALS } from '#src/node/wire/refusals.ts';
import type { IceAdvice, Refusal } from '#src/node/wire/signaling-messages.ts';
import { type Limits, WORK } from '../limits/limits.ts';
import type { Room } from '../rooms/room.ts';
import type { Rooms } from '../rooms/rooms.ts';
import type { Holder, SharedRate, Shares } from '../limits/shares.ts';
import type { Store } from '../stores/store.ts';
import type { Seat } from '../rooms/stored-room.ts';
import type { Place, Tabs, TabSocket } from './tabs.ts';
import type { Counters } from '../counters.ts';

/** What every handler needs. The real server and the server inside a page each make one. */
export interface ServerContext {
  readonly tabs: Tabs;
  readonly rooms: Rooms;
  readonly store: Store;
  readonly counters: Counters;
  readonly limits: Limits;
  readonly ed25519: Ed25519;
  readonly clock: () => Milliseconds;
  /** The STUN and TURN servers for this tab, with credentials that are personal and expire. */
  ice(socket: TabSocket, room: RoomCode, id: NodeId): IceAdvice;
  /** Gets an error that has ended only one connection or one change. */
  readonly caught: (error: unknown) => void;
  /** What all changes of all rooms may cost together. */
  readonly work: SharedRate;
  /** The sockets that have a place in a room. */
  readonly seated: Shares<TabSocket>;
  /** Since when each socket hasn't joined a room. The longest waiting is first. */
  readonly waiting: Map<TabSocket, Milliseconds>;
  joinUrls(origin: string | undefined, code: string): readonly string[];
  readonly closing: boolean;
}

/** Sends the answer to a tab's request. `src/node/wire/signaling-messages.ts` has the exact type for each event. */
export type AnyReply = (answer: object) => void;

const refusals = new Map(
  (Object.entries(REFUSALS) as [RefusalCode, string][]).map(([code, message]) => [
    code,
    Object.freeze({ code, message }),
  ]),
);

export function refusal(code: RefusalCode): Refusal {
  return refusals.get(code)!;
}

/** @param message replaces the usual sentence for this code, to name a field or a node */
export function refuse(
  { counters }: Pick<ServerContext, 'counters'>,
  socket: TabSocket,
  code: RefusalCode,
  reply?: AnyReply,
  message?: string,
): void {
  counters.refuse(code);
  const sent = message === undefined ? refusal(code) : { code, message };
  if (reply) reply({ ok: false, refusal: sent });
  else socket.emit('refused', sent);
}

/** If the handler throws, now or later, that ends only this tab's connection. */
export function contain(context: ServerContext, socket: TabSocket, handler: () => void | Promise<void>): void {
  const fail = (error: unknown): void => {
    context.caught(error);
    context.tabs.cut(socket);
  };
  try {
    handler()?.catch(fail);
  } catch (error) {
    fail(error);
  }
}

/**
 * Under whose fair share a tab counts: its subscriber's, then its room's. A room's teachers count apart from its
 * students, so they're never the largest holder, who loses connections first.
 */
export function holderOf(socket: TabSocket, room: RoomCode, teacher: boolean): Holder {
  return [socket.data.subscriber, teacher ? `${room} teachers` : room];
}

/**
 * Charges the cost of a change of this room, and returns false if the server has no time for it. A busy server only
 * serves holders that are within their share.
 */
export function mayWork(context: ServerContext, socket: TabSocket, holder: Holder, room: Room, more = 0): boolean {
  const { limits, work, clock } = context;
  const cost = WORK.change + room.seatCount * WORK.message + room.weight * WORK.documentByte + more;
  return work.take([...holder, socket.id], Math.min(cost, limits.workRate.burst), clock());
}

/**
 * Records whether a socket has a seat, or is still waiting to join. If too many have seats, the holder with the most
 * loses its newest connection.
 */
export function setPlace(context: ServerContext, socket: TabSocket, place: Place | undefined): void {
  const { seated, waiting, tabs, counters, limits } = context;
  socket.data.place = place;
  seated.delete(socket);
  waiting.delete(socket);
  if (!socket.connected) return;
  if (place) seated.set(socket, place.holder);
  else waiting.set(socket, context.clock());
  tabs.moved(socket);
  if (seated.total <= limits.connections) return;
  counters.gaveWay.seats++;
  tabs.cut([...seated.largest()].at(-1)!);
}

/** If the tab gets a reason, it won't return by itself. */
export function disconnectTab(context: ServerContext, socket: TabSocket, why: RefusalCode | undefined): void {
  setPlace(context, socket, undefined);
  if (why) socket.emit('out', refusal(why));
  socket.disconnect(true);
}

/** The tab with this seat, if it's connected to this server. */
export function seatedAt({ tabs }: ServerContext, { code }: Room, seat: Seat): TabSocket | undefined {
  const socket = tabs.find(seat.session?.socket ?? '');
  const place = socket?.data.place;
  return place?.id === seat.id && place.replica.room.code === code ? socket : undefined;
}

export function connectedTabs(context: ServerContext, room: Room): TabSocket[] {
  return [...room.seats()].flatMap((seat) => seatedAt(context, room, seat) ?? []);
}
