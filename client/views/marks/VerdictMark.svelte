<script lang="ts" module>
  import type { Verdict } from '#src/protocols/membership/peer.ts';
  import { wavyCircle } from './node-look.ts';

  /** SVG paths: a dot, a wavy circle and a cross. */
  const PATHS: { readonly [V in Verdict]: string } = {
    alive: 'M-2.2 0a2.2 2.2 0 1 0 4.4 0a2.2 2.2 0 1 0-4.4 0Z',
    suspect: wavyCircle(4.4, 6),
    dead: 'M-4.4-4.4L4.4 4.4M4.4-4.4L-4.4 4.4',
  };
</script>

<script lang="ts">
  /** An icon for what one node's failure detector believes about another node. */
  const { verdict }: { verdict: Verdict } = $props();
</script>

<svg width="14" height="14" viewBox="-7 -7 14 14" class={verdict} aria-hidden="true">
  <path d={PATHS[verdict]} />
</svg>

<style>
  svg {
    display: inline-block;
    vertical-align: middle;
  }

  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.5;
    stroke-linecap: round;
  }

  .alive path {
    fill: currentColor;
    stroke: none;
  }

  .dead path {
    stroke-width: 1.9;
  }
</style>
