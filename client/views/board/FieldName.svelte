<script lang="ts">
  import { splitKey } from '#src/lesson/lab-kit/board-round.ts';
  import type { ComparedField } from '#src/protocols/merge/comparison/comparison.ts';
  import { isInClass } from '../hidden-words.ts';
  import Words from '../Words.svelte';
  import { safeToDraw } from './drawn-text.ts';
  import { isCustomKey } from './shown-parts.ts';

  /** The name of a field of the shared board. If a student has made it up, `Words` lets the teacher hide it. */
  const { field }: { field: Pick<ComparedField, 'key' | 'firstAuthor'> } = $props();
  /** False in a made-up example, such as the merge playground, where there's nothing to hide. */
  const isRealClass = isInClass();
  /** A lab adds a tag for the round to its keys, as in 'goals #k3x9'. The name is the key without that tag. */
  const { name } = $derived(splitKey(field.key));
</script>

{#if isRealClass && field.firstAuthor && isCustomKey(name)}
  <Words author={field.firstAuthor} text={name} format={safeToDraw} />
{:else}{safeToDraw(name)}{/if}
