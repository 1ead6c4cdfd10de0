import type { Verdict } from '../../protocols/membership/peer.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { LinkReport } from '../../node/wire/link-messages.ts';
import type { ObservedNode } from './observed.ts';

/** What each node's failure detector has reported. */
export type ClassBeliefs = ReadonlyMap<NodeId, Doubts>;

/** The nodes that one node doesn't believe alive. */
type Doubts = Pick<LinkReport, 'suspect' | 'dead'>;

/** Nodes that have crashed, are asleep, or have no link to the teacher's page (aren't `watched`) are left out. */
export function beliefsOf(nodes: readonly ObservedNode[], reports: ClassBeliefs): ClassBeliefs {
  return new Map(
    nodes.flatMap(({ id, watched, state }) => {
      const doubts = watched && state !== 'crashed' && state !== 'asleep' ? reports.get(id) : undefined;
      return doubts ? [[id, doubts] as const] : [];
    }),
  );
}

const verdictOn = (id: NodeId, { suspect, dead }: Doubts): Verdict =>
  dead.includes(id) ? 'dead' : suspect.includes(id) ? 'suspect' : 'alive';

/** One node's verdict on each of the others. */
export function verdictsOf(
  believer: NodeId,
  doubts: Doubts,
  nodes: readonly { readonly id: NodeId }[],
): ReadonlyMap<NodeId, Verdict> {
  return new Map(nodes.flatMap(({ id }) => (id === believer ? [] : [[id, verdictOn(id, doubts)] as const])));
}

export interface MajorityVerdict {
  readonly id: NodeId;
  /** Null unless more than half of the nodes that have a verdict on this node agree. */
  readonly verdict: Verdict | null;
  readonly votes: { readonly [V in Verdict]: readonly NodeId[] };
  /** Whether any two nodes disagree about this node. */
  readonly disputed: boolean;
}

/** A node has no vote on itself. */
export function majorityVerdictOn(id: NodeId, beliefs: ClassBeliefs): MajorityVerdict {
  const votes: { [V in Verdict]: NodeId[] } = { alive: [], suspect: [], dead: [] };
  const voters = [...beliefs].filter(([voter]) => voter !== id);
  for (const [voter, doubts] of voters) votes[verdictOn(id, doubts)].push(voter);
  const held = (Object.keys(votes) as Verdict[]).filter((verdict) => votes[verdict].length > 0);
  const verdict = held.find((each) => 2 * votes[each].length > voters.length) ?? null;
  return { id, verdict, votes, disputed: held.length > 1 };
}
