import { isForAll, type RoomState, seenBy } from '#src/room/room-state.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { RefusalCode } from '#src/node/wire/refusals.ts';
import { type ServerContext, disconnectTab, seatedAt, connectedTabs } from './server-context.ts';
import type { Room } from '../rooms/room.ts';
import type { Seat } from '../rooms/stored-room.ts';
import type { TabSocket } from './tabs.ts';

/** Whichever server has changed the room, this one tells its own tabs. */
export function notifyTabs(context: ServerContext, before: Room, after: Room): void {
  for (const seat of before.seats()) dismissUnlessSeated(context, seat, after);

  const { tabs } = context;
  const { code } = after;
  for (const { id, member, session } of after.seats())
    if (member && !isSame(member, before.seat(id)?.member))
      tabs.tell(code, ['member', member], session ? [session.socket] : []);
  for (const id of after.gone) if (!before.gone.includes(id)) tabs.tell(code, ['gone', id]);
  const removed = after.removed === before.removed ? [] : after.removed.filter((id) => !before.isRemoved(id));
  if (removed.length > 0) tabs.tell(code, ['removed', removed]);
  for (const { id } of before.seats())
    if (!after.seat(id) && !after.gone.includes(id)) tabs.tell(code, ['expired', id]);

  if (!isSame(after.info(), before.info())) tabs.tell(code, ['room', after.info()]);
  if (after.network.version !== before.network.version) tellNetwork(context, after);
  for (const socket of connectedTabs(context, after)) void socket.join(after.code);
}

/** Compares by JSON. That works because the same code made both objects, so their fields have the same order. */
const isSame = (one: object, other: object | null | undefined) =>
  one === other || JSON.stringify(one) === JSON.stringify(other);

/**
 * Sends the room's state to its tabs. That includes the page that made the change, because a busy page may have stopped
 * waiting for its reply.
 */
function tellNetwork(context: ServerContext, room: Room): void {
  const { code, network } = room;
  // Nobody gets another node's secret. But most states have none, and can be sent to all at once.
  if (isForAll(network)) return context.tabs.tell(code, ['network', network]);
  const audiences = new Map<string, { readonly roomState: RoomState; readonly sockets: TabSocket[] }>();
  for (const socket of connectedTabs(context, room)) {
    const { id, teacher } = socket.data.place!;
    const roomState = teacher ? network : seenBy(id, network);
    const name = teacher ? 'teachers' : audienceOf(id, roomState, network);
    if (!audiences.has(name)) audiences.set(name, { roomState, sockets: [] });
    audiences.get(name)!.sockets.push(socket);
  }
  for (const { roomState, sockets } of audiences.values()) context.tabs.tellEach(sockets, ['network', roomState]);
}

/**
 * A key that is equal for nodes which see the same state: those of one team that have no secret and no rules of their
 * own.
 */
function audienceOf(id: NodeId, seen: RoomState, whole: RoomState): string {
  const { lesson } = seen.choices;
  if (seen.rules !== whole.rules || lesson?.secrets[id] !== undefined) return id;
  return `teams ${lesson?.endings.map(({ team }) => team).join()}`;
}

/** Removed tabs get a reason. A tab that lost its seat while this server couldn't reach Redis joins again by itself. */
function dismissUnlessSeated(context: ServerContext, was: Seat, room: Room): void {
  const { id, post, session } = was;
  const seat = room.seat(id);
  const socket = seatedAt(context, room, was);
  if (!socket || seat?.session?.socket === session?.socket) return;
  let why: RefusalCode | undefined;
  if (room.ended) why = 'room-ended';
  else if (room.isRemoved(id)) why = 'removed';
  else if (seat?.session) why = 'superseded';
  else if (post === 'onlooker' && !room.info().godView) why = 'god-view-off';
  disconnectTab(context, socket, why);
  if (why === 'superseded') context.counters.refuse(why);
}
