<script lang="ts">
  import type { HoldingsPanel } from '#src/room/lesson/diagram.ts';

  /** Who holds or has heard what: a row for each, and a column for each question. */
  const { panel }: { panel: HoldingsPanel } = $props();
</script>

<table class:many={panel.rows.length > 4}>
  {#if panel.title}<caption>{panel.title}</caption>{/if}
  <thead>
    <tr>
      <td></td>
      {#each panel.columns as column, nth (nth)}<th scope="col">{column}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each panel.rows as { name, cells }, row (row)}
      <tr>
        <th scope="row">{name}</th>
        {#each cells as items, column (column)}
          <td class:amount={items.some(({ bar }) => bar !== undefined)}>
            <div>
              {#each items as { says, look, bar }, nth (nth)}
                {#if bar === undefined}
                  <span class={['item', look]}>{says}</span>
                {:else}
                  <span class={['bar', look]} style:width="{65 * bar}%"></span><b>{says}</b>
                {/if}
              {/each}
            </div>
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
  {#if panel.totals}
    <tfoot>
      <tr>
        <td></td>
        {#each panel.totals as total, nth (nth)}<td>{total}</td>{/each}
      </tr>
    </tfoot>
  {/if}
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: clamp(0.9rem, 2.1cqw, 1.4rem);
    line-height: 1.2;
  }

  caption {
    padding-bottom: var(--gap-1);
    font-size: 1.1em;
    font-weight: 700;
    text-align: start;
  }

  th,
  td {
    padding: 0.55em 0.6em 0.55em 0;
    text-align: start;
    overflow-wrap: normal;
  }

  .many :is(th, td) {
    padding-block: 0.14em;
  }

  thead th {
    color: var(--ink-2);
    font-size: 0.9em;
    font-weight: 400;
    vertical-align: bottom;
  }

  tbody tr,
  tfoot tr {
    border-top: 1px solid var(--line);
  }

  tbody th,
  tfoot td {
    font-weight: 700;
  }

  td div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 6px;
  }

  .amount {
    width: 50%;
  }

  .item {
    padding: 0.1em 0.45em;
    border: 2px solid currentcolor;
    border-radius: 5px;
    background: color-mix(in srgb, currentcolor 10%, var(--surface));
    font-weight: 700;
  }

  .bar {
    min-width: 3px;
    height: 1.2em;
    border-radius: 3px;
    background: currentcolor;
  }

  .plain,
  .missing {
    font-weight: 400;
  }

  .item.plain {
    border-color: var(--line);
    background: none;
  }

  .bar.plain {
    color: var(--mark);
  }

  .marked {
    color: var(--accent);
  }

  /* The dashes say the same as the colour. */
  .wrong {
    border-style: dashed;
    color: var(--alarm);
  }

  .missing {
    border-color: transparent;
    background: none;
    color: var(--ink-2);
  }
</style>
