<script lang="ts" module>
  interface Header<Id> {
    readonly id: Id;
    readonly name: string;
    /** The tooltip. Default: the name. */
    readonly title?: string;
  }

  interface Cell {
    /** For screen readers, and as a tooltip. */
    readonly label: string;
    /** True if the cell differs from most others. */
    readonly isHighlighted?: boolean;
    readonly isSelected?: boolean;
  }

  interface Row<Id, CellData> extends Header<Id> {
    /** A second line, below the name. */
    readonly words?: string;
    /** True if the row's values may be out of date. */
    readonly isStale?: boolean;
    /** A line separates this row from those above. */
    readonly startsGroup?: boolean;
    /** One for each column. Null on the diagonal, where a node's row meets its own column. */
    readonly cells: readonly (CellData | null)[];
  }
</script>

<script lang="ts" generics="Id extends string, CellData extends Cell">
  import type { Snippet } from 'svelte';
  import { innerWidth } from 'svelte/reactivity/window';

  /** A table with arrow-key navigation. Tab stops at it once, and row and column names stay visible. */
  interface Props {
    label: string;
    columns: readonly Header<Id>[];
    rows: readonly Row<Id, CellData>[];
    /** Summary rows, which stay visible below the others. */
    totals?: readonly Row<string, CellData>[];
    /** Ids of nodes whose rows and columns stand out. */
    selected?: readonly string[];
    /**
     * `words` are texts, and `marks` are centred icons. `nodes` are icons with a column for each node, and shrink to
     * fit a whole class.
     */
    cellKind?: 'words' | 'marks' | 'nodes';
    /** Called for a chosen cell. `column` is null for a row's name, `row` for a column's, and both for the corner. */
    onchoose?: (row: Id | null, column: Id | null) => void;
    /** Draws a cell's content. `isRoomy` is true if there's room for words. */
    mark: Snippet<[cell: CellData, isRoomy: boolean]>;
  }
  const { label, columns, rows, totals = [], selected = [], ...rest }: Props = $props();
  const { cellKind = 'words', onchoose, mark } = $derived(rest);
  const hasNodeColumns = $derived(cellKind === 'nodes');

  /** With up to this many columns of nodes, cells are wide enough for words, except on a phone. */
  const MAX_ROOMY_COLUMNS = 8;
  /** With more columns of nodes than this, rows are only as high as their names, unless cells can be clicked. */
  const DENSE_ABOVE_COLUMNS = 16;
  const PHONE_WIDTH_PX = 600;
  const isNarrow = $derived((innerWidth.current ?? Infinity) < PHONE_WIDTH_PX);
  const isRoomy = $derived(!hasNodeColumns || (columns.length <= MAX_ROOMY_COLUMNS && !isNarrow));
  const isDense = $derived(hasNodeColumns && columns.length > DENSE_ABOVE_COLUMNS && !onchoose);

  /** The cell that last had the focus, to which Tab returns. The headers are row 0 and column 0. */
  let focused = $state({ row: 1, column: 0 });
  const tabStop = $derived({
    row: Math.min(focused.row, rows.length + totals.length),
    column: Math.min(focused.column, columns.length),
  });
  const tabindex = (row: number, column: number): 0 | -1 => (row === tabStop.row && column === tabStop.column ? 0 : -1);

  /** How many rows down and columns to the right each key moves the focus. */
  const ARROW_OFFSETS = new Map([
    ['ArrowLeft', [0, -1]],
    ['ArrowRight', [0, 1]],
    ['ArrowUp', [-1, 0]],
    ['ArrowDown', [1, 0]],
  ]);

  function onFocusIn({ target }: FocusEvent): void {
    const cell = target instanceof Element && target.closest<HTMLTableCellElement>('td, th');
    const row = cell && cell.closest('tr');
    if (row) focused = { row: row.rowIndex, column: cell.cellIndex };
  }

  function onKeydown(event: KeyboardEvent & { currentTarget: HTMLTableElement }): void {
    const [down, right] = ARROW_OFFSETS.get(event.key) ?? [];
    if (down !== undefined && right !== undefined)
      event.currentTarget.rows[tabStop.row + down]?.cells[tabStop.column + right]?.focus();
    else if (event.key === 'Enter' || event.key === ' ') choose();
    else return;
    event.preventDefault();
  }

  /** Reports the focused cell. That also works for a click, which has focused the cell by now. */
  function choose(): void {
    onchoose?.(rows[tabStop.row - 1]?.id ?? null, columns[tabStop.column - 1]?.id ?? null);
  }
</script>

<table
  role="grid"
  tabindex="-1"
  aria-label={label}
  class:hasIcons={cellKind !== 'words'}
  class:hasNodeColumns
  class:isRoomy
  class:isDense
  class:clickable={onchoose}
  onfocusin={onFocusIn}
  onkeydown={onKeydown}
  onclick={choose}
>
  <thead>
    <tr>
      <td role="gridcell" tabindex={tabindex(0, 0)} title={onchoose && 'All of them'}></td>
      {#each columns as { id, name, title = name }, j (id)}
        <th role="columnheader" {title} tabindex={tabindex(0, j + 1)}>
          <span class="truncate">{name}</span>
        </th>
      {/each}
    </tr>
  </thead>
  {#each [rows, totals] as sectionRows, sectionIndex (sectionIndex)}
    <tbody class:totals={sectionIndex > 0}>
      {#each sectionRows as { id, name, words, title = name, isStale, startsGroup, cells }, i (id)}
        {@const row = 1 + i + sectionIndex * rows.length}
        <tr class:isStale class:startsGroup class:selected={selected.includes(id)}>
          <th role="rowheader" {title} tabindex={tabindex(row, 0)}>
            <span class="truncate">{name}</span>
            {#if words}<span class="truncate words">{words}</span>{/if}
          </th>
          {#each cells as cell, j (j)}
            <td
              role="gridcell"
              tabindex={tabindex(row, j + 1)}
              class:self={cell === null}
              class:highlighted={cell?.isHighlighted}
              class:selected={selected.includes(columns[j]!.id)}
              aria-selected={cell?.isSelected}
              aria-label={cell && `${cell.label}${cell.isHighlighted ? ', unlike most' : ''}`}
              title={cell?.label}
              >{#if cell}{@render mark(cell, isRoomy)}{/if}</td
            >
          {/each}
        </tr>
      {/each}
    </tbody>
  {/each}
</table>

<style>
  table {
    justify-self: start;
    border-collapse: separate;
    border-spacing: 0;
    font-size: var(--size-small);
  }

  td,
  th {
    padding: 3px var(--gap-2);
    border-bottom: 1px solid var(--border-subtle);
    scroll-margin: 3rem 0 3rem 8rem;
  }

  :focus-visible {
    outline-offset: -2px;
  }

  .clickable :is(th, td:not(.self)) {
    cursor: pointer;
  }

  th {
    background: var(--surface);
    font-weight: 600;
  }

  .truncate {
    display: block;
    max-width: 11rem;
  }

  thead > tr > * {
    position: sticky;
    top: 0;
    z-index: 1;
    border: 0;
    vertical-align: bottom;
  }

  tr > :first-child {
    position: sticky;
    /* A scrolling parent sets `--side` to its own padding, so that the names stick to its very edge. */
    left: calc(-1 * var(--side, 0px));
    padding-inline-start: 0;
    background: var(--surface);
  }

  thead > tr > :first-child {
    z-index: 2;
  }

  .words {
    max-width: min(18rem, 40 * var(--vw));
    color: var(--text-muted);
    font-weight: 400;
  }

  .isStale {
    color: var(--text-muted);
  }

  .startsGroup > *,
  .totals > :first-child > * {
    border-top: 1px solid var(--border-strong);
  }

  .totals {
    position: sticky;
    bottom: calc(-1 * var(--gap-4));
    background: var(--surface);
  }

  .hasIcons :is(td, thead th) {
    padding-inline: 2px;
    text-align: center;
  }

  .hasNodeColumns tbody td {
    min-width: 30px;
    height: 24px;
    padding-block: 0;
  }

  .hasNodeColumns.clickable tbody td {
    height: 30px;
  }

  .hasNodeColumns.isRoomy tbody td {
    width: 7.6rem;
    max-width: 7.6rem;
    height: 38px;
  }

  .hasNodeColumns:not(.isRoomy) thead .truncate {
    writing-mode: vertical-rl;
    rotate: 180deg;
    max-height: 5.2rem;
    margin-inline: auto;
  }

  .isDense {
    font-size: 11px;
    line-height: 1;
  }

  .isDense tbody td {
    min-width: 21px;
    height: 14px;
    line-height: 0;
  }

  .isDense tbody th {
    padding-block: 0;
  }

  td :global(svg) {
    display: inline-block;
    vertical-align: middle;
  }

  .isDense :global(svg) {
    max-height: 12px;
  }

  .self,
  .selected,
  .selected > * {
    background: var(--surface-sunken);
  }

  .highlighted {
    color: var(--alarm);
    box-shadow: inset 0 0 0 1.5px var(--alarm);
  }

  [aria-selected='true'] {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
</style>
