import { hkdf } from '@noble/hashes/hkdf.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { keySchema, nodeIdSchema, roomCodeSchema, SIGNALING_VERSION } from '../node/wire/signaling-messages.ts';
import { MAX_HIDDEN_LENGTH } from './protocol-options.ts';

/**
 * The teacher's phone is a remote control. It usually talks over plain http, where anybody may listen, so it has a key
 * of its own. That key can only ask the leading page for what is in `remoteRequestSchema`.
 */

const KEY_BYTES = 16;

/** Longer than any position that the lead names. */
const MAX_POSITION_LENGTH = 100;

/**
 * The key is derived from the teacher's, and says nothing about that one.
 * @param revocations how often the teacher has revoked the remote's key
 */
export function remoteKeyOf(teacherKey: string, revocations: number): string {
  const purpose = utf8ToBytes('netsplit remote');
  return bytesToHex(hkdf(sha512, utf8ToBytes(teacherKey), utf8ToBytes(String(revocations)), purpose, KEY_BYTES));
}

const remoteRequestSchema = v.variant('do', [
  /** Only asks where the class is. Every other request gets that in its reply, too. */
  v.strictObject({ do: v.literal('look') }),
  /** `seen` is the position that the remote was showing. */
  v.strictObject({
    do: v.literal('press'),
    button: v.picklist(['next', 'back']),
    seen: v.pipe(v.string(), v.maxLength(MAX_POSITION_LENGTH)),
  }),
  /** Asks for the students, and for their words that are on the projector. */
  v.strictObject({ do: v.literal('list words') }),
  /** Hides these words of a student. With null, it hides their name and all that they write. */
  v.strictObject({
    do: v.literal('hide'),
    by: nodeIdSchema,
    words: v.nullable(v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_HIDDEN_LENGTH))),
  }),
]);
export type RemoteRequest = v.InferOutput<typeof remoteRequestSchema>;

/** A remote has no seat in the room, so each of its messages brings the key. */
export const remoteMessageSchema = v.object({
  /** It's checked first, because all other fields may differ in another version. */
  version: v.literal(SIGNALING_VERSION),
  room: roomCodeSchema,
  key: keySchema,
  request: remoteRequestSchema,
});
export type RemoteMessage = v.InferOutput<typeof remoteMessageSchema>;
