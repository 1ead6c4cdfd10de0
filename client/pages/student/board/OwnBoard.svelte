<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import type { StudentNode } from '../../../session/student/student-node.ts';
  import Button from '../../../ui/Button.svelte';
  import { setHidden } from '../../../views/hidden-words.ts';
  import { BoardSession } from './board-session.svelte.ts';
  import BoardView from './BoardView.svelte';
  import LabBoard from './LabBoard.svelte';
  import OfferCrdt from './OfferCrdt.svelte';
  import OwnClassPlay from './OwnClassPlay.svelte';

  /**
   * The class's shared board on a student's page. It picks the view: a class lab's step,
   * a team lab's single text, or all fields. The replica belongs to the node, and outlives this component.
   */
  const props: { studentNode: StudentNode; snapshot: StudentSnapshot; actions: StudentActions } = $props();
  const session = untrack(() => new BoardSession(props.studentNode));
  /** A snapshot of the replica if its status is 'open', and otherwise why there's none. */
  const { state: board } = $derived(session);
  const { snapshot, actions } = $derived(props);
  const { activity } = $derived(snapshot);
  setHidden(() => session.hidden);

  onMount(() => {
    session.start();
    return () => session.stop();
  });
</script>

{#if activity?.classRound}
  {@const view = board.status === 'open' && board.edition === activity.classRound.edition ? board : null}
  <OwnClassPlay
    round={activity.classRound}
    step={activity.classStep}
    cast={activity.cast}
    {snapshot}
    {actions}
    {view}
    isPending={session.hasPendingEdit}
    boardActions={session}
  />
{:else if board.status === 'open' && activity?.focus}
  <LabBoard view={board} actions={session} {activity} focus={activity.focus} />
{:else if board.status === 'open'}
  <BoardView view={board} actions={session} engines={session.comparisons}
    ><OfferCrdt studentNode={props.studentNode} /></BoardView
  >
{/if}
{#if board.status !== 'open'}
  <div class="stack">
    {#if board.status === 'fetching'}
      <p role="status">Fetching the board…</p>
      <progress value={board.progress} max="1" aria-label="Fetched so far"></progress>
    {:else}
      <p data-testid="no-board-{board.status}" role="status">{board.sentence}</p>
    {/if}
    {#if board.status === 'failed'}
      <p><Button look="main" onclick={() => session.retry()}>Try again</Button></p>
    {/if}
  </div>
{/if}

<style>
  .stack {
    padding: var(--gap-5);
  }

  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>
