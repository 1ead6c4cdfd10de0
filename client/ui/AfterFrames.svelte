<script lang="ts">
  import type { Snippet } from 'svelte';

  /**
   * Renders its children a few frames after their surroundings, so that the page doesn't freeze while it builds both.
   */
  const { frames, children }: { frames: number; children: Snippet } = $props();

  let passed = $state(0);
  const isShown = $derived(passed >= frames);
  $effect(() => {
    const next = isShown ? Infinity : passed + 1;
    const frame = requestAnimationFrame(() => (passed = next));
    return () => cancelAnimationFrame(frame);
  });
</script>

{#if isShown}{@render children()}{/if}
