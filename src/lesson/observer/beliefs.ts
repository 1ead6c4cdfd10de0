import type { Verdict } from '../../protocols/membership/peer.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { Report } from '../../node/wire/link-messages.ts';
import { memoized } from './memoized.ts';
import type { ObservedNode } from './observed.ts';

/** The failure detectors' verdicts: `beliefs.get(a).get(b)` is what a believes about b. */
export type ClassBeliefs = ReadonlyMap<NodeId, ReadonlyMap<NodeId, Verdict>>;

const verdictsById = memoized(
  (beliefs: Report['beliefs']) => new Map(beliefs.map(({ id, verdict }) => [id, verdict] as const)),
);

/** Each node's failure detector's verdicts on the others. Crashed, sleeping and unreachable nodes are left out. */
export function beliefsOf(
  nodes: readonly ObservedNode[],
  reports: ReadonlyMap<NodeId, Pick<Report, 'beliefs'>>,
): ClassBeliefs {
  return new Map(
    nodes.flatMap(({ id, watched, state }) => {
      const verdicts = watched && state !== 'crashed' && state !== 'asleep' ? reports.get(id)?.beliefs : undefined;
      return verdicts ? [[id, verdictsById(verdicts)] as const] : [];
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
export function majorityVerdicts(beliefs: ClassBeliefs): readonly MajorityVerdict[] {
  const votes = new Map<NodeId, Map<Verdict, NodeId[]>>();
  for (const [voter, verdicts] of beliefs) {
    for (const [subject, verdict] of verdicts) {
      if (subject === voter) continue;
      const votersByVerdict = votes.get(subject) ?? new Map<Verdict, NodeId[]>();
      votes.set(subject, votersByVerdict.set(verdict, [...(votersByVerdict.get(verdict) ?? []), voter]));
    }
  }
  return [...votes]
    .map(([id, votersByVerdict]): MajorityVerdict => {
      const voterCount = [...votersByVerdict.values()].reduce((sum, { length }) => sum + length, 0);
      const [winner] = [...votersByVerdict].find(([, supporters]) => 2 * supporters.length > voterCount) ?? [null];
      const votersFor = (verdict: Verdict) => (votersByVerdict.get(verdict) ?? []).toSorted();
      return {
        id,
        verdict: winner,
        votes: { alive: votersFor('alive'), suspect: votersFor('suspect'), dead: votersFor('dead') },
        disputed: votersByVerdict.size > 1,
      };
    })
    .sort((a, b) => (a.id < b.id ? -1 : 1));
}
