<script lang="ts">
  import { innerWidth } from 'svelte/reactivity/window';
  import type { TraceIndex } from '#src/trace/trace-index.ts';
  import type { Milliseconds } from '#src/vocabulary.ts';
  import Grid from '../../../ui/Grid.svelte';
  import { shortNameList } from '../../../views/words.ts';
  import { ballotOf, type LogCell, logTable, type Named } from './log-table.ts';
  import { storeTable } from './store-table.ts';

  /** Every node's log as cells, the votes as they come in, and what each copy of the store holds. */
  interface Props {
    /** By name. */
    nodes: readonly Named[];
    traceIndex: TraceIndex;
    /** Of which moment. */
    time: Milliseconds;
    /** Rises whenever something new is known. */
    version: number;
    /** Ids of nodes whose row stands out. */
    selected: readonly string[];
  }
  const { nodes, traceIndex, time, version, selected }: Props = $props();

  /** Besides the cells: a name and what the node is. */
  const BESIDE = 330;
  const BESIDE_ON_A_PHONE = 100;
  const CELL = 34;
  const MAX_COLUMNS = 28;
  const MIN_COLUMNS = 6;
  /** How many terms look different from each other: neighbours always do. */
  const COLORS = 4;
  let room = $state(0);
  const narrow = $derived((innerWidth.current ?? Infinity) < 600);
  const fitting = $derived(Math.floor((room - (narrow ? BESIDE_ON_A_PHONE : BESIDE)) / CELL));
  const width = $derived(Math.max(MIN_COLUMNS, Math.min(MAX_COLUMNS, fitting)));
  const table = $derived.by(() => {
    void version;
    return logTable(nodes, traceIndex, time, width);
  });
  const ballot = $derived(ballotOf(table.rows, traceIndex.elections, time));
  /** Once there is a result, nobody asks who hasn't voted. */
  const isOpen = $derived(!ballot?.candidates.some(({ isElected }) => isElected));
  const copies = $derived(storeTable(table.rows, traceIndex, time));
  const firstLearner = $derived(table.rows.findIndex((row) => !row.isVoter));
  const logs = $derived(
    table.rows.map(({ id, name, words, role, isUp, cells }, i) => ({
      id,
      name,
      title: `${name} ${words}`,
      words: narrow ? role : words,
      isAway: !isUp,
      isApart: i === firstLearner && i > 0,
      cells: cells.map((cell) => ({ ...cell, says: wordsOf(cell) })),
    })),
  );

  function wordsOf({ index, term, isCommitted, isInSnapshot }: LogCell): string {
    if (isInSnapshot) return `entry ${index} is in the snapshot`;
    if (term === null) return `no entry ${index}`;
    return `entry ${index} of term ${term}, ${isCommitted ? 'committed' : 'not committed'}`;
  }
</script>

{#snippet entry({ term, isCommitted, isInSnapshot }: Omit<LogCell, 'index'>)}
  {#if isInSnapshot}
    <i class="snap"></i>
  {:else if term !== null}
    <i class="mono" class:done={isCommitted} data-color={term % COLORS}>{term}</i>
  {/if}
{/snippet}

<section class="stack" bind:clientWidth={room}>
  <p class:alarm={table.isStuck} role="status">{table.summary}</p>
  {#if table.rows.length > 0}
    <p class="tiny dim marks">
      <span>{@render entry({ term: 4, isCommitted: true, isInSnapshot: false })} committed, of term 4</span>
      <span>{@render entry({ term: 4, isCommitted: false, isInSnapshot: false })} not committed yet</span>
      <span>{@render entry({ term: null, isCommitted: true, isInSnapshot: true })} in the snapshot</span>
    </p>
    <Grid
      label="The newest entries of each node’s log"
      columns={table.columns.map((index) => ({ id: String(index), name: String(index) }))}
      rows={logs}
      {selected}
      holds="marks"
      mark={entry}
    />
    {#if ballot}
      <h2>
        Votes in term {ballot.term}
        {#if isOpen}<span class="dim">· {ballot.needed} elect a leader</span>{/if}
      </h2>
      <ul class="small">
        {#each ballot.candidates as { name, voters, isElected } (name)}
          <li>
            <b>{name}</b>
            <span class="dim">{isElected ? 'was elected by' : 'is voted for by'}</span>
            {shortNameList(voters, 9)}
          </li>
        {/each}
        {#if isOpen && ballot.others.length > 0}
          <li class="dim">{shortNameList(ballot.others, 9)}: no vote in this term yet</li>
        {/if}
      </ul>
    {/if}
    {#if copies.keys.length > 0}
      <h2>
        What the store holds at each node
        {#if copies.more > 0}
          <span class="dim">and {copies.more} more {copies.more === 1 ? 'key' : 'keys'}</span>
        {/if}
      </h2>
      {#if copies.summary !== ''}<p class="small">{copies.summary}</p>{/if}
      <Grid
        label="What the store holds at each node"
        columns={copies.keys.map((key) => ({ id: key, name: key }))}
        rows={copies.rows}
      >
        {#snippet mark({ says })}<span class="clip mono">{says}</span>{/snippet}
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
    color: var(--ink);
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
    border: 1.5px solid var(--mark);
    background: repeating-linear-gradient(135deg, var(--line) 0 3px, transparent 3px 6px);
  }
</style>
