import type { Verdict } from '#src/services/membership/peer.ts';
import type { NodeId } from '#src/vocabulary.ts';
import type { Report } from '#src/wire/link-messages.ts';
import { remembered } from './remembered.ts';
import type { Beliefs, ObservedNode } from './snapshots.ts';

const heldIn = remembered(
  (beliefs: Report['beliefs']) => new Map(beliefs.map(({ id, verdict }) => [id, verdict] as const)),
);

/** A crashed node believes nothing. */
export function beliefsOf(
  nodes: readonly ObservedNode[],
  reports: ReadonlyMap<NodeId, Pick<Report, 'beliefs'>>,
): Beliefs {
  return new Map(
    nodes.flatMap(({ id, watched, state }) => {
      const held = watched && state !== 'crashed' ? reports.get(id)?.beliefs : undefined;
      return held ? [[id, heldIn(held)] as const] : [];
    }),
  );
}

export interface MajorityVerdict {
  readonly id: NodeId;
  /** Null without a majority among the nodes that report one. */
  readonly verdict: Verdict | null;
  readonly votes: { readonly [V in Verdict]: readonly NodeId[] };
  readonly disputed: boolean;
}

/** Sorted by id. A node has no vote on itself. */
export function majorityVerdicts(beliefs: Beliefs): readonly MajorityVerdict[] {
  const votes = new Map<NodeId, Map<Verdict, NodeId[]>>();
  for (const [by, held] of beliefs) {
    for (const [of, verdict] of held) {
      if (of === by) continue;
      const cast = votes.get(of) ?? new Map<Verdict, NodeId[]>();
      votes.set(of, cast.set(verdict, [...(cast.get(verdict) ?? []), by]));
    }
  }
  return [...votes]
    .map(([id, cast]): MajorityVerdict => {
      const voters = [...cast.values()].reduce((sum, { length }) => sum + length, 0);
      const [won] = [...cast].find(([, for_]) => 2 * for_.length > voters) ?? [null];
      const of = (verdict: Verdict) => (cast.get(verdict) ?? []).toSorted();
      return {
        id,
        verdict: won,
        votes: { alive: of('alive'), suspect: of('suspect'), dead: of('dead') },
        disputed: cast.size > 1,
      };
    })
    .sort((a, b) => (a.id < b.id ? -1 : 1));
}
