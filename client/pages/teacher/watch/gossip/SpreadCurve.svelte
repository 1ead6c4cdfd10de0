<script lang="ts">
  import type { Milliseconds } from '#src/node/vocabulary.ts';

  /** A count that rises in steps, with its present value in large type. */
  interface Props {
    /** Follows the value: '5' 'of 8 know it'. */
    label: string;
    /** Sorted by time. */
    steps: readonly { readonly at: Milliseconds; readonly count: number }[];
    from: Milliseconds;
    to: Milliseconds;
    /** The value at the top of the plot. It gets a dashed line if it's named. */
    top: number;
    topName?: string;
    color: string;
    'data-testid'?: string;
  }
  const { label, steps, from, to, top, topName, color, 'data-testid': testId }: Props = $props();

  const total = $derived(steps.reduce((sum, { count }) => sum + count, 0));
  /** In a square of 100, from the lower left. */
  const path = $derived.by(() => {
    let value = 0;
    const corners = steps.map(({ at, count }) => {
      value += count;
      return `H${Math.max(0, Math.min(100, (100 * (at - from)) / (to - from)))}V${100 - (100 * value) / top}`;
    });
    return `M0 100${corners.join('')}H100`;
  });
</script>

<figure style:--color={color}>
  <figcaption data-testid={testId}><b>{total}</b> {label}</figcaption>
  <div class:bounded={topName !== undefined}>
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      <path class="area" d="{path}V100z" />
      <path class="line" d={path} />
    </svg>
    {#if topName}<span class="dim">{topName}</span>{/if}
  </div>
</figure>

<style>
  figure {
    display: grid;
    grid-template-rows: auto minmax(24px, 1fr);
    gap: var(--gap-1);
    min-height: 0;
    margin: 0;
  }

  figcaption {
    font-size: clamp(var(--size-text), 1.8cqw, 1.6rem);
  }

  b {
    color: var(--color);
    font-size: 1.6em;
    line-height: 1;
  }

  div {
    position: relative;
    border-bottom: 1px solid var(--mark);
  }

  .bounded {
    border-top: 1px dashed var(--mark);
  }

  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  span {
    position: absolute;
  }

  .area {
    fill: var(--color);
    opacity: 0.12;
  }

  .line {
    fill: none;
    stroke: var(--color);
    stroke-width: 3.5;
    vector-effect: non-scaling-stroke;
  }
</style>
