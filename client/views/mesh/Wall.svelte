<script lang="ts">
  import { distance } from './layout/geometry.ts';
  import type { MeshStage } from './mesh-stage.svelte.ts';
  import { nearestIn } from './layout/placement.ts';
  import type { NodePlace } from './layout/ring.ts';
  import { wallPath } from './wall.ts';

  /**
   * The wall between groups. It has a gap at each bridge node, and encircles a node that was dragged to another side.
   */
  const { stage }: { stage: MeshStage } = $props();

  /** The gap between a disc and the wall, so that the wall doesn't cross the node's name. */
  const GAP_PX = 24;
  const isStray = (place: NodePlace): boolean =>
    place.area !== null && distance(place, nearestIn(place.area, place)) > 0;
  const around = $derived([...stage.targets].filter(([, place]) => place.area === null || isStray(place)));
</script>

<path class="wall" d={wallPath(stage.targets, stage.box)} />
{#each around as [id, place] (id)}
  {@const { x, y, radius } = stage.places.get(id) ?? place}
  <circle class:wall={isStray(place)} cx={x} cy={y} r={radius + GAP_PX} />
{/each}

<style>
  .wall {
    stroke: var(--ink);
    stroke-width: 2;
    stroke-dasharray: 7 7;
  }

  path {
    fill: none;
  }

  circle {
    fill: var(--surface);
  }
</style>
