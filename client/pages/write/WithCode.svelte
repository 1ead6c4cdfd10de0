<script lang="ts">
  /** A sentence in which text between backticks is code. */
  const { text }: { text: string } = $props();
</script>

{#each text.split('`') as part, nth (nth)}{#if nth % 2 === 1}<code class="mono">{part}</code>{:else}{part}{/if}{/each}

<style>
  code {
    padding-inline: 0.2em;
    border-radius: 3px;
    background: var(--surface-sunken);
    font-size: 0.92em;
  }
</style>
