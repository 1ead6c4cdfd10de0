<script lang="ts">
  import type { Snippet } from 'svelte';
  import { fitText } from './dom/fit-text.ts';

  /** Text that is as large as its place allows, because nobody scrolls a projector. Sizes inside it are in `em`. */
  interface Props {
    maxPx: number;
    /** Whether its content stands at the top of the place, or in its middle. */
    align?: 'start' | 'center';
    children: Snippet;
  }
  const { maxPx, align = 'center', children }: Props = $props();

  /** 24 pixels on a projector with 1080 lines, where the page is zoomed by half. */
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
