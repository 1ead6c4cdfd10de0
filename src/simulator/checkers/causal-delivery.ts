import type { Vector } from '../../node/clocks/event-clock.ts';
import type { NodeId } from '../../node/vocabulary.ts';

/** Checks a history of broadcasts for causal delivery, with vector clocks. */

export interface CheckedBroadcast {
  readonly id: string;
  readonly from: NodeId;
  /** The vector clock of the event that sent it. */
  readonly vector: Vector;
}

export interface CausalHistory {
  readonly broadcasts: readonly CheckedBroadcast[];
  /** For each node, the ids of the messages that it delivered, in order, its own included. */
  readonly deliveries: ReadonlyMap<NodeId, readonly string[]>;
}

export type CausalViolation =
  | {
      /** `cause` happened before `message`, but the node delivered it later or not at all. */
      readonly violation: 'effect before cause' | 'effect without cause';
      readonly node: NodeId;
      readonly message: string;
      readonly cause: string;
    }
  | {
      readonly violation: 'delivered twice' | 'delivered but never sent';
      readonly node: NodeId;
      readonly message: string;
    };

/**
 * Checks that every node delivered each message after all broadcasts that its sender could have known of. For
 * each node, this takes quadratic time.
 */
export function checkCausalDelivery({ broadcasts, deliveries }: CausalHistory): CausalViolation[] {
  const byId = new Map(broadcasts.map((broadcast) => [broadcast.id, broadcast]));
  const violations: CausalViolation[] = [];
  for (const [node, ids] of deliveries) {
    const everDelivered = new Set(ids);
    const deliveredSoFar = new Set<string>();
    for (const id of ids) {
      const message = byId.get(id);
      if (message === undefined) {
        violations.push({ violation: 'delivered but never sent', node, message: id });
        continue;
      }
      if (deliveredSoFar.has(id)) {
        violations.push({ violation: 'delivered twice', node, message: id });
        continue;
      }
      deliveredSoFar.add(id);
      for (const cause of broadcasts) {
        if (deliveredSoFar.has(cause.id) || !happenedBefore(cause, message)) continue;
        const violation = everDelivered.has(cause.id) ? 'effect before cause' : 'effect without cause';
        violations.push({ violation, node, message: id, cause: cause.id });
      }
    }
  }
  return violations;
}

/**
 * It's enough to compare the vectors' entries for the sender of `cause`: a node that knows of one of that sender's
 * events also knows of all its earlier ones.
 */
function happenedBefore(cause: CheckedBroadcast, message: CheckedBroadcast): boolean {
  const causeCounter = cause.vector.get(cause.from) ?? Infinity;
  return (message.vector.get(cause.from) ?? 0) >= causeCounter && cause.id !== message.id;
}
