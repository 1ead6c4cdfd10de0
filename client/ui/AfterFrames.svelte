<script lang="ts">
  import type { Snippet } from 'svelte';

  /**
   * Renders its children a few frames after their surroundings, so that the page doesn't freeze while it builds both.
   */
  const { frames, children }: { frames: number; children: Snippet } = $props();

  let frameCount = $state(0);
  const isShown = $derived(frameCount >= frames);
  $effect(() => {
    const next = isShown ? Infinity : frameCount + 1;
    const frame = requestAnimationFrame(() => (frameCount = next));
    return () => cancelAnimationFrame(frame);
  });
</script>

{#if isShown}{@render children()}{/if}
