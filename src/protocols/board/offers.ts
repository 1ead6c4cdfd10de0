import type { Tick } from '../../node/clocks/event-clock.ts';
import { MAX_TRACKED_NODES } from '../../node/trace/metrics.ts';
import { tickOf } from '../../node/trace/node-history.ts';
import type { Annotation } from '../../node/trace/trace-index.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { MAX_OFFER_BYTES, OFFER_KIND } from './annotations.ts';

/**
 * A student can write a CRDT, and send its source code to the teacher: that's an offer. This collects the offers from
 * the events that nodes record (annotations). Each node's latest one counts, and one without code takes the offer back.
 */
export class CrdtOffers {
  /** A higher `tick` means a later event of that node. */
  readonly #latestByNode = new Map<NodeId, { readonly tick: Tick; readonly code: string | null }>();

  add(event: Annotation): void {
    const { protocol, kind, node, detail } = event;
    if (protocol !== 'board' || kind !== OFFER_KIND) return;
    const previous = this.#latestByNode.get(node);
    // Ignore an event that is older than the node's latest, and new nodes beyond the limit.
    if (previous ? previous.tick > tickOf(event) : this.#latestByNode.size >= MAX_TRACKED_NODES) return;
    const { code } = detail;
    const isOffer = typeof code === 'string' && code.length <= MAX_OFFER_BYTES;
    this.#latestByNode.set(node, { tick: tickOf(event), code: isOffer ? code : null });
  }

  forget(node: NodeId): void {
    this.#latestByNode.delete(node);
  }

  /** Returns each node's offered code, in the order of `nodes`. Nodes without an offer are left out. */
  codeByNode(nodes: readonly NodeId[]): ReadonlyMap<NodeId, string> {
    return new Map(
      nodes.flatMap((node) => {
        const code = this.#latestByNode.get(node)?.code ?? null;
        return code === null ? [] : [[node, code] as const];
      }),
    );
  }
}
