import { membership } from '../../protocols/membership/membership.ts';
import { type Overlay, type OverlayChoices, overlayOver } from '../../protocols/membership/overlay.ts';
import { ALL_FAULTS } from '../fault.ts';
import type { Random } from '../../node/runtime/random.ts';
import { componentsOf } from '../../node/network/parts.ts';
import { linksOf, type ScenarioRun, type Scenario, type Violation } from './scenario.ts';

interface OverlayNode {
  readonly overlay: Overlay;
  /** How many links it may have, once all is calm. */
  maxLinks: number;
}

export const maxLinksOf = ({ activeView }: Pick<OverlayChoices, 'activeView'>) => 2 * Math.ceil(activeView / 2);

/** Only up to this size is the class a full mesh, so all runs test partial views. */
const FULL_MESH_UP_TO = 3;

/** After the faults, all survivors are one mesh, and nobody has more links than it should. */
export const overlayScenario: Scenario<OverlayNode> = {
  name: 'overlay',
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: 60_000,
  ownLinks: true,

  protocols(node, _incarnation, _index, setting, links) {
    const members = node.add(membership);
    const overlay = node.add(overlayOver(links, (id) => members.view(id)?.verdict === 'dead'));
    const choices = drawChoices(setting);
    overlay.use(choices);
    return { overlay, maxLinks: maxLinksOf(choices) };
  },

  operate: (run) => choose(run),
  healed: (run) => choose(run),
  safety: () => [],

  liveness(run) {
    const graph = linksOf(run);
    const parts = componentsOf(graph);
    if (parts.length > 1) {
      const text = parts.map((part) => part.join(' ')).join(' | ');
      return [{ rule: 'after the faults the living are one mesh', text }];
    }
    return [...graph].flatMap(([index, { length }]): Violation[] => {
      const maxLinks = run.cluster.members[index]!.protocols.maxLinks;
      if (length <= maxLinks) return [];
      const text = `node ${index} has ${length} links, and should have at most ${maxLinks}`;
      return [{ rule: 'after the faults nobody has too many links', text }];
    });
  },
};

function choose({ cluster, random }: ScenarioRun<OverlayNode>): void {
  const choices = drawChoices(random);
  for (const { protocols } of cluster.members) {
    protocols.maxLinks = maxLinksOf(choices);
    protocols.overlay.use(choices);
  }
}

function drawChoices(random: Random) {
  return { fullMeshUpTo: FULL_MESH_UP_TO, activeView: 2 + random.below(4) };
}
