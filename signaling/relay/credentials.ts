import { createHash, createHmac, randomBytes } from 'node:crypto';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { IceServer } from '#src/node/wire/signaling-messages.ts';
import { ipPrefixOf } from '../http/addresses.ts';

/**
 * Short-lived credentials for TURN, made as for coturn's `use-auth-secret`: the username begins with the time at which
 * it expires, and the password is an HMAC of the username. So a relay needs no list of users.
 */

/** Long enough for a school day. A tab only gets credentials when it joins a room, but makes new links all day. */
export const CREDENTIALS_LIFETIME_MS: Milliseconds = 24 * 60 * 60 * 1_000;

export const REALM = 'netsplit';

interface Login {
  readonly username: string;
  readonly credential: string;
}

const sign = (secret: string, text: string) => createHmac('sha1', secret).update(text).digest('base64');

function makeLogin(secret: string, now: Milliseconds, user: string): Login {
  const username = `${Math.floor((now + CREDENTIALS_LIFETIME_MS) / 1_000)}:${user}`;
  return { username, credential: sign(secret, username) };
}

/** The key for MESSAGE-INTEGRITY in TURN's requests and responses (RFC 8489's long-term credentials). */
export function integrityKeyOf({ username, credential }: Login): Buffer {
  return createHash('md5').update(`${username}:${REALM}:${credential}`).digest();
}

/** A STUN or TURN server that the school runs itself. If it has a shared secret, each tab gets its own credentials. */
export interface SiteIceServer extends IceServer {
  readonly secret?: string;
}

/** The school's servers as one tab gets them. Expiry is by the wall clock, because coturn checks it against its own. */
export function siteServersFor(servers: readonly SiteIceServer[], id: NodeId): IceServer[] {
  return servers.map(({ secret, ...server }) =>
    secret === undefined ? server : { ...server, ...makeLogin(secret, Date.now(), id) },
  );
}

/** What a username for the built-in relay claims. It can be trusted once the request's integrity check has passed. */
export interface TurnUser {
  readonly room: RoomCode;
  readonly id: NodeId;
  /**
   * A keyed hash of the address from which the tab joined. Behind a proxy, TURN connections don't show that address, so
   * the username carries it.
   */
  readonly addressHash: string;
  readonly expiresAt: Milliseconds;
  readonly integrityKey: Buffer;
}

/** Credentials for the built-in relay. The secret needn't survive a restart, because no TURN allocation does. */
export class Credentials {
  readonly #secret = randomBytes(32).toString('hex');

  issue(room: RoomCode, id: NodeId, address: string, now: Milliseconds): Login {
    const addressHash = sign(this.#secret, `address ${ipPrefixOf(address)}`).slice(0, 12);
    return makeLogin(this.#secret, now, `${room}:${id}:${addressHash}`);
  }

  /** Undefined if this server would never issue such a name. */
  parseUsername(username: string): TurnUser | undefined {
    const [, expirySeconds, room, id, addressHash] = /^(\d+):(\w+):(\w+):([\w+/]+)$/.exec(username) ?? [];
    if (addressHash === undefined) return undefined;
    const integrityKey = integrityKeyOf({ username, credential: sign(this.#secret, username) });
    return {
      room: room as RoomCode,
      id: id as NodeId,
      addressHash,
      expiresAt: 1_000 * Number(expirySeconds),
      integrityKey,
    };
  }

  /** A nonce only reaches the client's real address, so nobody can allocate from a forged one. */
  nonceFor(clientName: string): Buffer {
    return Buffer.from(sign(this.#secret, `nonce ${clientName}`).slice(0, 16));
  }
}
