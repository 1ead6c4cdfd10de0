<script lang="ts">
  import type { RoleLook } from './node-look.ts';

  interface Props {
    look: RoleLook;
    radius: number;
    /** Writes the term into the disc, if there's room and nothing else is drawn there. */
    withTerm?: boolean;
  }
  const { look, radius: r, withTerm = false }: Props = $props();

  const ringRadius = $derived(r + (r < 14 ? 3.5 : 5));
  const stroke = $derived(r < 14 ? 1.8 : 2.5);
  const crown = $derived(r < 14 ? 0.75 : r > 28 ? 1.25 : 1);
</script>

<g class="role">
  {#if look.role === 'leader'}
    <circle class="ring" r={ringRadius} stroke-width={stroke} />
    <path
      class="crown"
      transform="translate(0 {-ringRadius - 4}) scale({crown})"
      d="M-9 0l-2-11 6.5 5L0-15l4.5 9 6.5-5-2 11z"
    />
  {:else if look.role === 'candidate'}
    <circle class="ring" r={ringRadius} stroke-width={stroke} stroke-dasharray="6 4.5" />
  {/if}
  {#if look.timeoutShareLeft !== null}
    <circle
      class="left"
      r={r - (r < 14 ? 3.2 : 4.5)}
      stroke-width={stroke}
      pathLength="1"
      transform="rotate(-90)"
      style:--spent={1 - look.timeoutShareLeft}
    />
  {/if}
  {#if withTerm && look.term > 0 && r >= 14}
    <text text-anchor="middle" dy="0.36em" font-size={look.term < 100 ? 16 : 13}>{look.term}</text>
  {/if}
</g>

<style>
  .role {
    pointer-events: none;
  }

  .ring {
    fill: none;
    stroke: var(--node);
  }

  .crown {
    fill: var(--node);
    stroke: var(--surface);
    stroke-width: 1;
  }

  .left {
    fill: none;
    stroke: var(--ink-2);
    stroke-dasharray: 1 1;
    stroke-dashoffset: calc(-1 * var(--spent));
    /* The time between two updates of the page. */
    transition: stroke-dashoffset 250ms linear;
  }

  @media (prefers-reduced-motion: reduce) {
    .left {
      stroke-dashoffset: calc(-1 * round(down, var(--spent), 0.25));
    }
  }

  text {
    fill: var(--ink);
    font-family: var(--font-mono);
    font-weight: 600;
  }
</style>
