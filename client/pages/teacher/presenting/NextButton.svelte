<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import type { Clicker } from './clicker.svelte.ts';

  /** Says what the clicker's key would do, and does the same. */
  const { clicker }: { clicker: Clicker } = $props();

  const label = $derived.by(() => {
    if (clicker.isBusy) return 'One moment…';
    if (!clicker.isRunning) return `Next: ${clicker.next?.label}`;
    return clicker.isConfirming ? 'Press again to end the round early' : 'The round is running…';
  });
</script>

<Button
  look={clicker.isRunning ? 'normal' : 'main'}
  title="→ or Page Down"
  disabled={clicker.isOutOfReach}
  aria-busy={clicker.isBusy}
  onclick={() => clicker.press('next')}>{label}</Button
>
