<script lang="ts">
  import ClassBoard from '../../board/ClassBoard.svelte';
  import LiveBoard from './LiveBoard.svelte';
  import type { WatchProps } from './watch.ts';

  const { seen, teacher }: WatchProps = $props();
</script>

{#if teacher}
  <LiveBoard {seen} {teacher} />
{:else}
  <div><ClassBoard {seen} edition={null} /></div>
{/if}

<style>
  div {
    display: flex;
    min-height: 100%;
    padding: var(--gap-4) var(--gap-5);
  }
</style>
