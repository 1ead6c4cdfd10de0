import * as v from 'valibot';
import { TokenBucket } from '#src/node/network/token-bucket.ts';
import { costOfLinkData, LINK_DATA_RATE } from '#src/node/wire/signaling-limits.ts';
import { type LinkData, linkDataSchema } from '#src/node/wire/signaling-messages.ts';
import { chargeWithDebt, CHUNK_OVERHEAD_BYTES } from '../limits/limits.ts';
import { LinkBacklog } from '../limits/link-backlog.ts';
import type { ServerContext } from './server-context.ts';
import type { TabSocket } from './tabs.ts';

/**
 * Carries the links between tabs that can get no data channel. The server can't read their packets, and doesn't know which
 * links there are: it passes each packet on to a member of the sender's room, or else answers with a reset. Both tabs then
 * close the link, and make it anew.
 */

export function parseLinkData(payload: unknown): LinkData | null {
  const result = v.safeParse(linkDataSchema, payload, { abortEarly: true });
  return result.success ? result.output : null;
}

export function forwardLinkData(context: ServerContext, socket: TabSocket, linkData: LinkData): void {
  const { counters, tabs, clock } = context;
  const cost = costOfLinkData(linkData.data);
  socket.data.linkDataTokens ??= new TokenBucket(LINK_DATA_RATE, clock());
  const outcome = chargeWithDebt(socket.data.linkDataTokens, cost, clock());
  if (outcome === 'abused') {
    counters.floodersDropped++;
    return tabs.drop(socket);
  }
  const isDelivered = outcome === 'granted' && deliver(context, socket, linkData, cost);
  counters.linkPackets[isDelivered ? 'delivered' : 'refused']++;
  if (!isDelivered && linkData.data !== null) socket.emit('link-data', { ...linkData, data: null });
}

function deliver(context: ServerContext, sender: TabSocket, linkData: LinkData, cost: number): boolean {
  const { linkDataBudget, tabs, store, clock } = context;
  if (!sender.data.seating) return false;
  const { replica, id, holder } = sender.data.seating;
  const session = linkData.peer === id ? null : replica.room.seat(linkData.peer)?.session;
  if (!session || !linkDataBudget?.take([...holder, id], cost, clock())) return false;
  const forwarded = { ...linkData, peer: id };
  if (session.serverId !== store.serverId) {
    tabs.sendToOtherServer(session.socketId, ['link-data', forwarded]);
    return true;
  }
  const receiver = tabs.find(session.socketId);
  return receiver !== undefined && enqueue(context, receiver, forwarded);
}

/** Only the receiver's server can see its queue, so the reset for a packet that doesn't fit comes from there. */
export function deliverFromOtherServer(context: ServerContext, receiver: TabSocket, linkData: LinkData): void {
  if (enqueue(context, receiver, linkData) || linkData.data === null || !receiver.data.seating) return;
  const { replica, id } = receiver.data.seating;
  const senderSession = replica.room.seat(linkData.peer)?.session;
  if (!senderSession) return;
  context.tabs.sendToOtherServer(senderSession.socketId, ['link-data', { ...linkData, peer: id, data: null }]);
}

/** False if too much of this sender's, or of all senders', still waits to be sent to the receiver. */
function enqueue({ tabs, limits }: ServerContext, receiver: TabSocket, linkData: LinkData): boolean {
  const backlog = (receiver.data.linkBacklog ??= new LinkBacklog());
  const queuedBytes = tabs.backlogBytesOf(receiver);
  const { fromOne, fromAll } = limits.linkDataBacklogBytes;
  if (backlog.bytesFrom(linkData.peer, queuedBytes) > fromOne || queuedBytes > fromAll) return false;
  backlog.add(linkData.peer, CHUNK_OVERHEAD_BYTES + (linkData.data?.length ?? 0));
  receiver.emit('link-data', linkData);
  return true;
}
