import { createHash, createHmac, randomBytes } from 'node:crypto';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { IceServer } from '#src/node/wire/signaling-messages.ts';
import { subscriberOf } from '../http/addresses.ts';

/**
 * Credentials as coturn's `use-auth-secret` has them: the username begins with the time at which it expires, and the
 * password is the username, signed with a secret. So a relay needs no list of users.
 */

/** Long enough for a school day: an open page makes new links without joining again. */
export const CREDENTIALS_LAST_MS: Milliseconds = 24 * 60 * 60 * 1_000;

export const REALM = 'netsplit';

interface Login {
  readonly username: string;
  readonly credential: string;
}

const sign = (secret: string, text: string) => createHmac('sha1', secret).update(text).digest('base64');

function loginOf(secret: string, now: Milliseconds, user: string): Login {
  const username = `${Math.floor((now + CREDENTIALS_LAST_MS) / 1_000)}:${user}`;
  return { username, credential: sign(secret, username) };
}

/** The key of the integrity check in TURN's requests and responses. */
export function keyOf({ username, credential }: Login): Buffer {
  return createHash('md5').update(`${username}:${REALM}:${credential}`).digest();
}

/** With a shared secret, each tab gets its own credentials. */
export interface SiteIceServer extends IceServer {
  readonly secret?: string;
}

/** coturn reads its machine's wall clock, so that's the one that counts here. */
export function siteServersFor(servers: readonly SiteIceServer[], id: NodeId): IceServer[] {
  return servers.map(({ secret, ...server }) =>
    secret === undefined ? server : { ...server, ...loginOf(secret, Date.now(), id) },
  );
}

/** What a username of our own relay claims. It's true if the request's integrity check fits `key`. */
export interface User {
  readonly room: RoomCode;
  readonly id: NodeId;
  /**
   * A keyed hash of the address from which the tab joined. Behind a proxy, TURN connections don't show that address, so
   * the username carries it.
   */
  readonly visitor: string;
  readonly expiresAt: Milliseconds;
  readonly key: Buffer;
}

/** For our own relay. The secret ends with the process, as all allocations do. */
export class Credentials {
  readonly #secret = randomBytes(32).toString('hex');

  issue(room: RoomCode, id: NodeId, address: string, now: Milliseconds): Login {
    const visitor = sign(this.#secret, `address ${subscriberOf(address)}`).slice(0, 12);
    return loginOf(this.#secret, now, `${room}:${id}:${visitor}`);
  }

  /** Undefined if this server would never issue such a name. */
  userOf(username: string): User | undefined {
    const [, expiry, room, id, visitor] = /^(\d+):(\w+):(\w+):([\w+/]+)$/.exec(username) ?? [];
    if (visitor === undefined) return undefined;
    const key = keyOf({ username, credential: sign(this.#secret, username) });
    return { room: room as RoomCode, id: id as NodeId, visitor, expiresAt: 1_000 * Number(expiry), key };
  }

  /** Only a client that receives packets at its address learns this, so nobody can allocate for a forged one. */
  nonceFor(client: string): Buffer {
    return Buffer.from(sign(this.#secret, `nonce ${client}`).slice(0, 16));
  }
}
