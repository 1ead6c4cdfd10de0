<!-- @component One entry of a list that may have hundreds. A frame only adds a screenful, so the page keeps answering. -->
<script module lang="ts">
  /** Two lists of an ordinary class appear at once. */
  const ENTRIES_PER_FRAME = 64;

  const waiting: (() => void)[] = [];
  let shownInThisFrame = 0;

  function takeTurn(show: () => void): void {
    if (shownInThisFrame === ENTRIES_PER_FRAME) return void waiting.push(show);
    if (shownInThisFrame++ === 0) requestAnimationFrame(beginNextFrame);
    show();
  }

  function beginNextFrame(): void {
    shownInThisFrame = 0;
    for (const show of waiting.splice(0)) takeTurn(show);
  }
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';

  const { children }: { children: Snippet } = $props();
  let isShown = $state(false);
  takeTurn(() => (isShown = true));
</script>

{#if isShown}{@render children()}{/if}
