<script lang="ts">
  import { splitKey } from '#src/lesson/lab-kit/board-round.ts';
  import type { ComparedField } from '#src/protocols/merge/comparison/comparison.ts';
  import { isInClass } from '../hidden-words.ts';
  import Words from '../Words.svelte';
  import { legible } from './drawn-text.ts';
  import { isStudentsKey } from './shown-parts.ts';

  /** A field's name. If a student has made it up, the teacher can hide it. */
  const { field }: { field: Pick<ComparedField, 'key' | 'begunBy'> } = $props();
  const isOfClass = isInClass();
  const { name } = $derived(splitKey(field.key));
</script>

{#if isOfClass && field.begunBy && isStudentsKey(name)}
  <Words by={field.begunBy} text={name} drawn={legible} />
{:else}{legible(name)}{/if}
