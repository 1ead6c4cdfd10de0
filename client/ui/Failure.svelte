<!-- @component Says what has gone wrong on this page, and offers to try again. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from './Button.svelte';

  const { onretry, children }: { onretry: () => void; children: Snippet } = $props();
</script>

<div class="flex-row wrap" role="alert">
  <p class="alarm">{@render children()}</p>
  <Button onclick={onretry}>Try again</Button>
</div>

<style>
  div {
    /* The notice may replace something larger in a grid, and shouldn't stretch to that size. */
    align-self: start;
    gap: var(--gap-2) var(--gap-4);
    padding: var(--gap-4) var(--gap-5);
  }
</style>
