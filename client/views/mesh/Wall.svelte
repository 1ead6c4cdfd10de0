<script lang="ts">
  import Bricks from './Bricks.svelte';
  import { distance } from './layout/geometry.ts';
  import type { MeshLayout } from './mesh-layout.svelte.ts';
  import { nearestIn } from './layout/placement.ts';
  import type { NodePlace } from './layout/places.ts';
  import { wallsBetween } from './wall.ts';

  /**
   * Draws a network partition as a wall between the groups' areas. The wall has a gap at each bridge: a node that can
   * reach both sides, and has no area. A node that was dragged out of its area gets a wall around it.
   */
  const { layout }: { layout: MeshLayout } = $props();

  /** The gap between a disc and the wall, so that the wall doesn't cross the node's name. */
  const GAP_PX = 34;
  const isOutsideArea = (place: NodePlace): boolean =>
    place.area !== null && distance(place, nearestIn(place.area, place)) > 0;
  /** The bridges and the nodes outside their areas, by where they'll be once they've stopped moving. */
  const encircledNodes = $derived(
    [...layout.targetPlaces].filter(([, place]) => place.area === null || isOutsideArea(place)),
  );
</script>

<g data-testid="wall"
  >{#each wallsBetween(layout.targetPlaces, layout.box) as [from, to], nth (nth)}<Bricks {from} {to} />{/each}</g
>
{#each encircledNodes as [id, place] (id)}
  {@const { x, y, radius } = layout.places.get(id) ?? place}
  <!-- The circle's fill hides the wall behind it, and so makes the gap. -->
  <circle class:wall={isOutsideArea(place)} cx={x} cy={y} r={radius + GAP_PX} />
{/each}

<style>
  .wall {
    stroke: var(--wall-color);
    stroke-width: 7;
    stroke-dasharray: 18 2;
  }

  circle {
    fill: var(--surface);
  }
</style>
