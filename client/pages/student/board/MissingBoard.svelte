<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import type { BoardSession } from './board-session.svelte.ts';

  /** Says why this node has no board, if it has none. */
  const { session }: { session: BoardSession } = $props();
  const { state: board } = $derived(session);
</script>

{#if board.status !== 'open'}
  <div class="stack">
    {#if board.status === 'fetching'}
      <p role="status">Fetching the board…</p>
      <progress value={board.progress} max="1" aria-label="Fetched so far"></progress>
    {:else}
      <p role="status">{board.sentence}</p>
    {/if}
    {#if board.status === 'failed'}
      <p><Button look="main" onclick={() => session.retry()}>Try again</Button></p>
    {/if}
  </div>
{/if}

<style>
  .stack {
    padding: var(--gap-5);
  }

  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>
