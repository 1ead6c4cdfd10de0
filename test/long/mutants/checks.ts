import type { Protocol, ProtocolDefinition } from '#src/node/runtime/protocol.ts';
import type { Simulation } from '#src/simulator/scenarios/campaign.ts';
import type { TimedFault } from '#src/simulator/fault.ts';

/**
 * Looks for a bug, with or without faults, and returns whether it found one. Its imports must wait until it's
 * called, so that it gets the mutant.
 */
export interface Check {
  readonly name: string;
  readonly finds: (faults: boolean, effort?: Effort) => Promise<boolean>;
}

/** `all` searches until it finds the bug. If there should be none, a `sample` is enough. */
export type Effort = 'all' | 'sample';

const NODES = 5;

/** If this many runs don't find a bug, a class would find it before us. */
const SEEDS = 200;

const SAMPLE = 10;

interface Search {
  readonly seeds?: number;
  readonly nodes?: number;
  readonly sample?: number;
  /** Only violations of this rule count. By default all do. */
  readonly rule?: string;
}

/**
 * Some bugs need more nodes to show. If runs are long and have many events, use fewer seeds or a smaller
 * sample.
 */
export function scenario(name: string, search: Search = {}): Check {
  return searched(name, search, async () => {
    const { SIMULATIONS } = await import('#src/course/simulations.ts');
    return SIMULATIONS.find((simulation) => simulation.name === name)!;
  });
}

/** This scenario's engine needs its library passed in. */
export function scenarioWithAutomerge(search: Search = {}): Check {
  return searched('board-automerge', search, async () => {
    const { WITH_AUTOMERGE } = await import('#src/course/simulations.ts');
    return WITH_AUTOMERGE.from(await import('@automerge/automerge'));
  });
}

function searched(
  name: string,
  { seeds = SEEDS, nodes = NODES, sample = SAMPLE, rule }: Search,
  load: () => Promise<Simulation>,
): Check {
  return {
    name: `scenario \`${name}\`${rule === undefined ? '' : `: ${rule}`}`,
    async finds(faults, effort = 'all') {
      const { run } = await load();
      const most = effort === 'all' ? seeds : Math.min(seeds, sample);
      for (let seed = 0; seed < most; seed++) {
        const { violations } = run(nodes, seed, faults ? undefined : []);
        if (violations.some((found) => rule === undefined || found.rule === rule)) return true;
      }
      return false;
    },
  };
}

/** Compares the order of the vector clocks with the true one, derived from all sends and receives. */
export const vectorsAgainstTruth: Check = {
  name: 'vectors against true happened-before',
  async finds(faults) {
    const { flood } = await import('../../support/simulated/flood.ts');
    const { causalOrder } = await import('../../support/traces/causal-order.ts');
    const { cluster, traces } = await traced(3, flood);
    for (let i = 0; i < 3; i++) {
      cluster.members[i]!.protocols.broadcast(i);
      if (faults) cluster.unlink(i, (i + 1) % 3);
      cluster.time.runFor(10);
    }
    return causalOrder(traces()).disagreements.length > 0;
  },
};

/** While a link fails in one direction, nothing arrives that way, but everything does in the other. */
export const deliveriesOneWay: Check = {
  name: 'deliveries over a link that fails one way',
  async finds(faults) {
    const { timeSync } = await import('#src/protocols/timesync/time-sync.ts');
    const { Nemesis } = await import('#src/simulator/nemesis.ts');
    const { cluster, traces } = await traced(2, timeSync);
    const oneWay: TimedFault = { do: 'links', at: 0, rules: [{ from: 0, to: 1, blackhole: true }], forMs: 20_000 };
    new Nemesis(cluster, faults ? [oneWay] : []);
    cluster.time.runFor(10_000);
    const [firstHears, secondHears] = traces().map((events) => events.some(({ type }) => type === 'receive'));
    return firstHears !== true || secondHears !== !faults;
  },
};

/** A mesh was split for so long that each half has all the links it wants. It must become one again. */
export const islandsMeet: Check = {
  name: 'islands that should meet',
  async finds(faults) {
    const { overlayCluster, partCountOf } = await import('../../support/simulated/overlay-cluster.ts');
    const { split } = await import('../../support/simulated/clusters.ts');
    const cluster = overlayCluster({ nodes: 16, fullMeshUpTo: 0, activeView: 4 });
    cluster.time.runFor(20_000);
    if (faults) split(cluster, [0, 1, 2, 3, 4, 5, 6, 7]);
    cluster.time.runFor(60_000);
    cluster.setRules([]);
    for (let ms = 0; ms < 10_000 && partCountOf(cluster) > 1; ms += 50) cluster.time.runFor(50);
    return partCountOf(cluster) > 1;
  },
};

/** A mesh without faults never splits while newcomers find their places. */
export const newcomers: Check = {
  name: 'newcomers in a ring',
  async finds() {
    const { graphOf, overlayCluster } = await import('../../support/simulated/overlay-cluster.ts');
    const { componentsOf } = await import('#src/node/network/connected-components.ts');
    let present = 8;
    const knows = (self: number, other: number) => Math.max(self, other) < present;
    const cluster = overlayCluster({ nodes: 24, fullMeshUpTo: 0, activeView: 2, knows });
    // One alone would only open the ring.
    for (cluster.time.runFor(20_000); present < 24; present += 8)
      for (let step = 0; step < 100; step++) {
        if (componentsOf(graphOf(cluster)).filter((part) => part.some((index) => index < 8)).length > 1) return true;
        cluster.time.runFor(50);
      }
    return false;
  },
};

/** A full mesh, and the events of each of its nodes so far. */
async function traced<Message, P extends Protocol<Message>>(nodes: number, definition: ProtocolDefinition<Message, P>) {
  const { eventsOf, tracedCluster } = await import('../../support/simulated/clusters.ts');
  const cluster = tracedCluster({ nodes, seed: 1, protocols: (node) => node.add(definition) });
  const traces = () => cluster.members.map((_, index) => eventsOf(cluster, index));
  return { cluster, traces };
}
