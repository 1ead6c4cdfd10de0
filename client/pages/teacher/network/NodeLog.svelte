<script lang="ts">
  /** One node's Raft log in the live class, as the term of each entry. */
  const { terms }: { terms: readonly number[] } = $props();
</script>

<p class="small muted">The terms of its log’s entries, none of which is committed yet.</p>
<ol class="mono small" aria-label="Its Raft log">
  {#each terms as term, nth (nth)}
    <li aria-label="Entry {nth + 1}, of term {term}">{term}</li>
  {/each}
</ol>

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
</style>
