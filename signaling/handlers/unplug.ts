import type { NodeId } from '#src/node/vocabulary.ts';
import { type AnyReply, type ServerContext, refuse } from './server-context.ts';
import type { TabSocket } from './tabs.ts';

/** A student pulls a classmate's plug. The socket says who that is, so nobody can do it in another's name. */
export function unplug(context: ServerContext, socket: TabSocket, { id }: { id: NodeId }, reply: AnyReply): void {
  const place = socket.data.place;
  if (!place) return refuse(context, socket, 'not-entered', reply);
  place.replica.change((room) => room.pullPlug(place.id, id, context.clock()), {
    done: (refusal) => (refusal ? refuse(context, socket, refusal.code, reply, refusal.message) : reply({ ok: true })),
    refused: () => refuse(context, socket, 'not-saved', reply),
  });
}
