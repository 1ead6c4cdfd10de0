import { hkdf } from '@noble/hashes/hkdf.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { Admission } from '#src/room/control-plane.ts';
import { seenBy } from '#src/room/room-state.ts';
import { challengeOf, issueTicket } from '#src/room/identity/tickets.ts';
import { idOfKey, isSignedWith, KeyPair, SECRET_KEY_BYTES } from '#src/node/runtime/key-pair.ts';
import { fromBase64, toBase64 } from '#src/node/wire/base64.ts';
import type { Answer, Enter, Present } from '#src/node/wire/signaling-messages.ts';
import { type AnyReply, contain, holderOf, mayWork, type ServerContext, refuse, setPlace } from './server-context.ts';
import type { Claim, Room } from '../rooms/room.ts';
import type { TabSocket } from './tabs.ts';

/** Gives a tab a seat in a room. The tab and its classmates are only told once the change is stored. */
export async function enter(context: ServerContext, socket: TabSocket, request: Enter, reply: AnyReply): Promise<void> {
  const now = context.clock();
  if (context.closing) return refuse(context, socket, 'closing', reply);
  const replica = await context.rooms.find(request.room, now).catch(() => null);
  if (!replica) return refuse(context, socket, replica === null ? 'not-saved' : 'unknown-room', reply);

  const key = keyOf(request, replica.room);
  const teacher = key === 'right';
  const holder = holderOf(socket, request.room, teacher);
  if (!mayWork(context, socket, holder, replica.room)) return refuse(context, socket, 'too-fast', reply);
  const { seated, limits } = context;
  const hasSpace = seated.total < limits.connections || socket.data.place || seated.givingWayTo(holder).size > 0;
  if (!hasSpace) return refuse(context, socket, 'server-full', reply);

  const { id } = request;
  const publicKey = provenKeyOf(context, socket, request);
  if (publicKey === null) return refuse(context, socket, 'bad-signature', reply);
  const issuer = (replica.issuer ??= issuerOf(context, replica.room));
  const ticket = issueTicket(issuer, publicKey);
  const claim: Claim = { ...request, ticket, key };
  // A duplicated tab has the same key as the original. So has one that was reloaded, but its old socket is silent.
  const { publicKey: seatKey, session, member } = replica.room.seat(id) ?? {};
  const isSuccessor = request.takesOver === true && request.incarnation >= (member?.incarnation ?? 0);
  const isCopy = session && session.socket !== socket.id && seatKey === claim.publicKey && !isSuccessor;
  const repliesOfOriginal = isCopy ? await context.tabs.ask(session.socket, ['there'], limits.answerWithinMs) : [];
  if (repliesOfOriginal.length > 0) return refuse(context, socket, 'id-taken', reply);
  if (!socket.connected) return;

  const admit = (room: Room) => {
    const seatedSocket = room.seat(id)?.session?.socket ?? socket.id;
    // Another tab has taken the seat since we asked.
    if (seatedSocket !== socket.id && seatedSocket !== session?.socket) return 'again';
    return room.admit(claim, { server: context.store.server, socket: socket.id }, now);
  };
  replica.change(admit, {
    refused: () => refuse(context, socket, 'not-saved', reply),
    done(refusal, room) {
      if (refusal === 'again') return contain(context, socket, () => enter(context, socket, request, reply));
      if (refusal) return refuse(context, socket, refusal, reply);
      // It was removed at the same moment. It will try again, and learn why.
      const seat = room.seat(id);
      if (seat?.session?.socket !== socket.id) return void socket.disconnect(true);
      const place = socket.data.place;
      if (place && (place.replica !== replica || place.id !== id)) leave(context, socket);
      setPlace(context, socket, { replica, id, post: seat.post, teacher, holder });
      reply({
        ok: true,
        room: room.info(),
        members: room.members(),
        ticket,
        issuerKey: toBase64(issuer.publicKey),
        removed: room.removed,
        ice: context.ice(socket, room.code, id),
        joinUrls: context.joinUrls(context.tabs.originOf(socket), room.code),
        network: teacher ? room.network : seenBy(id, room.network),
      } satisfies Answer<Admission>);
    },
  });
}

/** Null unless the id follows from this key, and the key has signed this connection's challenge. */
function provenKeyOf({ ed25519 }: ServerContext, socket: TabSocket, request: Enter): Uint8Array | null {
  // The schema has checked that both are base64.
  const publicKey = fromBase64(request.publicKey)!;
  const signature = fromBase64(request.signature)!;
  if (idOfKey(publicKey) !== request.id) return null;
  return isSignedWith(publicKey, challengeOf(request.room, socket.id), signature, ed25519) ? publicKey : null;
}

/** A room's keys follow from the teacher's key, so they are the same after a restart, and on every server. */
function issuerOf({ ed25519 }: ServerContext, { key, code }: Room): KeyPair {
  const purpose = utf8ToBytes('netsplit tickets');
  return new KeyPair(hkdf(sha512, utf8ToBytes(key), utf8ToBytes(code), purpose, SECRET_KEY_BYTES), ed25519);
}

function keyOf({ key }: Enter, room: Room): Claim['key'] {
  if (key === undefined) return 'none';
  return sameInConstantTime(key, room.key) ? 'right' : 'wrong';
}

/** The time it takes doesn't reveal where they differ. */
function sameInConstantTime(a: string, b: string): boolean {
  let difference = a.length ^ b.length;
  for (let i = 0; i < a.length; i++) difference |= a.charCodeAt(i) ^ b.charCodeAt(i);
  return difference === 0;
}

/** A tab announces its new name or the state of its plug. A teacher's page also reports nodes without links. */
export function present(context: ServerContext, socket: TabSocket, change: Present, reply: AnyReply): void {
  const place = socket.data.place;
  if (!place) return refuse(context, socket, 'not-entered', reply);
  if ((change.unlinked || change.asleep) && !place.teacher) return refuse(context, socket, 'not-teacher', reply);
  place.replica.change((room) => room.describe(place.id, change), {
    done: (refusal) => (refusal ? refuse(context, socket, refusal, reply) : reply({ ok: true })),
    refused: () => refuse(context, socket, 'not-saved', reply),
  });
}

export function leave(context: ServerContext, socket: TabSocket): void {
  const place = socket.data.place;
  if (!place) return;
  const { replica, id } = place;
  setPlace(context, socket, undefined);
  void socket.leave(replica.room.code);
  replica.change((room) => {
    if (room.seat(id)?.session?.socket === socket.id) room.leave(id);
  });
}

/** The socket closed without a `leave`, so the seat is kept for a while. */
export function lose(context: ServerContext, socket: TabSocket): void {
  const place = socket.data.place;
  setPlace(context, socket, undefined);
  if (!place || context.closing) return;
  place.replica.change((room) => room.lose(place.id, socket.id, context.clock()));
}
