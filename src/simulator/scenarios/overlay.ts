import { membership } from '../../protocols/membership/membership.ts';
import { type Overlay, type OverlayOptions, overlayProtocol } from '../../protocols/membership/overlay.ts';
import { ALL_FAULTS } from '../fault.ts';
import type { Random } from '../../node/runtime/random.ts';
import { componentsOf } from '../../node/network/connected-components.ts';
import { survivorGraph, type ScenarioRun, type Scenario, type Violation } from './scenario.ts';

interface OverlayNode {
  readonly overlay: Overlay;
  /** How many links the node may have, once the faults are over. */
  maxLinks: number;
}

/**
 * `activeView` is the number of links that a node aims for. The overlay consists of rings, each of which gives a node
 * two links, so an odd number is rounded up.
 */
export const maxLinksOf = ({ activeView }: Pick<OverlayOptions, 'activeView'>) => 2 * Math.ceil(activeView / 2);

/** A class of up to this size is a full mesh. Test runs are larger, so each node only links to some others. */
const FULL_MESH_UP_TO = 3;

const MIN_NEIGHBOURS = 2;
const MAX_NEIGHBOURS = 5;

/**
 * A simulation test of the overlay, by which nodes choose their own links. Faults and changes of the overlay's options
 * last `safetyMs`. Then the faults heal, and after `livenessMs` all surviving nodes must be connected, and none may
 * have too many links.
 */
export const overlayScenario: Scenario<OverlayNode> = {
  name: 'overlay',
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: 60_000,
  // The overlay chooses the links, instead of the simulator.
  ownLinks: true,

  protocols(node, _incarnation, _index, optionsRandom, links) {
    const failureDetector = node.add(membership);
    const overlay = node.add(overlayProtocol(links, (id) => failureDetector.view(id)?.verdict === 'dead'));
    const options = drawOptions(optionsRandom);
    overlay.setOptions(options);
    return { overlay, maxLinks: maxLinksOf(options) };
  },

  operate: (run) => changeOptions(run),
  healed: (run) => changeOptions(run),
  safety: () => [],

  liveness(run) {
    const graph = survivorGraph(run);
    const components = componentsOf(graph);
    if (components.length > 1) {
      const text = components.map((component) => component.join(' ')).join(' | ');
      return [{ rule: 'after the faults the living are one mesh', text }];
    }
    return [...graph].flatMap(([index, { length: linkCount }]): Violation[] => {
      const maxLinks = run.cluster.members[index]!.protocols.maxLinks;
      if (linkCount <= maxLinks) return [];
      const text = `node ${index} has ${linkCount} links, and should have at most ${maxLinks}`;
      return [{ rule: 'after the faults nobody has too many links', text }];
    });
  },
};

function changeOptions({ cluster, random }: ScenarioRun<OverlayNode>): void {
  const options = drawOptions(random);
  for (const { protocols } of cluster.members) {
    protocols.maxLinks = maxLinksOf(options);
    protocols.overlay.setOptions(options);
  }
}

function drawOptions(random: Random) {
  return {
    fullMeshUpTo: FULL_MESH_UP_TO,
    activeView: MIN_NEIGHBOURS + random.below(1 + MAX_NEIGHBOURS - MIN_NEIGHBOURS),
  };
}
