<script lang="ts">
  import type { TableCell, SettingsTable } from '#src/lesson/observer/charts.ts';
  import { wholePercent } from './format-measurement.ts';

  /**
   * Shows a cell for each combination of three settings of a lab: by row, by column and by table. A cell has up to two
   * percentages that this class has measured, and a click on it starts a round with its settings.
   */
  interface Props {
    table: SettingsTable;
    /** Null disables the cells. */
    onopen: ((settings: TableCell['settings']) => void) | null;
  }
  const { table, onopen }: Props = $props();
  const [tableSetting, columnSetting] = $derived(table.columns);
</script>

<section class="stack" aria-label="What this class has found">
  {#each tableSetting.values as tableValue, tableIndex (tableValue)}
    <table class={{ first: tableIndex === 0 }}>
      <caption>{tableSetting.label} <b>{tableValue}</b></caption>
      <thead>
        <tr>
          <th scope="row">{columnSetting.label}</th>
          {#each columnSetting.values as column (column)}<th scope="col">{column}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each table.rows as { label: rowLabel, cells } (rowLabel)}
          <tr>
            <th scope="row">{rowLabel}</th>
            {#each columnSetting.values as column, columnIndex (column)}
              {const cell = $derived(cells[tableIndex * columnSetting.values.length + columnIndex]!)}
              <td>
                <button
                  type="button"
                  aria-current={cell.isCurrent}
                  disabled={onopen === null}
                  onclick={() => onopen?.(cell.settings)}
                >
                  <span class="visually-hidden">{Object.values(cell.settings).join(', ')}.</span>
                  {#each cell.measures ?? [] as { name, label, value } (name)}
                    <span class={{ whole: value === 1 }} title={label}>
                      <span class="visually-hidden">{label}:</span>
                      {wholePercent(value)}
                    </span>
                  {:else}
                    <span class="open">? <span class="visually-hidden">Not played yet</span></span>
                  {/each}
                </button>
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  {/each}
  <p class="muted">
    Of 100 runs,
    {table.measureLabels.map((each, i) => `${i === 0 ? 'above' : 'below'}: ${each.toLowerCase()}`).join('; ')}.
    {#if onopen}Choose a cell, and ask the class.{/if}
  </p>
</section>

<style>
  section {
    gap: var(--gap-5) 0;
    padding: var(--gap-5);
    overflow: hidden auto;
  }

  table {
    width: 100%;
    table-layout: fixed;
  }

  caption {
    padding-bottom: var(--gap-2);
    color: var(--text-muted);
  }

  b {
    color: var(--text);
  }

  th {
    padding: var(--gap-2) 2px;
    text-align: center;
  }

  th[scope='row'] {
    width: 8.5rem;
    text-align: start;
  }

  thead th {
    height: 4.6rem;
    vertical-align: bottom;
    color: var(--text-muted);
    font-size: var(--size-small);
  }

  tbody tr {
    border-top: 1px solid var(--border-subtle);
  }

  td {
    padding: 2px;
  }

  /* Side by side, only the first table needs row headers. */
  @media (min-width: 900px) {
    section {
      grid-template-columns: calc(8.5rem + (100% - 8.5rem) / 3) minmax(0, 1fr) minmax(0, 1fr);
    }

    table:not(.first) {
      border-inline-start: 1px solid var(--border-strong);
    }

    table:not(.first) th[scope='row'] {
      width: 0;
      padding: 0;
      font-size: 0;
    }

    p {
      grid-column: 1 / -1;
    }
  }

  button {
    display: grid;
    place-content: center;
    width: 100%;
    height: max(52px, 7.5 * var(--vh));
    border: 2px solid transparent;
    border-radius: var(--radius);
    color: var(--alarm);
    font-size: 1.1rem;
    font-weight: 700;
    line-height: 1.2;
  }

  button:hover:enabled {
    background: var(--surface-raised);
  }

  button[aria-current='true'] {
    border-color: var(--text);
  }

  .whole {
    color: var(--good);
  }

  .open {
    color: var(--text-muted);
    font-weight: 400;
  }
</style>
