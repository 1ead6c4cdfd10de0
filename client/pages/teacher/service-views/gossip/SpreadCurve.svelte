<script lang="ts">
  import type { Milliseconds } from '#src/node/vocabulary.ts';

  /** A step chart of a running total over time, with its present value in large type. */
  interface Props {
    /** The words after the total, such as ‘of 8 know it’. */
    label: string;
    /** Each step adds `count` to the total at the time `at`. Sorted by time. */
    steps: readonly { readonly at: Milliseconds; readonly count: number }[];
    startsAt: Milliseconds;
    endsAt: Milliseconds;
    /** The value at the top of the plot. It gets a dashed line if there is a `maxLabel`. */
    maxValue: number;
    maxLabel?: string;
    color: string;
    'data-testid'?: string;
  }
  const { label, steps, startsAt, endsAt, maxValue, maxLabel, color, 'data-testid': testId }: Props = $props();

  const total = $derived(steps.reduce((sum, { count }) => sum + count, 0));
  /** The SVG path, in a view box of 100 by 100. It begins at the lower left. */
  const path = $derived.by(() => {
    let value = 0;
    const corners = steps.map(({ at, count }) => {
      value += count;
      return `H${Math.max(0, Math.min(100, (100 * (at - startsAt)) / (endsAt - startsAt)))}V${100 - (100 * value) / maxValue}`;
    });
    return `M0 100${corners.join('')}H100`;
  });
</script>

<figure style:--color={color}>
  <figcaption data-testid={testId}><b>{total}</b> {label}</figcaption>
  <div class:bounded={maxLabel !== undefined}>
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      <path class="area" d="{path}V100z" />
      <path class="line" d={path} />
    </svg>
    {#if maxLabel}<span class="muted">{maxLabel}</span>{/if}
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
    border-bottom: 1px solid var(--border-strong);
  }

  .bounded {
    border-top: 1px dashed var(--border-strong);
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
