<script lang="ts">
  import type { RaftLog } from './raft-log.ts';

  /** The end of one node's Raft log. Each entry shows its term, and is filled once the node knows it to be committed. */
  const { log }: { log: RaftLog } = $props();
  const { terms, firstIndex, commitIndex } = $derived(log);
</script>

{#if terms.length === 0}
  <p class="small muted">{firstIndex > 1 ? `Its ${firstIndex - 1} entries are in a snapshot.` : 'Its log is empty.'}</p>
{:else}
  <p class="small muted">The terms of its log’s entries, from index {firstIndex} on. The filled ones are committed.</p>
  <ol class="mono small" aria-label="Its Raft log">
    {#each terms as term, nth (nth)}
      {const index = $derived(firstIndex + nth)}
      <li
        class={{ committed: index <= commitIndex }}
        aria-label="Entry {index}, of term {term}, {index <= commitIndex ? 'committed' : 'not committed'}"
      >
        {term}
      </li>
    {/each}
  </ol>
{/if}

<style>
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
  }

  li {
    min-width: 1.6em;
    border: 1px solid var(--text);
    border-radius: 3px;
    text-align: center;
  }

  .committed {
    background: var(--text);
    color: var(--surface);
  }
</style>
