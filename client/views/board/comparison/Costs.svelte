<script lang="ts">
  import type { EngineCosts } from '#src/protocols/merge/comparison/comparison.ts';
  import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';

  /** A table of what each merge engine has cost for the same edits. */
  const { costs }: { costs: readonly EngineCosts[] } = $props();

  const COLUMNS = [
    { name: 'Bytes sent', costOf: ({ sentBytes }: EngineCosts) => sentBytes },
    { name: 'Bytes stored', costOf: ({ storedBytes }: EngineCosts) => storedBytes },
    { name: 'Tombstones', costOf: ({ tombstoneCount }: EngineCosts) => tombstoneCount },
  ];
  const columnMaxima = $derived(
    COLUMNS.map(({ costOf }) => Math.max(1, ...costs.map((engineCosts) => costOf(engineCosts) ?? 0))),
  );
</script>

<table class="ruled">
  <thead>
    <tr class="muted">
      <td></td>
      {#each COLUMNS as { name } (name)}<th scope="col">{name}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each costs as engineCosts (engineCosts.engine)}
      <tr>
        <th scope="row">{ENGINE_WORDS[engineCosts.engine].name}</th>
        {#each COLUMNS as { name, costOf }, column (name)}
          {const count = $derived(costOf(engineCosts))}
          <td>
            <!-- An engine that keeps its whole history has no count of tombstones. -->
            {#if count === null}
              <span class="muted">its whole history</span>
            {:else}
              {count.toLocaleString('en')}
              <span class="bar" style:width="{(100 * count) / columnMaxima[column]!}%"></span>
            {/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>
<p class="muted small">
  A tombstone is the trace of something that was removed. It’s kept so that edits which come late still find their
  place. Yjs, Automerge and Loro store a packed document. The others store their edits as they were sent, and except for
  paragraphs, they send a change instead of the whole value.
</p>

<style>
  table {
    width: 100%;
    table-layout: fixed;
    font-size: clamp(var(--size-small), 1.4 * var(--vw), var(--size-large));
  }

  th,
  td {
    padding: 6px var(--gap-3) 6px 0;
  }

  tbody th {
    font-weight: 650;
  }

  .bar {
    display: block;
    height: 4px;
    background: var(--accent);
  }

  p {
    max-width: 75ch;
  }
</style>
