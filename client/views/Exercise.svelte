<script lang="ts">
  import { PUZZLES } from '#src/course/puzzles.ts';
  import { EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
  import type { Exercise } from '#src/room/activity/activity.ts';
  import LazyComponent from '../ui/LazyComponent.svelte';

  /**
   * Shows the current item of the teacher's lesson plan, if it's a puzzle or an example of merging conflicting edits
   * (`merged example` shows the result at once). Each tab plays it by itself, so nobody's moves or edits reach others.
   */
  const { exercise }: { exercise: Exercise } = $props();
  const { kind, name } = $derived(exercise);
  const loadPuzzle = () => import('./puzzle/Puzzle.svelte');
  const loadExample = () => import('./playground/ProjectedExample.svelte');
</script>

<div class={{ puzzle: kind === 'puzzle' }}>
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

  /* This undoes the padding that a student's page gives to every section. */
  div :global(section) {
    padding: 0 !important;
  }
</style>
