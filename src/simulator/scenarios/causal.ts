import { type CheckedBroadcast, checkCausalDelivery } from '../checkers/causal-delivery.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { ALL_FAULTS } from '../fault.ts';
import { type Scenario, survivors, type Violation } from './scenario.ts';
import {
  CATCHING_UP_MS,
  FIRST_HEALED_VALUE,
  missingBroadcasts,
  gossipSafety,
  type BroadcastAction,
  type GossipNode,
  addGossip,
  type GossipRun,
  parseBroadcastId,
  broadcastAndRecord,
} from './gossip.ts';

/** Each broadcast is followed within this time by a reply from a random node, which may or may not have received it. */
const REPLY_WITHIN_MS: Milliseconds = 400;
/** Added to a broadcast's value to give that of its reply, so that values stay unique. */
const REPLY_VALUE_OFFSET = 10_000;

/**
 * A simulation test of gossip's causal delivery: every node delivers causes before their effects. Faults and broadcasts
 * last `safetyMs`. Then the faults heal, and within `livenessMs` all connected nodes must have the same broadcasts.
 */
export const causalScenario: Scenario<GossipNode, BroadcastAction> = {
  name: 'causal',
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: CATCHING_UP_MS,

  protocols: (node) => addGossip(node),

  operate(run, index, value) {
    const { members, time } = run.cluster;
    broadcastAndRecord(run, index, value);
    const replierIndex = run.random.below(members.length);
    time.after(run.random.below(REPLY_WITHIN_MS), () => {
      if (members[replierIndex]!.isRunning) broadcastAndRecord(run, replierIndex, REPLY_VALUE_OFFSET + value);
    });
  },

  healed(run) {
    // Run the callbacks that are due now, which tell nodes that their links have reopened.
    run.cluster.time.runFor(0);
    for (const { index } of survivors(run)) broadcastAndRecord(run, index, FIRST_HEALED_VALUE + index);
  },

  safety: (run) => [...gossipSafety(run), ...orderViolations(run)],

  liveness: missingBroadcasts,
};

/**
 * Checks the order of deliveries. It doesn't trust the protocol's own vector clocks, but builds them from what each
 * node had delivered when it broadcast.
 */
function orderViolations({ cluster, history }: GossipRun): Violation[] {
  const broadcasts = history.map(({ action: { id, vectorClock } }): CheckedBroadcast => {
    const vector = new Map(Array.from(vectorClock, ([source, newest]) => [asNodeId(source), newest]));
    return { id, from: asNodeId(parseBroadcastId(id).source), vector };
  });
  return cluster.members.flatMap(({ protocols: { delivered } }, index): Violation[] => {
    const ids = delivered.map(({ id }) => id);
    const deliveries = new Map([[asNodeId(String(index)), ids]]);
    return checkCausalDelivery({ broadcasts, deliveries }).map((causalViolation) => {
      const { violation, message } = causalViolation;
      const cause = 'cause' in causalViolation ? ` for ${causalViolation.cause}` : '';
      const text = `node ${index} delivered ${message}: ${violation}${cause}`;
      return { rule: 'causes come before their effects', text };
    });
  });
}

/** The checker's node ids can be any text. A `source` is one incarnation of a sender, and counts as a node. */
function asNodeId(source: string): NodeId {
  return source as NodeId;
}
