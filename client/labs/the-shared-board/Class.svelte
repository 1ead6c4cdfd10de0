<script lang="ts">
  import { ENGINE_WORDS } from '#src/merge/words.ts';
  import type { EngineName } from '#src/merge/engine.ts';
  import type { ClassViewProps } from '../../stage/lab-view.ts';
  import Grid from '../../ui/Grid.svelte';
  import { boardsTable } from './boards-table.ts';

  /** The class's boards, by engine and field. Differences between nodes are highlighted. */
  const { seen, snapshot }: ClassViewProps = $props();
  const there = $derived(snapshot.nodes.filter(({ present, state }) => present && state !== 'crashed'));
  const table = $derived(
    boardsTable(there, (id) => (seen.version > 0 ? seen.traceIndex.boards.at(id, seen.scene.at) : [])),
  );
  const rows = $derived(
    table.parts.flatMap(({ engines, boards, more }) => {
      const rule = rulesOf(engines);
      const rest = `and ${more} more ${more === 1 ? 'board' : 'boards'}`;
      const none = { who: rest, cells: table.fields.map(() => ({ says: '…' })) };
      return [...boards, ...(more > 0 ? [none] : [])].map(({ who, cells }, n) => ({
        ...{ id: `${rule} ${n}`, name: n === 0 ? rule : '', words: who, title: `${rule}: ${who}` },
        ...{ isApart: n === 0, cells },
      }));
    }),
  );

  /** Engines with equal results share a line. */
  function rulesOf(engines: readonly EngineName[]): string {
    if (engines.length > 1 && table.parts.length === 1) return 'Every merge rule';
    return engines.map((name) => ENGINE_WORDS[name].name).join('; ');
  }
</script>

<section class="stack">
  <h2>What each board shows</h2>
  <p role="status">{table.summary}</p>
  {#if table.parts.length === 0}
    <p class="dim">Open the lab ‘The shared board’, and everybody can write.</p>
  {:else}
    <Grid label="What each board shows" columns={table.fields.map(({ id, key }) => ({ id, name: key }))} {rows}>
      {#snippet mark({ says })}<span class="clip">{says}</span>{/snippet}
    </Grid>
    {#if table.more > 0}
      <p class="small dim">and {table.more} more {table.more === 1 ? 'field' : 'fields'}</p>
    {/if}
  {/if}
</section>
