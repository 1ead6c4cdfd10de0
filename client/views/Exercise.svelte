<script lang="ts">
  import { PUZZLES } from '#src/course/puzzles.ts';
  import { EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
  import type { Exercise } from '#src/room/protocol-options.ts';
  import LazyComponent from '../ui/LazyComponent.svelte';

  /**
   * The puzzle or the merge example that is the current item of the teacher's lesson plan, on the projector or on a
   * phone. Each page plays it by itself, so nobody's moves or edits reach the others.
   */
  const { exercise }: { exercise: Exercise } = $props();
  const { kind, name } = $derived(exercise);
  const loadPuzzle = () => import('./puzzle/Puzzle.svelte');
  const loadExample = () => import('./playground/ProjectedExample.svelte');
</script>

<div class:puzzle={kind === 'puzzle'}>
  {#if kind === 'puzzle' && PUZZLES.has(name)}
    <LazyComponent what="the puzzle" from={loadPuzzle} props={{ name }} />
  {:else if kind !== 'puzzle' && EXAMPLES.some((example) => example.name === name)}
    <LazyComponent what="the example" from={loadExample} props={{ name, isMerged: kind === 'merged example' }} />
  {:else}
    <p>This page doesn’t know ‘{name}’. Reload it to get the newest version.</p>
  {/if}
</div>

<style>
  div {
    max-width: 80rem;
    margin-inline: auto;
    padding: var(--gap-4) var(--gap-5);
  }

  /* A puzzle is laid out for one reader, so the projector enlarges it. */
  @media (min-width: 1200px) {
    :global([data-for='class']) .puzzle {
      zoom: 1.25;
    }
  }

  /* A student's page pads all its sections, which doesn't suit those of an exercise. */
  div :global(section) {
    padding: 0 !important;
  }
</style>
