import type { Tick } from '../../node/clocks/vector-clock.ts';
import { MAX_COUNTED_NODES } from '../../node/trace/metrics.ts';
import { tickOf } from '../../node/trace/timeline.ts';
import type { NoteEvent } from '../../node/trace/trace-index.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { MAX_OFFER_BYTES, OFFER_NOTE } from './notes.ts';

/** The CRDTs that students have offered, as an observer knows them. Each node's latest note counts. */
export class CrdtOffers {
  private readonly latest = new Map<NodeId, { readonly tick: Tick; readonly code: string | null }>();

  add(event: NoteEvent): void {
    const { protocol, kind, node, detail } = event;
    if (protocol !== 'board' || kind !== OFFER_NOTE) return;
    const known = this.latest.get(node);
    if (known ? known.tick > tickOf(event) : this.latest.size >= MAX_COUNTED_NODES) return;
    const { code } = detail;
    const isOffer = typeof code === 'string' && code.length <= MAX_OFFER_BYTES;
    this.latest.set(node, { tick: tickOf(event), code: isOffer ? code : null });
  }

  /** The code of those among these nodes that offer some, in their order. */
  of(nodes: readonly NodeId[]): ReadonlyMap<NodeId, string> {
    return new Map(
      nodes.flatMap((node) => {
        const code = this.latest.get(node)?.code ?? null;
        return code === null ? [] : [[node, code] as const];
      }),
    );
  }
}
