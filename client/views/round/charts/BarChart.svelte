<script lang="ts">
  import type { Plot } from '#src/lesson/observer/charts.ts';
  import { formatMeasurement } from '../format-measurement.ts';

  /**
   * A bar chart of the first quantity that a lab measures. Each value of one of the lab's settings has a bar for the
   * class's latest round with that value (a ‘dot’ is one round's measurement), and a bar for what theory predicts.
   */
  const { plot }: { plot: Plot } = $props();

  const series = $derived(plot.lines[0]!);
  const columns = $derived(
    plot.values
      .map((settingValue, index) => ({
        settingValue,
        theory: series.theory[index] ?? null,
        measured: series.dots.findLast((dot) => dot.valueIndex === index) ?? null,
      }))
      .filter(({ theory, measured }) => theory !== null || measured !== null),
  );
  const maxValue = $derived(
    Math.max(...columns.flatMap(({ theory, measured }) => [theory ?? 0, measured?.value ?? 0])) || 1,
  );
</script>

{#snippet bar(value: number, kind: 'class' | 'theory')}
  <span class={kind} style:height="{(100 * value) / maxValue}%"><b>{formatMeasurement(value, plot)}</b></span>
{/snippet}

<figure>
  <figcaption><b>{series.label}</b></figcaption>
  <div class="columns">
    {#each columns as { settingValue, theory, measured } (settingValue)}
      <div class={{ now: measured?.isCurrent }}>
        <div class="bars">
          {#if measured}{@render bar(measured.value, 'class')}{/if}
          {#if theory !== null}{@render bar(theory, 'theory')}{/if}
        </div>
        <p class="small">{settingValue}</p>
      </div>
    {/each}
  </div>
  <p class="axis small muted">
    <span>{plot.axis}</span>
    <span>
      {#if columns.some(({ measured }) => measured)}<i class="class"></i> your class{/if}
      {#if columns.some(({ theory }) => theory !== null)}<i class="theory"></i> expected{/if}
    </span>
  </p>
</figure>

<style>
  figure {
    display: grid;
    gap: var(--gap-1);
  }

  .columns {
    display: flex;
    gap: var(--gap-3);
  }

  .columns > div {
    flex: 1 1 0;
    min-width: 0;
    line-height: 1.15;
    text-align: center;
  }

  .columns > .now {
    font-weight: 700;
  }

  .bars {
    display: flex;
    align-items: end;
    justify-content: center;
    gap: clamp(4px, 10%, 16px);
    height: 84px;
    padding-top: 22px;
    margin-bottom: 5px;
    border-bottom: 2px solid var(--text);
  }

  .bars span {
    position: relative;
    flex: 0 1 40px;
    min-height: 3px;
  }

  .bars b {
    position: absolute;
    inset: auto -10px calc(100% + 2px);
    white-space: nowrap;
  }

  .class {
    background: var(--hue-blue);
  }

  .theory {
    border: 2px solid var(--hue-blue);
    background: color-mix(in srgb, var(--hue-blue) 14%, var(--surface));
  }

  .bars .theory {
    border-bottom: 0;
  }

  .bars .theory b {
    font-weight: 400;
  }

  .axis {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--gap-4);
  }

  i {
    display: inline-block;
    width: 0.75em;
    height: 0.75em;
    margin-inline-start: var(--gap-2);
  }
</style>
