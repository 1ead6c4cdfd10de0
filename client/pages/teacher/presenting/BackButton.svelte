<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import type { Clicker } from './clicker.svelte.ts';

  /** The ‘Back’ button, which does the same as Page Up on a presentation clicker. */
  const { clicker }: { clicker: Clicker } = $props();
</script>

{#if clicker.backMove}
  <Button look="plain" title="Back (← or Page Up)" onclick={() => clicker.press('back')}>Back</Button>
{/if}
