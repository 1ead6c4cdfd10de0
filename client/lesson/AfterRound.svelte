<script lang="ts">
  import { puzzlesOf } from '#src/labs/puzzles.ts';
  import type { LessonView } from '../session/snapshots.ts';
  import Button from '../ui/Button.svelte';
  import LabPuzzles from './LabPuzzles.svelte';
  import RoundAgain from './RoundAgain.svelte';

  /** For students who have read their result: change this round, or break a small one. */
  const { lesson }: { lesson: LessonView } = $props();
  let asksWhatIf = $state(false);
  let breaksIt = $state(false);
</script>

{#if lesson.recorded && asksWhatIf}
  <RoundAgain lab={lesson.name} recorded={lesson.recorded} headline={lesson.result} />
{:else if lesson.recorded}
  <p><Button onclick={() => (asksWhatIf = true)}>What if …?</Button></p>
{/if}
{#if breaksIt}
  <LabPuzzles lab={lesson.name} />
{:else if puzzlesOf(lesson.name).length > 0}
  <p><Button onclick={() => (breaksIt = true)}>Can you break it yourself?</Button></p>
{/if}
