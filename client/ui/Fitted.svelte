<script lang="ts">
  import type { Snippet } from 'svelte';
  import { fitFontSize } from './dom/fit-font-size.ts';

  /** Text as large as fits its box, because nobody scrolls a projector. Give sizes inside it in `em`. */
  const { children }: { children: Snippet } = $props();

  /** That is 24 pixels on a 1080p projector, where the page is zoomed by 1.5. */
  const MIN_PX = 16;
  const MAX_PX = 27;
</script>

<div class="place" {@attach fitFontSize(MIN_PX, MAX_PX)}>
  <div>{@render children()}</div>
</div>

<style>
  .place {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    align-content: safe center;
    height: 100%;
    min-height: 0;
  }
</style>
