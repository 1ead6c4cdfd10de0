<script lang="ts">
  import { puzzlesOf } from '#src/course/puzzles.ts';
  import { whyNoWhatIf } from '#src/course/contents.ts';
  import type { LessonView } from '../../../session/student/snapshot/lesson-view.ts';
  import Button from '../../../ui/Button.svelte';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import { isAlone } from '../learning-alone.ts';

  /** Follows a student's result: ‘What if?’ replays the round with changes, and the lab's puzzles let them break it. */
  const { lesson }: { lesson: LessonView } = $props();
  let asksWhatIf = $state(false);
  let breaksIt = $state(false);
  /** On /learn, the guide leads to the puzzle, so no button for it is shown here. */
  const alone = isAlone();

  // These are large, and a whole class gets its result at the same moment.
  const loadWhatIf = () => import('../../../views/what-if/RoundAgain.svelte');
  const loadPuzzles = () => import('../../../views/puzzle/LabPuzzles.svelte');
</script>

{#if whyNoWhatIf(lesson.name) !== undefined}
  <p class="dim">{whyNoWhatIf(lesson.name)}</p>
{:else if asksWhatIf}
  {@const { settings, names, outcome, recorded } = lesson}
  <!-- Marks would give the puzzle below away. -->
  {#key lesson.round}
    <LazyComponent
      what="‘What if?’"
      from={loadWhatIf}
      props={{
        lab: lesson.name,
        played: { settings, names, outcome, recorded },
        headline: lesson.result,
        hasMarks: !breaksIt,
      }}
    />
  {/key}
{:else}
  <p><Button onclick={() => (asksWhatIf = true)}>What if …?</Button></p>
{/if}
{#if breaksIt}
  <LazyComponent what="the puzzles" from={loadPuzzles} props={{ lab: lesson.name }} />
{:else if puzzlesOf(lesson.name).length > 0 && !alone}
  <p><Button onclick={() => (breaksIt = true)}>Can you break it yourself?</Button></p>
{/if}
