<script lang="ts">
  import { PUZZLES } from '#src/labs/puzzles.ts';
  import { playPuzzle } from '../session/simulator.ts';
  import WhatIf from './WhatIf.svelte';

  /** You are the network: break a small class in as few moves as possible. */
  const { lab }: { lab: string } = $props();
</script>

{#await PUZZLES.get(lab)!() then { default: puzzle }}
  <WhatIf play={playPuzzle(lab)} {puzzle} />
{/await}
