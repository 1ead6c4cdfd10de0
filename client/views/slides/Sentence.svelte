<script lang="ts">
  import { type Cast, isQuote, type Words } from '#src/room/slides/words.ts';
  import { shortName, shortQuote } from './layout/pieces.ts';

  /** A sentence with its names looked up. A click on a name or a quotation lets the teacher hide it. */
  const { words, cast }: { words: Words; cast: Cast } = $props();
</script>

{#each words as part, i (i)}{#if typeof part === 'string'}{part}{:else if isQuote(part)}‘<bdi
      data-by={part.by}
      data-hidden={part.hiddenIndexes?.join(' ')}
      data-words={part.text}>{shortQuote(part)}</bdi
    >’{:else}<bdi data-by={part.node}>{shortName(cast, part.node)}</bdi>{/if}{/each}
