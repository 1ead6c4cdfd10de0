import type { DrawnMesh, FaultSummary, MeshLink } from './drawn-mesh.ts';

/** More links with the same fault would hide the faces. */
const MAX_DRAWN_PER_FAULT = 30;
/** With this many lines, a faulty node would look like the hub of the class. */
const MIN_SPOKES = 4;
/** If more nodes have only faulty links, the fault is the network's. */
const MAX_NAMED_NODES = 3;

/**
 * The class as free play draws it: with its faulty links, and without the healthy ones. A fault that all links of a node
 * have is shown at that node, and one that very many links have is counted.
 *
 * @param isWanted whether to draw a link anyway, such as one of a selected node
 */
export function withFaultsOnly(mesh: DrawnMesh, isWanted: (link: MeshLink) => boolean): DrawnMesh {
  const links = linksThatShouldWork(mesh);
  const ofNodes = faultsOfNodes(links);
  const namedIds = new Set(ofNodes.map(({ node }) => node));
  const faults = links.filter((link) => isFaulty(link) && !namedIds.has(link.a) && !namedIds.has(link.b));
  const counted = [...new Set(faults.map(({ look }) => look))]
    .map((look) => ({ node: null, look, count: faults.filter((link) => link.look === look).length }))
    .filter(({ count }) => count > MAX_DRAWN_PER_FAULT);
  const drawn = new Set(faults.filter((link) => counted.every(({ look }) => look !== link.look)));
  return {
    ...mesh,
    nodes: mesh.nodes.map((node) =>
      namedIds.has(node.id) ? { ...node, faultIcons: ['links', ...node.faultIcons] } : node,
    ),
    links: mesh.links.filter((link) => drawn.has(link) || (!link.isAcrossWall && isWanted(link))),
    faultSummaries: [...ofNodes, ...counted],
    isCrowd: true,
  };
}

const isFaulty = ({ look }: MeshLink): boolean => look !== 'clear' && look !== 'relayed';

/** Leaves a link out if the wall, or the state of one of its nodes, already shows why it's down. */
function linksThatShouldWork({ nodes, links }: DrawnMesh): MeshLink[] {
  const joinedIds = new Set<string>(nodes.flatMap(({ id, look }) => (look === 'joined' ? id : [])));
  return links.filter(({ a, b, look, isAcrossWall }) => {
    const isDown = look === 'closed' || look === 'split' || look === 'connecting';
    return !isAcrossWall && (!isDown || (joinedIds.has(a) && joinedIds.has(b)));
  });
}

function faultsOfNodes(links: readonly MeshLink[]): FaultSummary[] {
  const linksByNode = new Map<string, MeshLink[]>();
  for (const link of links)
    for (const node of [link.a, link.b]) {
      if (!linksByNode.has(node)) linksByNode.set(node, []);
      linksByNode.get(node)!.push(link);
    }
  const summaries = [...linksByNode].flatMap(([node, ownLinks]) => {
    const { look } = ownLinks[0]!;
    const areAlike = ownLinks.length >= MIN_SPOKES && ownLinks.every((link) => isFaulty(link) && link.look === look);
    return areAlike ? { node, look, count: ownLinks.length } : [];
  });
  return summaries.length <= MAX_NAMED_NODES ? summaries : [];
}
