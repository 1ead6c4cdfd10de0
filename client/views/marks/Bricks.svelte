<script lang="ts">
  import { distance, type Point } from './geometry.ts';

  /** A straight piece of wall: two rows of bricks, one shifted by half a brick. */
  const { from, to }: { from: Point; to: Point } = $props();
  const degrees = $derived((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
</script>

<g transform="translate({from.x} {from.y}) rotate({degrees})">
  <path d="M0-4.5h{distance(from, to)}" />
  <path d="M0 4.5h{distance(from, to)}" stroke-dashoffset="10" />
</g>

<style>
  path {
    stroke: var(--wall-color);
    stroke-width: 7;
    stroke-dasharray: 18 2;
  }
</style>
