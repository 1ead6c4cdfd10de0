import { type CheckedBroadcast, checkCausalDelivery } from '../checkers/causal-delivery.ts';
import { MAX_HELD_MS } from '../../protocols/gossip/causal.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { ALL_FAULTS } from '../fault.ts';
import { componentsOf } from '../../node/network/parts.ts';
import { linksOf, type Scenario, survivors, type Violation } from './scenario.ts';
import {
  missingBroadcasts,
  gossipSafety,
  type BroadcastAction,
  type Gossiping,
  gossipingNode,
  type GossipRun,
  sourceOf,
  broadcastAndRecord,
} from './gossip.ts';

/** Somebody else broadcasts within this time, and may or may not have received the first broadcast. */
const ANSWERED_WITHIN_MS: Milliseconds = 400;
/** Added to an operation's value for the broadcast that answers it, so that values stay unique. */
const FIRST_ANSWER = 10_000;

/** Values from here on are broadcast after the faults. */
const FIRST_FINAL = 1_000_000;

const CATCHING_UP_MS: Milliseconds = 10_000;

/**
 * Gossip with causal delivery: every node delivers causes before their effects, unless it reports that it
 * gave up waiting for a cause.
 */
export const causalScenario: Scenario<Gossiping, BroadcastAction> = {
  name: 'causal',
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: MAX_HELD_MS + CATCHING_UP_MS,

  protocols: (node) => gossipingNode(node, { antiEntropy: true, causal: true }),

  operate(run, index, value) {
    const { members, time } = run.cluster;
    broadcastAndRecord(run, index, value);
    const other = run.random.below(members.length);
    time.after(run.random.below(ANSWERED_WITHIN_MS), () => {
      if (members[other]!.responsive) broadcastAndRecord(run, other, FIRST_ANSWER + value);
    });
  },

  healed(run) {
    // The reopened links are up once both ends have been told.
    run.cluster.time.runFor(0);
    for (const { index } of survivors(run)) broadcastAndRecord(run, index, FIRST_FINAL + index);
  },

  safety: (run) => [...gossipSafety(run), ...wrongOrders(run)],

  liveness: (run) =>
    componentsOf(linksOf(run)).flatMap((part) => {
      const delivered = part.flatMap((index) => run.cluster.members[index]!.protocols.delivered);
      return missingBroadcasts(run, part, new Set(delivered.map(({ id }) => id)));
    }),
};

/** Checked independently, from what each node had delivered when it broadcast something. */
function wrongOrders({ cluster, history }: GossipRun): Violation[] {
  const broadcasts = history.map(({ action: { id, past } }): CheckedBroadcast => {
    const vector = new Map(Array.from(past, ([source, newest]) => [asId(source), newest]));
    return { id, from: asId(sourceOf(id).source), vector };
  });
  return cluster.members.flatMap(({ protocols: { delivered } }, index): Violation[] => {
    const excused = new Set(delivered.filter(({ outOfOrder }) => outOfOrder).map(({ id }) => id));
    const ids = delivered.map(({ id }) => id);
    const deliveries = new Map([[asId(String(index)), ids]]);
    return checkCausalDelivery({ broadcasts, deliveries })
      .filter(({ message }) => !excused.has(message))
      .map((wrong) => {
        const { violation, message } = wrong;
        const cause = 'cause' in wrong ? ` for ${wrong.cause}` : '';
        const text = `node ${index} delivered ${message}: ${violation}${cause}`;
        return { rule: 'causes come before their effects', text };
      });
  });
}

/** The checker accepts any text as a node. Here, each incarnation counts as one. */
function asId(source: string): NodeId {
  return source as NodeId;
}
