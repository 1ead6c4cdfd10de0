import type { NodeId } from '#src/node/vocabulary.ts';
import { type AnyReply, type ServerContext, refuse } from './server-context.ts';
import type { TabSocket } from './tabs.ts';

/**
 * A student pulls the simulated plug of the classmate `id`, who is then offline for a while. The puller's id comes from
 * the socket's `seating` (which room it has joined, and as whom), so nobody can do this in another's name.
 */
export function unplug(context: ServerContext, socket: TabSocket, { id }: { id: NodeId }, reply: AnyReply): void {
  const seating = socket.data.seating;
  if (!seating) return refuse(context, socket, 'not-entered', reply);
  seating.replica.change((room) => room.pullPlug(seating.id, id, context.clock()), {
    onSaved: (refusal) =>
      refusal ? refuse(context, socket, refusal.code, reply, refusal.message) : reply({ ok: true }),
    onNotSaved: () => refuse(context, socket, 'not-saved', reply),
  });
}
