<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import type { Clicker } from './clicker.svelte.ts';

  /** The ‘Next’ button, which does the same as Page Down on a presentation clicker. */
  const { clicker }: { clicker: Clicker } = $props();

  const label = $derived.by(() => {
    if (clicker.isBusy) return 'One moment…';
    if (!clicker.wouldEndRound) return `Next: ${clicker.nextMove?.label}`;
    return clicker.isConfirming ? 'Press again to end the round early' : 'The round is running…';
  });
</script>

<Button
  look={clicker.wouldEndRound ? 'normal' : 'main'}
  title="→ or Page Down"
  disabled={clicker.lacksServer}
  aria-busy={clicker.isBusy}
  onclick={() => clicker.press('next')}>{label}</Button
>
