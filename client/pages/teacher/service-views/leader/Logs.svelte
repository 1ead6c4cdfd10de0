<script lang="ts">
  import { innerWidth } from 'svelte/reactivity/window';
  import type { TraceIndex } from '#src/node/trace/trace-index.ts';
  import type { Milliseconds } from '#src/node/vocabulary.ts';
  import Grid from '../../../../ui/Grid.svelte';
  import { shortNameList } from '../../../../views/words/sentences.ts';
  import { latestBallot, type LogCell, logTable, type NamedNode } from './log-table.ts';
  import { storeTable } from './store-table.ts';

  /** Every node's Raft log as a row of cells, the latest votes, and each node's copy of the key-value store. */
  interface Props {
    /** Sorted by name. */
    nodes: readonly NamedNode[];
    traceIndex: TraceIndex;
    /** The moment that is shown. */
    time: Milliseconds;
    /** Rises whenever `traceIndex`, which changes in place, gets new events. */
    version: number;
    /** Ids of nodes whose row stands out. */
    selected: readonly string[];
  }
  const { nodes, traceIndex, time, version, selected }: Props = $props();

  /** The width that a row needs for the node's name and role, besides its cells. */
  const LABEL_PX = 330;
  const PHONE_LABEL_PX = 100;
  const CELL_PX = 34;
  const MAX_COLUMNS = 28;
  const MIN_COLUMNS = 6;
  /** How many colours the terms cycle through, so that consecutive terms always differ. */
  const TERM_COLOR_COUNT = 4;
  const MAX_NAMED_VOTERS = 9;
  let widthPx = $state(0);
  const isNarrow = $derived((innerWidth.current ?? Infinity) < 600);
  const fittingColumnCount = $derived(Math.floor((widthPx - (isNarrow ? PHONE_LABEL_PX : LABEL_PX)) / CELL_PX));
  const columnCount = $derived(Math.max(MIN_COLUMNS, Math.min(MAX_COLUMNS, fittingColumnCount)));
  const table = $derived.by(() => {
    void version;
    return logTable(nodes, traceIndex, time, columnCount);
  });
  const ballot = $derived(latestBallot(table.rows, traceIndex.elections, time));
  const isUndecided = $derived(!ballot?.candidates.some(({ isElected }) => isElected));
  const store = $derived(storeTable(table.rows, traceIndex, time));
  const firstNonVoterIndex = $derived(table.rows.findIndex((row) => !row.isVoter));
  const logRows = $derived(
    table.rows.map(({ id, name, roleText, role, isUp, cells }, i) => ({
      id,
      name,
      title: `${name} ${roleText}`,
      // The line below the name.
      words: isNarrow ? role : roleText,
      isStale: !isUp,
      startsGroup: i === firstNonVoterIndex && i > 0,
      cells: cells.map((cell) => ({ ...cell, label: cellLabel(cell) })),
    })),
  );

  function cellLabel({ index, term, isCommitted, isInSnapshot }: LogCell): string {
    if (isInSnapshot) return `entry ${index} is in the snapshot`;
    if (term === null) return `no entry ${index}`;
    return `entry ${index} of term ${term}, ${isCommitted ? 'committed' : 'not committed'}`;
  }
</script>

{#snippet entry({ term, isCommitted, isInSnapshot }: Omit<LogCell, 'index'>)}
  {#if isInSnapshot}
    <i class="snap"></i>
  {:else if term !== null}
    <i class="mono" class:done={isCommitted} data-color={term % TERM_COLOR_COUNT}>{term}</i>
  {/if}
{/snippet}

<section class="stack" bind:clientWidth={widthPx}>
  <p class:alarm={table.lacksMajority} role="status">{table.summary}</p>
  {#if table.rows.length > 0}
    <p class="tiny muted legend-items">
      <span>{@render entry({ term: 4, isCommitted: true, isInSnapshot: false })} committed, of term 4</span>
      <span>{@render entry({ term: 4, isCommitted: false, isInSnapshot: false })} not committed yet</span>
      <span>{@render entry({ term: null, isCommitted: true, isInSnapshot: true })} in the snapshot</span>
    </p>
    <Grid
      label="The newest entries of each node’s log"
      columns={table.columns.map((index) => ({ id: String(index), name: String(index) }))}
      rows={logRows}
      {selected}
      cellKind="marks"
      mark={entry}
    />
    {#if ballot}
      <h2>
        Votes in term {ballot.term}
        {#if isUndecided}<span class="muted">· {ballot.needed} elect a leader</span>{/if}
      </h2>
      <ul class="small">
        {#each ballot.candidates as { name, voters, isElected } (name)}
          <li>
            <b>{name}</b>
            <span class="muted">{isElected ? 'was elected by' : 'is voted for by'}</span>
            {shortNameList(voters, MAX_NAMED_VOTERS)}
          </li>
        {/each}
        {#if isUndecided && ballot.notVoted.length > 0}
          <li class="muted">{shortNameList(ballot.notVoted, MAX_NAMED_VOTERS)}: no vote in this term yet</li>
        {/if}
      </ul>
    {/if}
    {#if store.keys.length > 0}
      <h2>
        What the store holds at each node
        {#if store.omittedKeyCount > 0}
          <span class="muted">and {store.omittedKeyCount} more {store.omittedKeyCount === 1 ? 'key' : 'keys'}</span>
        {/if}
      </h2>
      {#if store.summary !== ''}<p class="small">{store.summary}</p>{/if}
      <Grid
        label="What the store holds at each node"
        columns={store.keys.map((key) => ({ id: key, name: key }))}
        rows={store.rows}
      >
        {#snippet mark({ label })}<span class="truncate mono">{label}</span>{/snippet}
      </Grid>
    {/if}
  {/if}
</section>

<style>
  h2 span {
    font-weight: 400;
  }

  i {
    --term: var(--hue-blue);
    display: inline-grid;
    place-items: center;
    width: 28px;
    height: 28px;
    border: 1.5px dashed var(--term);
    border-radius: 5px;
    color: var(--text);
    font-size: var(--size-small);
    font-style: normal;
    vertical-align: middle;
  }

  [data-color='1'] {
    --term: var(--hue-amber);
  }

  [data-color='2'] {
    --term: var(--hue-green);
  }

  [data-color='3'] {
    --term: var(--hue-pink);
  }

  .done {
    border-style: solid;
    background: color-mix(in srgb, var(--term) 22%, var(--surface));
  }

  .snap {
    border: 1.5px solid var(--border-strong);
    background: repeating-linear-gradient(135deg, var(--border-subtle) 0 3px, transparent 3px 6px);
  }
</style>
