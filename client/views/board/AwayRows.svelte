<script lang="ts">
  import { getHidden, wordsAttributes } from '../hidden-words.ts';
  import type { AwayRow } from './absence-rows.ts';

  /**
   * A table with a row for each student or side that wrote on the shared board while cut off. A row has their names,
   * quotes of what they wrote (`chips`), and a sentence about what the merge has kept of it (`fate`). `by` is the
   * first author's node, and `outcome` is a code for the fate, which tests read.
   */
  const { rows }: { rows: readonly AwayRow[] } = $props();
  const hidden = getHidden();

  /** More rows would leave no room for the board. */
  const MAX_ROWS = 6;
</script>

<table aria-label="Written while cut off">
  {#if rows.length > MAX_ROWS}<caption>The last {MAX_ROWS} of {rows.length}</caption>{/if}
  <tbody>
    {#each rows.slice(-MAX_ROWS) as { by, name, chips, outcome, fate }, nth (nth)}
      <tr>
        <th scope="row" data-by={by}>{name}</th>
        <td
          ><ul>
            {#each chips as chip (chip.by)}<li class={chip.side} {...wordsAttributes(hidden(), chip.by, chip.text)}>
                {chip.displayText}
              </li>{/each}
          </ul></td
        >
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

  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0.28em;
  }

  li {
    padding-inline: 0.5em;
    border-radius: 0.3em;
    background: color-mix(in srgb, currentcolor 9%, transparent);
    font-weight: 650;
    overflow-wrap: anywhere;
    /* Stacked combining marks must not spill into other rows. */
    overflow: clip;
  }

  .blue {
    color: var(--hue-blue);
  }

  .pink {
    color: var(--hue-pink);
  }
</style>
