import type { Ed25519 } from '#src/runtime/key-pair.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import { type RefusalCode, REFUSALS } from '#src/wire/refusals.ts';
import type { IceAdvice, Refusal } from '#src/wire/signaling-messages.ts';
import type { Limits, TokenBucket } from './limits.ts';
import type { Room } from './room.ts';
import type { Rooms } from './rooms.ts';
import type { Store } from './store.ts';
import type { Seat } from './stored-room.ts';
import type { Tabs, TabSocket } from './tabs.ts';
import type { Tally } from './tally.ts';

export interface ServerContext {
  readonly tabs: Tabs;
  readonly rooms: Rooms;
  readonly store: Store;
  readonly tally: Tally;
  readonly limits: Limits;
  readonly ed25519: Ed25519;
  readonly clock: () => Milliseconds;
  /** Each tab's credentials are personal and expire. */
  ice(socket: TabSocket, room: RoomCode, id: NodeId): IceAdvice;
  /** For all sockets together. */
  readonly entering: TokenBucket;
  /** Since when each socket hasn't joined a room. The longest waiting is first. */
  readonly waiting: Map<TabSocket, Milliseconds>;
  joinUrls(origin: string | undefined, code: string): readonly string[];
  readonly closing: boolean;
}

/** The events have the exact types. */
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
  { tally }: Pick<ServerContext, 'tally'>,
  socket: TabSocket,
  code: RefusalCode,
  reply?: AnyReply,
  message?: string,
): void {
  tally.refuse(code);
  const said = message === undefined ? refusal(code) : { code, message };
  if (reply) reply({ ok: false, refusal: said });
  else socket.emit('refused', said);
}

/** If the tab gets a reason, it won't return by itself. */
export function disconnectTab(socket: TabSocket, why: RefusalCode | undefined): void {
  socket.data.place = undefined;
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
