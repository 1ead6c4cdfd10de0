<script lang="ts">
  import { untrack } from 'svelte';
  import { splitKey } from '#src/lesson/lab-kit/board-round.ts';
  import type { BoardFocus } from '#src/lesson/lab-kit/services.ts';
  import type { StudentActivityView } from '../../../session/student/snapshot/activity-view.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import SharedText from './SharedText.svelte';
  import type { BoardActions, OpenBoard } from './board-session.svelte.ts';

  /**
   * The shared board during a lab, which compares only certain fields and merge engines (its `focus`). While the round
   * runs, it shows the one text that the student's role types in. Afterwards, it compares how the engines merged it.
   */
  interface Props {
    /** A snapshot of this node's replica of the board. */
    view: OpenBoard;
    actions: BoardActions;
    activity: StudentActivityView;
    focus: BoardFocus;
  }
  const { view, actions, activity, focus: latestFocus }: Props = $props();
  /** `opener` is the node that writes the group's starting text. It's null before the round, and for spectators. */
  const { opener, phase } = $derived(activity);

  const textKey = $derived(phase === 'play' ? activity.role?.editableTextKey : undefined);

  /** `activity` is replaced several times a second, so its `focus` is only read again when the round changes. */
  const round = $derived(activity.round);
  const focus = $derived.by(() => {
    void round;
    return untrack(() => latestFocus);
  });
  /** The comparison would give the answer away before the projector has told it. */
  const showsMerge = $derived(phase === 'result' && activity.slides?.length !== 0);
  const edits = $derived(showsMerge ? view.edits() : []);

  const loadComparison = () => import('../../../views/board/comparison/RoundComparison.svelte');
  // Loads the comparison's code during the round, because the server may be down by its end.
  loadComparison().catch(() => {});
</script>

{#if textKey !== undefined}
  <div class="board">
    <SharedText {textKey} label={splitKey(textKey).name} board={view} {actions} />
  </div>
{:else if opener !== null && edits.length > 0}
  <div class="board stack">
    <h2>How my board was merged</h2>
    <LazyComponent
      what="the comparison"
      from={loadComparison}
      props={{ edits, opener, focus, authorOf: view.authorOf }}
    />
  </div>
{/if}

<style>
  .board {
    --text-height: 14em;
    max-width: 40rem;
    margin-inline: auto;
    padding: var(--gap-3) var(--gap-5) var(--gap-5);
  }

  /* This page's sections have margins, but the board already has some. */
  .board :global(section) {
    padding: 0;
  }
</style>
