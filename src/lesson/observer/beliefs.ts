import type { Verdict } from '../../protocols/membership/peer.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { LinkReport } from '../../node/wire/link-messages.ts';
import { memoized } from './memoized.ts';
import type { ObservedNode } from './observed.ts';

/** The failure detectors' verdicts: `beliefs.get(a).get(b)` is what a believes about b. */
export type ClassBeliefs = ReadonlyMap<NodeId, ReadonlyMap<NodeId, Verdict>>;

const verdictsById = memoized(
  (beliefs: LinkReport['beliefs']) => new Map(beliefs.map(({ id, verdict }) => [id, verdict] as const)),
);

/**
 * Collects the verdicts that nodes have reported to the teacher's page. Nodes that have crashed, are asleep, or have no
 * link to that page (aren't `watched`) are left out.
 */
export function beliefsOf(
  nodes: readonly ObservedNode[],
  reports: ReadonlyMap<NodeId, Pick<LinkReport, 'beliefs'>>,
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
  /** Null unless more than half of the nodes that have a verdict on this node agree. */
  readonly verdict: Verdict | null;
  readonly votes: { readonly [V in Verdict]: readonly NodeId[] };
  /** Whether any two nodes disagree about this node. */
  readonly disputed: boolean;
}

/** Sorted by id. A node has no vote on itself. */
export function majorityVerdicts(beliefs: ClassBeliefs): readonly MajorityVerdict[] {
  const votesBySubject = new Map<NodeId, Map<Verdict, NodeId[]>>();
  for (const [voter, verdicts] of beliefs) {
    for (const [subject, verdict] of verdicts) {
      if (subject === voter) continue;
      const votersByVerdict = votesBySubject.get(subject) ?? new Map<Verdict, NodeId[]>();
      votesBySubject.set(subject, votersByVerdict.set(verdict, [...(votersByVerdict.get(verdict) ?? []), voter]));
    }
  }
  return [...votesBySubject]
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
