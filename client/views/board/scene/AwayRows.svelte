<script lang="ts">
  import type { AwayRow } from '#src/lesson/board-scene/picture.ts';
  import Things from './Things.svelte';

  /**
   * A table with a row for each student or side that wrote on the shared board while cut off. A row has their names,
   * quotes of what they wrote (`chips`), and a sentence about what the merge has kept of it (`fate`). `by` is the
   * first author's node, and `outcome` is a code for the fate, which tests read.
   */
  const { title, rows }: { title: string; rows: readonly AwayRow[] } = $props();

  /** More rows would leave no room for the board. */
  const MAX_ROWS = 6;
</script>

<table>
  <caption>
    {title}{#if rows.length > MAX_ROWS}{` (the last ${MAX_ROWS} of ${rows.length})`}{/if}
  </caption>
  <tbody>
    {#each rows.slice(-MAX_ROWS) as { by, name, chips, outcome, fate }, nth (nth)}
      <tr>
        <th scope="row" data-by={by}>{name}</th>
        <td><Things {chips} /></td>
        <td data-testid="fate-{outcome}">{fate}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    align-self: start;
    line-height: 1.25;
  }

  caption {
    color: var(--text-muted);
    text-align: start;
    white-space: nowrap;
  }

  th {
    font-weight: 700;
  }

  th,
  td {
    padding: 0.06em 0.9em 0.06em 0;
    overflow-wrap: normal;
  }

  td :global(li) {
    padding-block: 0;
    overflow-wrap: anywhere;
  }
</style>
