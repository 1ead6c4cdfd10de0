<script lang="ts">
  import type { CellEntry, DiagramTable } from '#src/room/activity/diagram.ts';
  import { revealClassOf } from './reveal.ts';

  /**
   * A table that explains a lab's round, with a few texts or bars in each cell. The projector reveals it in numbered
   * steps (moments): items after `currentMoment` get the class `to-come`, which hides them.
   */
  const { table, currentMoment }: { table: DiagramTable; currentMoment: number | undefined } = $props();

  /** A row's name of up to this many letters isn't wrapped. */
  const MAX_UNBROKEN_LENGTH = 20;

  /** The longest bar takes this much of its cell, which leaves room for its text. */
  const MAX_BAR_PERCENT = 65;

  /** A row's name appears with its first item, because the name may give the ending away. */
  const isToCome = (items: readonly CellEntry[]) =>
    items.length > 0 && items.every(({ moment }) => revealClassOf(moment, currentMoment) === 'to-come');

  /** A total appears with the last item of its column. */
  const lastMomentOf = (column: number) =>
    Math.max(-1, ...table.rows.flatMap(({ cells }) => (cells[column] ?? []).flatMap(({ moment }) => moment ?? [])));
</script>

<table class:many={table.rows.length > 4}>
  {#if table.title}<caption>{table.title}</caption>{/if}
  <thead>
    <tr>
      <td></td>
      {#each table.columns as column, nth (nth)}<th scope="col">{column}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each table.rows as { name, cells }, row (row)}
      <tr>
        <th scope="row" class:to-come={isToCome(cells.flat())} class:short={name.length <= MAX_UNBROKEN_LENGTH}
          >{name}</th
        >
        {#each cells as items, column (column)}
          <td class:amount={items.some(({ barLength }) => barLength !== undefined)}>
            <div>
              {#each items as { text, look, barLength, moment }, nth (nth)}
                {@const reveal = revealClassOf(moment, currentMoment)}
                {#if barLength === undefined}
                  <span class={['item', look, reveal]}>{text}</span>
                {:else}
                  <span class={['bar', look, reveal]} style:width="{MAX_BAR_PERCENT * barLength}%"></span><b
                    class={reveal}>{text}</b
                  >
                {/if}
              {/each}
            </div>
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
  {#if table.totals}
    <tfoot>
      <tr>
        <td></td>
        {#each table.totals as total, nth (nth)}<td
            class={revealClassOf(lastMomentOf(nth), currentMoment) === 'to-come' ? 'to-come' : null}>{total}</td
          >{/each}
      </tr>
    </tfoot>
  {/if}
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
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
    color: var(--text-muted);
    font-size: max(min(1em, 1rem), 0.9em);
    font-weight: 400;
    vertical-align: bottom;
  }

  tbody tr,
  tfoot tr {
    border-top: 1px solid var(--border-subtle);
  }

  @container (min-width: 760px) {
    .short {
      white-space: nowrap;
    }
  }

  tbody th,
  tfoot td {
    font-weight: 700;
  }

  td div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.2em 0.4em;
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

  .pointed-at:not(.bar) {
    border-radius: 5px;
    outline: 3px solid var(--text);
    outline-offset: 1px;
  }

  td b {
    padding-inline: 0.2em;
  }

  .plain,
  .missing {
    font-weight: 400;
  }

  .item.plain {
    border-color: var(--border-subtle);
    background: none;
  }

  .bar.plain {
    color: var(--border-strong);
  }

  .marked {
    color: var(--accent);
  }

  /* The dashes repeat what the colour says, for readers who can't tell colours apart. */
  .wrong {
    border-style: dashed;
    color: var(--alarm);
  }

  .missing {
    border-color: transparent;
    background: none;
    color: var(--text-muted);
  }
</style>
