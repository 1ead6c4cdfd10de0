<script lang="ts">
  import type { Press } from '#src/lesson/lead/press.ts';
  import { type Lens, LENS_TITLES, LENSES } from '#src/room/live/live-class.ts';
  import Choice from '../../../ui/Choice.svelte';

  const { lens, onpress }: { lens: Lens; onpress: (button: Press['button']) => unknown } = $props();
</script>

<div>
  <Choice
    label="Lens"
    options={LENSES.map((value) => ({ value, name: LENS_TITLES[value] }))}
    chosen={lens}
    onchoose={(chosen) => onpress({ do: 'change live class', change: { do: 'set', settings: { lens: chosen } } })}
  />
</div>

<style>
  /* The class reads which lens it's looking through. */
  div :global(button) {
    font-size: 23px;
  }

  div :global([aria-pressed='true']) {
    font-weight: 700;
  }
</style>
