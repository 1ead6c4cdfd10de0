import type { CausalOrder, Tick, Vector } from '#src/node/clocks/vector-clock.ts';
import { isNodeId, type NodeId } from '#src/node/vocabulary.ts';

/** `before` if `b` knew everything that `a` knew, and more. */
export function compareVectors(a: Vector, b: Vector): CausalOrder {
  const aKnown = covers(b, a);
  const bKnown = covers(a, b);
  if (aKnown) return bKnown ? 'equal' : 'before';
  return bKnown ? 'after' : 'concurrent';
}

function covers(big: Vector, small: Vector): boolean {
  for (const [id, tick] of small) if (tick > (big.get(id) ?? 0)) return false;
  return true;
}

/** Ignores keys that aren't node ids. */
export function vectorFromJson(json: { readonly [node: string]: Tick }): Vector {
  const vector = new Map<NodeId, Tick>();
  for (const [key, tick] of Object.entries(json)) {
    if (isNodeId(key)) vector.set(key, tick);
  }
  return vector;
}
