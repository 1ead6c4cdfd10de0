<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Renders its children a few frames after their surroundings, so that building both doesn't freeze the page. */
  const { frames, children }: { frames: number; children: Snippet } = $props();

  let frameCount = $state(0);
  const isShown = $derived(frameCount >= frames);
  $effect(() => {
    const nextCount = isShown ? Infinity : frameCount + 1;
    const frame = requestAnimationFrame(() => (frameCount = nextCount));
    return () => cancelAnimationFrame(frame);
  });
</script>

{#if isShown}{@render children()}{/if}
