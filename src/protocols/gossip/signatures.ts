import type { Host } from '../../node/runtime/host.ts';
import type { Json, NodeId } from '../../node/vocabulary.ts';
import { decodeBody, encodeBody } from '../../node/wire/frame.ts';
import { Allowance } from './allowance.ts';
import type { GossipMessage, WireBroadcast } from './messages.ts';
import { signedTextOf, type Broadcast, type BroadcastStore } from './store.ts';

/**
 * Decides who checks a broadcast's signature, and who is blamed for a false one. If a broadcast comes straight from its
 * origin, the link proves its sender, so a node saves the slow check and passes it on as it is. An honest relay can
 * therefore bring a false signature, but it's only excused a few times:
 *
 *     relay                                  receiver
 *       | -- tell: a false signature ----------> |  after too many, it only reads what is vouched for
 *       | <--------------------------- doubt --- |
 *       | -- tell, `isVouched` ----------------> |  the relay checks first, and blames an origin that signs falsely
 *
 * A node always vouches for its repairs. A false signature that a neighbour has vouched for counts against it.
 */
export class Signatures {
  /** The neighbours that have asked this node to vouch for its pushes. */
  readonly doubters = new Set<NodeId>();
  readonly #host: Host<GossipMessage>;
  readonly #store: BroadcastStore;
  /** For the false signatures that a neighbour hasn't vouched for. */
  readonly #excuses: Allowance;

  constructor(host: Host<GossipMessage>, store: BroadcastStore) {
    this.#host = host;
    this.#store = store;
    this.#excuses = new Allowance(host);
  }

  /** Whether to believe a broadcast that a neighbour other than its origin has brought. */
  checkRelayed(relay: NodeId, wire: WireBroadcast, isVouched: boolean): boolean {
    if ((isVouched || this.#excuses.hasTokens(relay)) && this.#isSigned(wire)) return true;
    if (isVouched) this.#host.blame(relay, 'signature');
    else if (this.#excuses.take(relay)) this.#host.send(relay, { type: 'doubt' });
    return false;
  }

  /**
   * Whether a receiver will find this broadcast's signature valid. If not, its origin is blamed, and the store drops
   * the broadcast, with all unverified ones of its source.
   */
  canVouchFor(broadcast: Broadcast): boolean {
    const { origin, payload, stamp = null, isVerified } = broadcast;
    broadcast.isVerified = arrivesUnchanged([payload, stamp]) && (isVerified || this.#isSigned(broadcast));
    if (broadcast.isVerified) return true;
    this.#store.dropUnverified(broadcast);
    this.#host.blame(origin, 'signature');
    return false;
  }

  neighbourDown(id: NodeId): void {
    this.doubters.delete(id);
    this.#excuses.forget(id);
  }

  #isSigned(broadcast: Omit<WireBroadcast, 'sentTo'>): boolean {
    return this.#host.hasSigned(broadcast.origin, signedTextOf(broadcast), broadcast.proof);
  }
}

/**
 * A copy that no link changes, and whose signature therefore stays valid. Each hop encodes a payload anew, which
 * replaces half an emoji, and takes a byte order mark from the start of a long text.
 */
export function stableCopyOf(value: Json): Json {
  let copy = afterOneHop(value);
  while (!arrivesUnchanged(copy)) copy = afterOneHop(copy);
  return copy;
}

function arrivesUnchanged(value: Json): boolean {
  return JSON.stringify(afterOneHop(value)) === JSON.stringify(value);
}

function afterOneHop(value: Json): Json {
  const decoded = decodeBody(encodeBody(value));
  return decoded.ok ? (decoded.value as Json) : null;
}
