import { DEFAULT_OPTIONS, type ProtocolOptions } from '../../room/protocol-options.ts';
import { LINK_CLOSED } from '../../protocols/membership/membership.ts';
import { addNodeProtocols, applyOptions, type NodeProtocols } from '../../protocols/node-protocols.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { ALL_FAULTS } from '../fault.ts';
import type { Random } from '../../node/runtime/random.ts';
import { type ScenarioRun, type Scenario, survivors, type Violation } from './scenario.ts';
import {
  addGossip,
  FIRST_HEALED_VALUE,
  type GossipNode,
  missingBroadcasts,
  gossipSafety,
  type BroadcastAction,
  broadcastAndRecord,
} from './gossip.ts';
import { membershipScenario } from './membership.ts';
import { maxLinksOf, overlayScenario } from './overlay.ts';

/** A node with all protocols that a student's browser tab runs, and what this scenario's checks remember about it. */
interface ClassNode extends NodeProtocols, GossipNode {
  /** For the membership checks: each node's incarnation and count of refuted suspicions, as this node last saw them. */
  readonly lastStatuses: Map<NodeId, { readonly incarnation: number; readonly refutations: number }>;
  /** How many links the node may have, once the faults are over. */
  maxLinks: number;
  /** The nodes that this one suspected because a link closed. The list is emptied `CALM_AFTER_MS` after the faults. */
  readonly suspectedByLink: NodeId[];
}

type ClassRun = ScenarioRun<ClassNode, BroadcastAction>;

/** Test runs have more nodes than this, so each node only links to some others. */
const FULL_MESH_UP_TO = 3;

/** Switching from the most neighbours to the fewest makes every node drop some links. */
const MIN_NEIGHBOURS = 2;
const MAX_NEIGHBOURS = 5;

/**
 * Each operation draws a number from 0 to 1. Below the first threshold, the teacher changes the protocols' options.
 * Below the second, the server reports that a node has gone. Otherwise a node broadcasts.
 */
const OPTIONS_THRESHOLD = 0.15;
const DISCONNECT_REPORT_THRESHOLD = 0.3;

/** This long after the faults, the links of crashed nodes have closed. Any that close later were dropped on purpose. */
const CALM_AFTER_MS: Milliseconds = 20_000;

/**
 * A simulation test of a whole class of students: membership, overlay and gossip together, while each node is only
 * linked to a few changing neighbours. Each protocol's guarantees must still hold. Faults and operations last
 * `safetyMs`. Then the faults heal, and the nodes have `livenessMs` to recover.
 */
export const classScenario: Scenario<ClassNode, BroadcastAction> = {
  name: 'class',
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: CALM_AFTER_MS + 30_000,
  // The overlay chooses the links, instead of the simulator.
  ownLinks: true,

  protocols(node, _incarnation, _index, optionsRandom, links) {
    const options = drawOptions(optionsRandom);
    const nodeProtocols = addNodeProtocols(node, links);
    const suspectedByLink: NodeId[] = [];
    nodeProtocols.membership.onVerdict(({ id, reason }) => {
      if (reason === LINK_CLOSED) suspectedByLink.push(id);
    });
    applyOptions(nodeProtocols, options);
    const maxLinks = maxLinksOf(options);
    return { ...nodeProtocols, ...addGossip(node), lastStatuses: new Map(), maxLinks, suspectedByLink };
  },

  operate(run, index, value) {
    const draw = run.random.next();
    if (draw < OPTIONS_THRESHOLD) return changeOptions(run);
    // The membership scenario's only operation is the server's report.
    if (draw < DISCONNECT_REPORT_THRESHOLD) return membershipScenario.operate(run, index, value);
    broadcastAndRecord(run, index, value);
  },

  healed(run) {
    changeOptions(run, MAX_NEIGHBOURS);
    for (const { index } of survivors(run)) broadcastAndRecord(run, index, FIRST_HEALED_VALUE + index);
    run.cluster.time.after(CALM_AFTER_MS, () => {
      for (const { protocols } of run.cluster.members) protocols.suspectedByLink.length = 0;
      changeOptions(run, MIN_NEIGHBOURS);
    });
  },

  safety: (run) => [...membershipScenario.safety(run), ...gossipSafety(run)],

  liveness(run) {
    const violations = [...overlayScenario.liveness(run), ...membershipScenario.liveness(run)];
    if (violations.length > 0) return violations;
    return [...falseSuspicions(run), ...missingBroadcasts(run)];
  },
};

function drawOptions(random: Random): ProtocolOptions {
  return {
    ...DEFAULT_OPTIONS,
    fullMeshUpTo: FULL_MESH_UP_TO,
    activeView: MIN_NEIGHBOURS + random.below(1 + MAX_NEIGHBOURS - MIN_NEIGHBOURS),
  };
}

/**
 * Draws new options, and gives them to every node, as the server does. A paused node applies them when it resumes.
 *
 * @param activeView the number of neighbours that each node aims for. By default, it's drawn too
 */
function changeOptions({ cluster, random }: ClassRun, activeView?: number): void {
  const drawn = drawOptions(random);
  const options = { ...drawn, activeView: activeView ?? drawn.activeView };
  for (const { node, protocols, isRunningOrPaused } of cluster.members) {
    if (!isRunningOrPaused) continue;
    protocols.maxLinks = maxLinksOf(options);
    node.dispatch(() => applyOptions(protocols, options));
  }
}

/** A node that drops a link on purpose tells the other end, and must not be suspected for it. */
function falseSuspicions(run: ClassRun): readonly Violation[] {
  return survivors(run).flatMap(({ index, machine }) =>
    machine.protocols.suspectedByLink.map((id) => ({
      rule: 'a link that is let go makes nobody suspect',
      text: `node ${index} suspected ${id}`,
    })),
  );
}
