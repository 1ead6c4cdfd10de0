import { isSameForAll, type RoomState, roomStateFor } from '#src/room/room-state.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { RefusalCode } from '#src/node/wire/refusals.ts';
import { type ServerContext, disconnectTab, socketOfSeat, connectedTabs } from './server-context.ts';
import type { Room } from '../rooms/room.ts';
import type { Seat } from '../rooms/stored-room.ts';
import type { TabSocket } from './tabs.ts';

/**
 * Compares two versions of a room, and tells the room's browser tabs on this server what has changed. If several
 * servers share the room, each does this for its own tabs. A seat is a tab's membership of the room: its `session`
 * names the tab's socket, and its `member` is what other tabs are told about it.
 */
export function notifyTabs(context: ServerContext, before: Room, after: Room): void {
  for (const seat of before.seats()) dismissUnlessSeated(context, seat, after);

  const { tabs } = context;
  const { code } = after;
  for (const { id, member, session } of after.seats())
    if (member && !isSameJson(member, before.seat(id)?.member))
      tabs.broadcast(code, ['member', member], session ? [session.socketId] : []);
  for (const id of after.departedIds) if (!before.departedIds.includes(id)) tabs.broadcast(code, ['gone', id]);
  const newlyRemoved =
    after.removedIds === before.removedIds ? [] : after.removedIds.filter((id) => !before.isRemoved(id));
  if (newlyRemoved.length > 0) tabs.broadcast(code, ['removed', newlyRemoved]);
  // A seat that vanished although its tab neither left nor was removed has timed out.
  for (const { id } of before.seats())
    if (!after.seat(id) && !after.departedIds.includes(id)) tabs.broadcast(code, ['expired', id]);

  if (!isSameJson(after.info(), before.info())) tabs.broadcast(code, ['room', after.info()]);
  if (after.roomState.version !== before.roomState.version) sendRoomState(context, after);
  // New tabs join the room's broadcasts last, because the reply that admitted them already had these changes.
  for (const socket of connectedTabs(context, after)) void socket.join(after.code);
}

/** The same code made both objects, so their fields have the same order. */
const isSameJson = (one: object, other: object | null | undefined) =>
  one === other || JSON.stringify(one) === JSON.stringify(other);

/**
 * Sends the room's state (link rules, faults and the open lab) to its tabs, as the event `network`. That includes the
 * page that made the change, because a busy page may have stopped waiting for its reply.
 */
function sendRoomState(context: ServerContext, room: Room): void {
  const { code, roomState: fullState } = room;
  // A lab can give each node a secret, which no other node may get. But most states have none, and can be broadcast.
  if (isSameForAll(fullState)) return context.tabs.broadcast(code, ['network', fullState]);
  const audiences = new Map<string, { readonly roomState: RoomState; readonly sockets: TabSocket[] }>();
  for (const socket of connectedTabs(context, room)) {
    const { id, isTeacher } = socket.data.seating!;
    const roomState = isTeacher ? fullState : roomStateFor(id, fullState);
    const audienceKey = isTeacher ? 'teachers' : audienceKeyOf(id, roomState, fullState);
    if (!audiences.has(audienceKey)) audiences.set(audienceKey, { roomState, sockets: [] });
    audiences.get(audienceKey)!.sockets.push(socket);
  }
  for (const { roomState, sockets } of audiences.values()) context.tabs.multicast(sockets, ['network', roomState]);
}

/**
 * A key that is equal for nodes which see the same room state, so that it's encoded once for all of them. That holds
 * for nodes of the same lab team, unless one has a secret or gets only its own link rules.
 */
function audienceKeyOf(id: NodeId, visibleState: RoomState, fullState: RoomState): string {
  // The activity is the open lab. Its `endings` are the teams' results, and a node only gets those that it may see.
  const { lesson: activity } = visibleState.choices;
  if (visibleState.rules !== fullState.rules || activity?.secrets[id] !== undefined) return id;
  return `teams ${activity?.endings.map(({ team }) => team).join()}`;
}

/**
 * Disconnects a tab that no longer has its seat. If it's given a reason, it stays out. Otherwise it joins again by
 * itself, as when its seat timed out while this server couldn't reach Redis.
 */
function dismissUnlessSeated(context: ServerContext, oldSeat: Seat, room: Room): void {
  const { id, kind, session } = oldSeat;
  const seat = room.seat(id);
  const socket = socketOfSeat(context, room, oldSeat);
  if (!socket || seat?.session?.socketId === session?.socketId) return;
  let reason: RefusalCode | undefined;
  if (room.ended) reason = 'room-ended';
  else if (room.isRemoved(id)) reason = 'removed';
  else if (seat?.session) reason = 'superseded';
  // An onlooker is a student who watches the whole class, which the setting `godView` allows.
  else if (kind === 'onlooker' && !room.info().godView) reason = 'god-view-off';
  disconnectTab(context, socket, reason);
  if (reason === 'superseded') context.counters.countRefusal(reason);
}
