<script lang="ts">
  /** Names the properties (invariants) that a lab's round has violated. The page calls them rules. */
  const { names }: { names: readonly string[] } = $props();
</script>

{#if names.length > 0}
  <p data-testid="broken-properties" class="alarm">
    <b>{names.length === 1 ? 'This rule was broken' : 'These rules were broken'}:</b>
    {names.map((name) => `‘${name}’`).join(' and ')}
  </p>
{/if}
