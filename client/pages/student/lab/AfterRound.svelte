<script lang="ts">
  import { puzzlesOf } from '#src/course/puzzles.ts';
  import { whyNoWhatIf } from '#src/course/contents.ts';
  import type { LessonView } from '../../../session/student/snapshot/lesson-view.ts';
  import Button from '../../../ui/Button.svelte';
  import { isAlone } from '../learning-alone.ts';
  import LabPuzzles from '../../../views/puzzle/LabPuzzles.svelte';
  import RoundAgain from '../../../views/what-if/RoundAgain.svelte';

  /** Follows a student's result: ‘What if?’ replays the round with changes, and the lab's puzzles let them break it. */
  const { lesson }: { lesson: LessonView } = $props();
  let asksWhatIf = $state(false);
  let breaksIt = $state(false);
  /** On /learn, the guide leads to the puzzle, so no button for it is shown here. */
  const alone = isAlone();
</script>

{#if whyNoWhatIf(lesson.name) !== undefined}
  <p class="dim">{whyNoWhatIf(lesson.name)}</p>
{:else if asksWhatIf}
  {@const { settings, names, outcome, recorded } = lesson}
  <!-- Marks would give the puzzle below away. -->
  {#key lesson.round}
    <RoundAgain
      lab={lesson.name}
      played={{ settings, names, outcome, recorded }}
      headline={lesson.result}
      hasMarks={!breaksIt}
    />
  {/key}
{:else}
  <p><Button onclick={() => (asksWhatIf = true)}>What if …?</Button></p>
{/if}
{#if breaksIt}
  <LabPuzzles lab={lesson.name} />
{:else if puzzlesOf(lesson.name).length > 0 && !alone}
  <p><Button onclick={() => (breaksIt = true)}>Can you break it yourself?</Button></p>
{/if}
