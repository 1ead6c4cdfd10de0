import type { NodeId } from '#src/vocabulary.ts';

/** A link exists while either end wants it. */
export class WantedLinks {
  /** The links that this end wants. Null: all. */
  chosen: ReadonlySet<NodeId> | null = null;
  /** Links that the other end wants. */
  readonly #there = new Set<NodeId>();
  /** Open links whose other end knows that this one no longer wants them. */
  readonly #unwantedSaid = new Set<NodeId>();

  here(id: NodeId): boolean {
    return this.chosen?.has(id) ?? true;
  }

  either(id: NodeId): boolean {
    return this.here(id) || this.#there.has(id);
  }

  heard(id: NodeId, wanted: boolean): void {
    if (wanted) this.#there.add(id);
    else this.#there.delete(id);
  }

  opened(id: NodeId): void {
    this.#there.add(id);
    this.#unwantedSaid.delete(id);
  }

  closed(id: NodeId): void {
    this.#there.delete(id);
  }

  /** What the other end of an open link must be told now, or null. */
  news(id: NodeId): { readonly wanted: boolean } | null {
    const wanted = this.here(id);
    if (wanted === !this.#unwantedSaid.has(id)) return null;
    if (wanted) this.#unwantedSaid.delete(id);
    else this.#unwantedSaid.add(id);
    return { wanted };
  }
}
