<script lang="ts">
  import { untrack } from 'svelte';
  import { puzzlesOf } from '#src/course/puzzles.ts';
  import { whyNoWhatIf } from '#src/course/contents.ts';
  import type { StudentActivityView } from '../../../session/student/snapshot/activity-view.ts';
  import type { StudentActions } from '../../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import { isLearningAlone } from '../learning-alone.ts';

  /**
   * Goes below the result of a lab's round. ‘What if?’ replays the round in the simulator with other faults, and the
   * lab's puzzles challenge the student to break its protocol.
   */
  const { activity, actions }: { activity: StudentActivityView; actions: Pick<StudentActions, 'fetchRecorded'> } =
    $props();
  let isWhatIfOpen = $state(false);
  let arePuzzlesOpen = $state(false);
  /** The page for learning alone has its own button for the puzzles, so none is shown here. */
  const isOnLearnPage = isLearningAlone();

  // These load on a tap, because they're large, and a whole class gets its result at the same moment.
  async function loadWhatIf() {
    // Props change with every snapshot, which would begin the loading again.
    const fetching = untrack(() => actions.fetchRecorded());
    const [module] = await Promise.all([import('../../../views/what-if/RoundAgain.svelte'), fetching]);
    return module;
  }
  const loadPuzzles = () => import('../../../views/puzzle/LabPuzzles.svelte');
</script>

{#if whyNoWhatIf(activity.name) !== undefined}
  <p class="muted">{whyNoWhatIf(activity.name)}</p>
{:else if isWhatIfOpen}
  <!-- `outcome` is the answer that the round bore out, and `recorded` has the data to replay the round. -->
  {const { settings, names, outcome, recorded } = $derived(activity)}
  <!-- `hasMarks` marks the messages that decide the outcome, which would give an open puzzle away. -->
  {#key activity.round}
    <LazyComponent
      what="‘What if?’"
      from={loadWhatIf}
      props={{
        lab: activity.name,
        realRound: { settings, names, outcome, recorded },
        headline: activity.result,
        hasMarks: !arePuzzlesOpen,
      }}
    />
  {/key}
{:else}
  <p><Button onclick={() => (isWhatIfOpen = true)}>What if …?</Button></p>
{/if}
{#if arePuzzlesOpen}
  <LazyComponent what="the puzzles" from={loadPuzzles} props={{ lab: activity.name }} />
{:else if puzzlesOf(activity.name).length > 0 && !isOnLearnPage}
  <p><Button onclick={() => (arePuzzlesOpen = true)}>Can you break it yourself?</Button></p>
{/if}
