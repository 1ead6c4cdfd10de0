<script lang="ts">
  import type { Snippet } from 'svelte';
  import { fitText } from './dom/fit-text.ts';

  /**
   * Text at the largest font size that fits its box, because nobody scrolls a projector. Give sizes inside it in `em`.
   */
  interface Props {
    maxPx: number;
    /** Whether the content is at the top of the box, or in its middle. */
    align?: 'start' | 'center';
    children: Snippet;
  }
  const { maxPx, align = 'center', children }: Props = $props();

  /** This makes 24 pixels on a 1080p projector, where the page has a zoom of 1.5. */
  const MIN_PX = 16;
</script>

<div class="place" style:align-content="safe {align}" {@attach fitText(MIN_PX, maxPx)}>
  <div>{@render children()}</div>
</div>

<style>
  .place {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    height: 100%;
    min-height: 0;
  }
</style>
