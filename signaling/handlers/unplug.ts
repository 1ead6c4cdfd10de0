import type { NodeId } from '#src/node/vocabulary.ts';
import { type AnyReply, type ServerContext, refuse } from './server-context.ts';
import type { TabSocket } from './tabs.ts';

/**
 * A student pulls the simulated network plug of the node `id`, which takes that classmate offline for a while. The
 * puller's id comes from the socket, so nobody can do this in another's name.
 */
export function unplug(context: ServerContext, socket: TabSocket, { id }: { id: NodeId }, reply: AnyReply): void {
  const seating = socket.data.seating;
  if (!seating) return refuse(context, socket, 'not-entered', reply);
  seating.replica.change((room) => room.pullPlug(seating.id, id, context.clock()), {
    onDone: (refusal) =>
      refusal ? refuse(context, socket, refusal.code, reply, refusal.message) : reply({ ok: true }),
    onRefused: () => refuse(context, socket, 'not-saved', reply),
  });
}
