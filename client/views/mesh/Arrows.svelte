<script lang="ts">
  import { arrowPaths } from '../marks/arrow.ts';
  import type { MeshArrow } from './drawn-mesh.ts';
  import { lineBetween } from './layout/geometry.ts';
  import type { NodePlaces } from './layout/places.ts';
  import { endsOfLink } from './layout/route.ts';

  /** Draws arrows between nodes in the picture of the class. `places` has each node's position and radius. */
  const { arrows, places }: { arrows: readonly MeshArrow[]; places: NodePlaces } = $props();

  const GAP_TO_NODE_PX = 3;
</script>

<g aria-hidden="true">
  {#each arrows as { from, to, color, isDashed, isFaint } (to)}
    {@const [a, b] = [places.get(from), places.get(to)]}
    {#if a && b}
      {@const strokeWidth = Math.max(1.2, Math.min(3.5, b.radius / 6))}
      {@const headLengthPx = 4.5 * strokeWidth}
      {@const { line, head } = arrowPaths(...lineBetween(...endsOfLink(a, b, places), GAP_TO_NODE_PX), headLengthPx)}
      <g opacity={isFaint ? 0.2 : null}
        ><path d={line} style:stroke={color} stroke-width={strokeWidth} stroke-dasharray={isDashed ? '7 6' : null} />
        <path d={head} style:fill={color} /></g
      >
    {/if}
  {/each}
</g>
