import type { NodeId } from '../../node/vocabulary.ts';

/** Orders by name, then by id, so that lists never jump. Ignores the locale, because it runs many times a second. */
export function byName(
  a: { readonly id: NodeId; readonly name: string },
  b: { readonly id: NodeId; readonly name: string },
): number {
  if (a.name !== b.name) return a.name < b.name ? -1 : 1;
  return a.id < b.id ? -1 : 1;
}
