<script lang="ts">
  import NodeMark from '../../views/marks/NodeMark.svelte';
  import type { NodeLook } from '../../views/marks/node-look.ts';
  import { addLink, faultlessLink, type LinkPaths } from '../../views/mesh/link-paths.ts';
  import Paths from '../../views/mesh/LinkPaths.svelte';

  /** The front page's illustration: a mesh of seven nodes, which a partition splits in two. */

  const RADIUS = 17;
  const nodes: readonly { x: number; y: number; side: 'left' | 'right'; look: NodeLook }[] = [
    { x: 60, y: 58, side: 'left', look: 'joined' },
    { x: 176, y: 34, side: 'left', look: 'joined' },
    { x: 40, y: 168, side: 'left', look: 'joined' },
    { x: 172, y: 184, side: 'left', look: 'joined' },
    { x: 318, y: 48, side: 'right', look: 'joined' },
    { x: 424, y: 112, side: 'right', look: 'joined' },
    { x: 316, y: 182, side: 'right', look: 'unplugged' },
  ];
  const paths: LinkPaths = {};
  for (const [i, a] of nodes.entries())
    for (const b of nodes.slice(i + 1)) {
      const isOpen = a.side === b.side && a.look === 'joined' && b.look === 'joined';
      const linkState = isOpen ? 'open' : 'closed';
      // A link has a state at each of its ends, `a` and `b`.
      addLink(paths, faultlessLink({ a: linkState, b: linkState }), { ...a, radius: RADIUS }, { ...b, radius: RADIUS });
    }
</script>

<svg viewBox="0 0 460 220" aria-hidden="true">
  <Paths {paths} />
  {#each nodes as { x, y, look }, i (i)}
    <g transform="translate({x} {y})"><NodeMark {look} radius={RADIUS} /></g>
  {/each}
  <path class="wall" d="M250 0c-12 50 14 130-4 220" />
</svg>

<style>
  svg {
    width: 100%;
    height: auto;
  }

  .wall {
    fill: none;
    stroke: var(--partition-color);
    stroke-width: 2;
    stroke-dasharray: 7 7;
  }
</style>
