<script lang="ts">
  import { entryOf } from '#src/course/handbook/entries.ts';
  import type { RoundResult } from '#src/lesson/observer/played-round.ts';
  import Precisely from './Precisely.svelte';
  import Problem from './Problem.svelte';
  import Reading from './Reading.svelte';

  /** The part of the handbook that students get after a round. A question of the teacher's own has none. */
  const { round }: { round: Pick<RoundResult, 'name' | 'variant' | 'concept'> } = $props();
  const entry = $derived(entryOf(round.name));
</script>

{#if entry}
  <div class="stack">
    <h3>Precisely</h3>
    {#if round.variant}<p class="muted">
        You played a variant. The source is about that, and the rest about the lab’s usual round.
      </p>{/if}
    <Precisely precisely={entry.precisely} />
    <Reading concept={round.concept} book={entry.book} />
    <h3>A practice problem</h3>
    <Problem problem={entry.problem} />
  </div>
{/if}

<style>
  h3 {
    margin-top: var(--gap-4);
  }
</style>
