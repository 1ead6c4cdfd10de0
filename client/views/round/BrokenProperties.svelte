<script lang="ts">
  /** What should have held in a round, and didn't. */
  const { names }: { names: readonly string[] } = $props();
</script>

{#if names.length > 0}
  <p class="alarm">
    {names.length === 1 ? 'This rule was broken' : 'These rules were broken'}:
    <b>{names.map((name) => `‘${name}’`).join(' and ')}</b>
  </p>
{/if}
