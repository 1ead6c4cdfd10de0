<script lang="ts">
  import type { EndingMark } from './marks.svelte.ts';

  /**
   * A diamond that marks a message at which one fault would give a simulated round another ending. It's filled for a
   * fault of the `message` itself, and hollow for one of its sending or receiving `node`. It stands in a line of text.
   */
  const { mark = 'message' }: { mark?: EndingMark } = $props();
</script>

<svg viewBox="-10 -10 20 20" aria-hidden="true"><path class={mark} d="M0 -8l8 8l-8 8l-8 -8z" /></svg>

<style>
  svg {
    display: inline-block;
    width: 1em;
    height: 1em;
    vertical-align: -0.125em;
  }

  path {
    fill: var(--accent);
    stroke: var(--accent);
    stroke-width: 2;
  }

  .node {
    fill: var(--surface);
  }
</style>
