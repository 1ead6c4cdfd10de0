import type { NodeId } from '#src/node/vocabulary.ts';
import type { Signal } from '#src/node/wire/signaling-messages.ts';

/**
 * Drops signals of older connection attempts. An offer starts an attempt between two tabs, and its answer and
 * candidates must have the same nonce. Without a known attempt, all signals pass, because tabs also signal through each
 * other. A knock, 'never mind' and 'cut' change nothing: otherwise one that crosses an offer would invalidate the answer.
 *
 * The lower id has the record, so n members have at most n²/2 nonces.
 */
export class Attempts {
  #nonces = new Map<NodeId, Map<NodeId, string>>();

  get size(): number {
    let size = 0;
    for (const { size: nonces } of this.#nonces.values()) size += nonces;
    return size;
  }

  isCurrent(from: NodeId, to: NodeId, nonce: string, type: Signal['type']): boolean {
    if (type === 'knock' || type === 'never-mind' || type === 'cut') return true;
    const [lower, higher] = from < to ? [from, to] : [to, from];
    const nonces = this.#nonces.get(lower);
    if (type !== 'offer') return (nonces?.get(higher) ?? nonce) === nonce;
    if (nonces) nonces.set(higher, nonce);
    else this.#nonces.set(lower, new Map([[higher, nonce]]));
    return true;
  }

  /** While a tab is disconnected, it signals through peers, so what was recorded here is outdated. */
  forget(id: NodeId): void {
    this.#nonces.delete(id);
    for (const nonces of this.#nonces.values()) nonces.delete(id);
  }
}
