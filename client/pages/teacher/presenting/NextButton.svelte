<script lang="ts">
  import { type Controls, cutsShort, isTooSoonFor, nextButtonText } from '#src/lesson/lead/press.ts';
  import Button from '../../../ui/Button.svelte';

  /** The ‘Next’ button, which does the same as Page Down on a presentation clicker. */
  const { controls, onpress }: { controls: Controls; onpress: () => void } = $props();
  const { next, waitsFor, confirmation } = $derived(controls);
</script>

<Button
  look={cutsShort(next) ? 'normal' : 'main'}
  title={waitsFor ? `Waiting for ${waitsFor}` : '→ or Page Down'}
  data-testid={confirmation?.isForNext ? 'confirmation' : undefined}
  aria-busy={waitsFor !== null}
  aria-disabled={isTooSoonFor(next, controls)}
  onclick={onpress}
>
  {nextButtonText(controls)}
</Button>
