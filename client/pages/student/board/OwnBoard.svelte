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
  import OwnScene from './scene/OwnScene.svelte';

  /** The board on a student's page. Its node keeps the board while this isn't shown. */
  const props: { studentNode: StudentNode; snapshot: StudentSnapshot; actions: StudentActions } = $props();
  const session = untrack(() => new BoardSession(props.studentNode));
  const { state: board } = $derived(session);
  const { snapshot, actions } = $derived(props);
  const { lesson, scene } = $derived(snapshot);
  setHidden(() => session.hidden);

  onMount(() => {
    session.start();
    return () => session.stop();
  });
</script>

{#if scene}
  {@const view = board.at === 'open' && board.edition === scene.edition ? board : null}
  <OwnScene {scene} {snapshot} {actions} {view} board={session} />
{:else if board.at === 'open' && lesson?.focus}
  <LabBoard view={board} actions={session} {lesson} />
{:else if board.at === 'open'}
  <BoardView view={board} actions={session} engines={session.comparisons}
    ><OfferCrdt studentNode={props.studentNode} /></BoardView
  >
{/if}
{#if board.at !== 'open'}
  <div class="stack">
    {#if board.at === 'fetching'}
      <p role="status">Fetching the board…</p>
      <progress value={board.share} max="1" aria-label="Fetched so far"></progress>
    {:else}
      <p data-testid="no-board-{board.at}" role="status">{board.sentence}</p>
    {/if}
    {#if board.at === 'failed'}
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
