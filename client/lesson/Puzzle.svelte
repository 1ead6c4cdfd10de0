<script lang="ts">
  import { PUZZLES } from '#src/labs/puzzles.ts';
  import { markDone } from '../platform/progress.ts';
  import { playPuzzle } from '../session/simulator.ts';
  import WhatIf from './WhatIf.svelte';

  /** You are the network: break a small class in as few moves as possible. */
  const { name, onsolved }: { name: string; onsolved?: () => void } = $props();

  function solved(): void {
    markDone(`puzzle:${name}`);
    onsolved?.();
  }
</script>

{#key name}
  {#await PUZZLES.get(name)!.load() then { default: puzzle }}
    <WhatIf play={playPuzzle(name)} {puzzle} onsolved={solved} />
  {/await}
{/key}
