<script lang="ts">
  import { PUZZLES } from '#src/course/puzzles.ts';
  import { markDone } from '../../platform/storage/progress.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import PuzzleRound from './PuzzleRound.svelte';

  /**
   * Loads a puzzle by its name, and records in this browser when it's solved. In a puzzle, the player acts as the
   * network, and makes a protocol fail with as few moves as possible, such as losing or delaying a message.
   */
  const { name, onsolved }: { name: string; onsolved?: () => void } = $props();

  // This only changes when the name does, so a parent that passes the same name again doesn't reload the puzzle.
  const entry = $derived(PUZZLES.get(name)!);

  function markSolved(): void {
    markDone(`puzzle:${name}`);
    onsolved?.();
  }
</script>

{#key entry}
  {#await entry.load()}
    <p class="muted" aria-busy="true">Fetching the puzzle…</p>
  {:then { default: puzzle }}
    <Boundary what="this puzzle">
      <PuzzleRound {name} {puzzle} onsolved={markSolved} />
    </Boundary>
  {:catch}
    <p class="alarm">This puzzle couldn’t be fetched. Reload this page when the server is back.</p>
  {/await}
{/key}
