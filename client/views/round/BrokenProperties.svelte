<script lang="ts">
  /** Names the properties (invariants) that a lab's round has violated. */
  const { names }: { names: readonly string[] } = $props();
</script>

{#if names.length > 0}
  <p data-testid="broken-properties" class="alarm">
    <b>{names.length === 1 ? 'This goal was missed' : 'These goals were missed'}:</b>
    {names.map((name) => `‘${name}’`).join(' and ')}
  </p>
{/if}
