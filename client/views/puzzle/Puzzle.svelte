<script lang="ts">
  import { PUZZLES } from '#src/course/puzzles.ts';
  import { markDone } from '../../platform/storage/progress.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import PuzzleRound from './PuzzleRound.svelte';

  /** You are the network: break a small class in as few moves as possible. */
  const { name, onsolved }: { name: string; onsolved?: () => void } = $props();

  // A parent may pass the same name with every snapshot, and that mustn't load the puzzle again.
  const listed = $derived(PUZZLES.get(name));

  function solved(): void {
    markDone(`puzzle:${name}`);
    onsolved?.();
  }
</script>

{#key listed}
  {#if listed}
    {#await listed.load()}
      <p class="dim" aria-busy="true">Fetching the puzzle…</p>
    {:then { default: puzzle }}
      <Boundary what="this puzzle">
        <PuzzleRound {name} {puzzle} onsolved={solved} />
      </Boundary>
    {:catch}
      <p class="alarm">This puzzle couldn’t be fetched. Reload this page when the server is back.</p>
    {/await}
  {:else}
    <p class="alarm">There is no puzzle with this name. Reload this page: the puzzle may be newer than it.</p>
  {/if}
{/key}
