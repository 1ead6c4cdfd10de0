import type { NodeId } from '#src/node/vocabulary.ts';

/** Tracks which end wants each link of this tab, by the other end's id. A link exists while either end wants it. */
export class WantedLinks {
  /** The links that this end wants. Null if it wants all of them. */
  chosen: ReadonlySet<NodeId> | null = null;
  /** Links that the other end wants. */
  readonly #wantedByPeer = new Set<NodeId>();
  /** Open links whose other end knows that this one no longer wants them. */
  readonly #announcedUnwanted = new Set<NodeId>();

  isWantedHere(id: NodeId): boolean {
    return this.chosen?.has(id) ?? true;
  }

  isWantedByEither(id: NodeId): boolean {
    return this.isWantedHere(id) || this.#wantedByPeer.has(id);
  }

  setWantedByPeer(id: NodeId, wanted: boolean): void {
    if (wanted) this.#wantedByPeer.add(id);
    else this.#wantedByPeer.delete(id);
  }

  /** The other end of a new link is assumed to want it, until it says otherwise. */
  opened(id: NodeId): void {
    this.#wantedByPeer.add(id);
    this.#announcedUnwanted.delete(id);
  }

  closed(id: NodeId): void {
    this.#wantedByPeer.delete(id);
  }

  /** Whether this end wants the open link, if that has changed since the other end was last told. Otherwise null. */
  takeUpdate(id: NodeId): { readonly wanted: boolean } | null {
    const wanted = this.isWantedHere(id);
    if (wanted === !this.#announcedUnwanted.has(id)) return null;
    if (wanted) this.#announcedUnwanted.delete(id);
    else this.#announcedUnwanted.add(id);
    return { wanted };
  }
}
