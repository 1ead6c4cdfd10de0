import { componentsOf } from '../../node/network/parts.ts';
import { DEFAULT_CHOICES, type RoomChoices } from '../../room/choices.ts';
import type { Delivery, GossipChoices } from '../../protocols/gossip/gossip.ts';
import { LINK_CLOSED } from '../../protocols/membership/membership.ts';
import { addNodeProtocols, applyChoices, type NodeProtocols } from '../../protocols/node-protocols.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { ALL_FAULTS } from '../fault.ts';
import type { Random } from '../../node/runtime/random.ts';
import { linksOf, type ScenarioRun, type Scenario, survivors, type Violation } from './scenario.ts';
import { missingBroadcasts, gossipSafety, type BroadcastAction, broadcastAndRecord } from './gossip.ts';
import { membershipScenario } from './membership.ts';
import { maxLinksOf, overlayScenario } from './overlay.ts';

/** A node with everything that a tab runs, and what this scenario's checks remember about it. */
interface ClassNode extends NodeProtocols {
  readonly choices: GossipChoices;
  readonly delivered: Delivery[];
  readonly lastStatuses: Map<NodeId, { readonly incarnation: number; readonly refutations: number }>;
  maxLinks: number;
  /** Nodes that it suspected because a link closed, since the network became calm. */
  readonly suspectedByLink: NodeId[];
}

type ClassRun = ScenarioRun<ClassNode, BroadcastAction>;

/** Only up to this size is the class a full mesh, so all runs test partial views. */
const FULL_MESH_UP_TO = 3;

/** Values from here on are broadcast after the faults. */
const FIRST_FINAL = 1_000_000;

/** Switching from the most neighbours to the fewest makes every node drop some links. */
const FEWEST_NEIGHBOURS = 2;
const MAX_NEIGHBOURS = 5;

const CAUSAL_SHARE = 0.3;

/**
 * Cumulative shares of the operations: the teacher changes the settings, or the server reports that a node has gone.
 */
const SETTINGS_SHARE = 0.15;
const WITNESS_SHARE = 0.3;

/** By then, the links of crashed nodes have closed. Links that close later were dropped on purpose. */
const CALM_AFTER_MS: Milliseconds = 20_000;

/**
 * Everything that a tab runs, over a changing partial view. All guarantees must also hold when the protocols
 * run together.
 */
export const classScenario: Scenario<ClassNode, BroadcastAction> = {
  name: 'class',
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: CALM_AFTER_MS + 30_000,
  ownLinks: true,

  protocols(node, _incarnation, _index, setting, links) {
    const choices = drawChoices(setting);
    const program = addNodeProtocols(node, links);
    const delivered: Delivery[] = [];
    program.gossip.onDeliver((delivery) => delivered.push(delivery));
    const suspectedByLink: NodeId[] = [];
    program.membership.onVerdict(({ id, reason }) => {
      if (reason === LINK_CLOSED) suspectedByLink.push(id);
    });
    applyChoices(program, choices);
    const maxLinks = maxLinksOf(choices);
    return { ...program, choices, delivered, lastStatuses: new Map(), maxLinks, suspectedByLink };
  },

  operate(run, index, value) {
    const chance = run.random.next();
    if (chance < SETTINGS_SHARE) return chooseForAll(run);
    if (chance < WITNESS_SHARE) return membershipScenario.operate(run, index, value);
    broadcastAndRecord(run, index, value);
  },

  healed(run) {
    chooseForAll(run, MAX_NEIGHBOURS);
    for (const { index } of survivors(run)) broadcastAndRecord(run, index, FIRST_FINAL + index);
    run.cluster.time.after(CALM_AFTER_MS, () => {
      for (const { protocols } of run.cluster.members) protocols.suspectedByLink.length = 0;
      chooseForAll(run, FEWEST_NEIGHBOURS);
    });
  },

  safety: (run) => [...membershipScenario.safety(run), ...gossipSafety(run)],

  liveness(run) {
    const wrong = [...overlayScenario.liveness(run), ...membershipScenario.liveness(run)];
    if (wrong.length > 0) return wrong;
    return [...suspectedForNothing(run), ...undeliveredBroadcasts(run)];
  },
};

function drawChoices(random: Random): RoomChoices {
  return {
    ...DEFAULT_CHOICES,
    fullMeshUpTo: FULL_MESH_UP_TO,
    activeView: FEWEST_NEIGHBOURS + random.below(1 + MAX_NEIGHBOURS - FEWEST_NEIGHBOURS),
    causal: random.next() < CAUSAL_SHARE,
  };
}

/** The server tells all tabs. A paused one handles it when it resumes. */
function chooseForAll({ cluster, random }: ClassRun, activeView?: number): void {
  const drawn = drawChoices(random);
  const choices = { ...drawn, activeView: activeView ?? drawn.activeView };
  for (const { node, protocols, alive } of cluster.members) {
    if (!alive) continue;
    protocols.maxLinks = maxLinksOf(choices);
    node.dispatch(() => applyChoices(protocols, choices));
  }
}

/** A node that drops a link says so, and must not be suspected for it. */
function suspectedForNothing(run: ClassRun): readonly Violation[] {
  return survivors(run).flatMap(({ index, machine }) =>
    machine.protocols.suspectedByLink.map((id) => ({
      rule: 'a link that is let go makes nobody suspect',
      text: `node ${index} suspected ${id}`,
    })),
  );
}

/** Neighbours sync, so everybody must get every broadcast that any of them has. */
function undeliveredBroadcasts(run: ClassRun): readonly Violation[] {
  return componentsOf(linksOf(run)).flatMap((part) => {
    const delivered = part.flatMap((index) => run.cluster.members[index]!.protocols.delivered);
    return missingBroadcasts(run, part, new Set(delivered.map(({ id }) => id)));
  });
}
