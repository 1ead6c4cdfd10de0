import * as v from 'valibot';
import { actAnswerSchema } from '#src/room/control-plane.ts';
import type { NetworkChange } from '#src/room/room-state.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import type { Removal, Settings } from '#src/node/wire/signaling-messages.ts';
import { type AnyReply, type ServerContext, refuse } from './server-context.ts';
import type { Room } from '../rooms/room.ts';
import type { Replica } from '../rooms/rooms.ts';
import type { TabSocket } from './tabs.ts';

/**
 * Only teachers can make these requests. If the store fails, the change hasn't happened, and nobody is told about it.
 */

export function settings(context: ServerContext, socket: TabSocket, change: Settings, reply: AnyReply): void {
  changeRoom(
    context,
    socket,
    reply,
    (room) => room.set(change),
    (_nothing, room) => reply({ ok: true, room: room.info() }),
  );
}

export function remove(context: ServerContext, socket: TabSocket, { ids, listed }: Removal, reply: AnyReply): void {
  changeRoom(
    context,
    socket,
    reply,
    (room) => {
      const removed = ids.filter((id) => room.remove(id));
      // A student may have had more ids in the class when it was locked, and have left with those since.
      if (removed.length > 0) room.closeLock(listed);
      return removed;
    },
    (removed) => {
      if (removed.length > 0) reply({ ok: true });
      else refuse(context, socket, 'unknown-node', reply);
    },
  );
}

export function end(context: ServerContext, socket: TabSocket, _nothing: undefined, reply: AnyReply): void {
  changeRoom(
    context,
    socket,
    reply,
    (room) => room.end(),
    () => reply({ ok: true }),
  );
}

/** Changes the room's state: link rules, faults, or what the class is doing. */
export function network(context: ServerContext, socket: TabSocket, change: NetworkChange, reply: AnyReply): void {
  const now = context.clock();
  changeRoom(
    context,
    socket,
    reply,
    (room) => ({ before: room.network, ...room.applyNetworkChange(change, now) }),
    (applied, room) => {
      if (!applied.ok) return refuse(context, socket, applied.code, reply, applied.message);
      if (applied.roomState !== applied.before) context.counters.networkChanges++;
      reply({ ok: true, roomState: room.network });
    },
  );
}

function changeRoom<Result>(
  context: ServerContext,
  socket: TabSocket,
  reply: AnyReply,
  act: (room: Room) => Result,
  done: (result: Result, room: Room) => void,
): void {
  const refused = () => refuse(context, socket, 'not-saved', reply);
  teachersRoom(context, socket, reply)?.change(act, { done, refused });
}

/** Passes a teacher's order on to one node, and answers with that node's reply. */
export async function act(context: ServerContext, socket: TabSocket, order: NodeOrder, reply: AnyReply): Promise<void> {
  const replica = teachersRoom(context, socket, reply);
  if (!replica) return;
  const seat = replica.room.seat(order.id);
  if (seat?.post !== 'node' || !seat.session)
    return refuse(context, socket, 'unknown-node', reply, `No node ${order.id} is in this room now.`);
  context.counters.actsPassedOn++;
  const replies = await context.tabs.ask(seat.session.socket, ['act', order], context.limits.answerWithinMs);
  if (replies.length === 0) return refuse(context, socket, 'no-answer', reply);
  const answer = v.safeParse(actAnswerSchema, replies[0]);
  if (!answer.success) return refuse(context, socket, 'not-done', reply);
  if (answer.output.ok) return reply({ ok: true });
  refuse(context, socket, 'not-done', reply, answer.output.message);
}

function teachersRoom(context: ServerContext, socket: TabSocket, reply: AnyReply): Replica | undefined {
  const place = socket.data.place;
  if (place?.teacher) return place.replica;
  refuse(context, socket, place ? 'not-teacher' : 'not-entered', reply);
  return undefined;
}
