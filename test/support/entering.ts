import { randomBytes } from 'node:crypto';
import { nativeEd25519 } from '#signaling/native-ed25519.ts';
import { challengeOf } from '#src/room/identity/tickets.ts';
import { idOfKey, KeyPair, SECRET_KEY_BYTES } from '#src/node/runtime/key-pair.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { toBase64 } from '#src/node/wire/base64.ts';

/** What a program needs to enter a room as a tab does. */
export interface Identity {
  readonly id: NodeId;
  readonly keys: KeyPair;
}

export function newIdentity(): Identity {
  const keys = new KeyPair(randomBytes(SECRET_KEY_BYTES), nativeEd25519);
  return { id: idOfKey(keys.publicKey), keys };
}

/** The part of `enter` that proves the id on this socket. */
export function proofOf({ id, keys }: Identity, room: RoomCode, socketId: string) {
  return { id, publicKey: toBase64(keys.publicKey), signature: toBase64(keys.sign(challengeOf(room, socketId))) };
}
