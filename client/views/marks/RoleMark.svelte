<script lang="ts">
  import type { RoleLook } from './node-look.ts';

  /**
   * Draws a node's role in Raft around its disc: a ring and a crown for a leader, and a dashed ring for a candidate. An
   * arc inside the disc shows how much of the election timeout is left. Sizes are in pixels.
   */
  interface Props {
    look: RoleLook;
    radius: number;
    /** Writes the Raft term into a disc that is large enough. Only set this if the disc has no glyph. */
    withTerm?: boolean;
  }
  const { look, radius: r, withTerm = false }: Props = $props();

  /** Discs below this radius get finer marks, and have no room for the term. */
  const SMALL_RADIUS = 14;
  const ringRadius = $derived(r + (r < SMALL_RADIUS ? 3.5 : 5));
  const strokeWidth = $derived(r < SMALL_RADIUS ? 1.8 : 2.5);
  const crownScale = $derived(r < SMALL_RADIUS ? 0.75 : r > 28 ? 1.25 : 1);
</script>

<g class="role">
  {#if look.role === 'leader'}
    <circle class="ring" r={ringRadius} stroke-width={strokeWidth} />
    <path
      class="crown"
      transform="translate(0 {-ringRadius - 4}) scale({crownScale})"
      d="M-9 0l-2-11 6.5 5L0-15l4.5 9 6.5-5-2 11z"
    />
  {:else if look.role === 'candidate'}
    <circle class="ring" r={ringRadius} stroke-width={strokeWidth} stroke-dasharray="6 4.5" />
  {/if}
  {#if look.timeoutShareLeft !== null}
    <circle
      class="left"
      r={r - (r < SMALL_RADIUS ? 3.2 : 4.5)}
      stroke-width={strokeWidth}
      pathLength="1"
      transform="rotate(-90)"
      style:--spent={1 - look.timeoutShareLeft}
    />
  {/if}
  {#if withTerm && look.term > 0 && r >= SMALL_RADIUS}
    <text text-anchor="middle" dy="0.36em" font-size={look.term < 100 ? 16 : 13}>{look.term}</text>
  {/if}
</g>

<style>
  .role {
    pointer-events: none;
  }

  .ring {
    fill: none;
    stroke: var(--node-color);
  }

  .crown {
    fill: var(--node-color);
    stroke: var(--surface);
    stroke-width: 1;
  }

  .left {
    fill: none;
    stroke: var(--text-muted);
    stroke-dasharray: 1 1;
    stroke-dashoffset: calc(-1 * var(--spent));
    /* The transition lasts from one update of the page to the next. */
    transition: stroke-dashoffset 250ms linear;
  }

  @media (prefers-reduced-motion: reduce) {
    .left {
      stroke-dashoffset: calc(-1 * round(down, var(--spent), 0.25));
    }
  }

  text {
    fill: var(--text);
    font-family: var(--font-mono);
    font-weight: 600;
  }
</style>
