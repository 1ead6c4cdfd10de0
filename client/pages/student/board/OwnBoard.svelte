<script lang="ts">
  import { untrack } from 'svelte';
  import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import type { StudentNode } from '../../../session/student/student-node.ts';
  import { setHidden } from '../../../views/hidden-words.ts';
  import { BoardSession } from './board-session.svelte.ts';
  import LabBoard from './LabBoard.svelte';
  import MissingBoard from './MissingBoard.svelte';
  import OwnClassPlay from './OwnClassPlay.svelte';

  /**
   * The class's shared board in a lab, on a student's page: a class lab's step, or a team lab's text.
   * The replica belongs to the node, and outlives this component.
   */
  const props: { studentNode: StudentNode; snapshot: StudentSnapshot; actions: StudentActions } = $props();
  const session = untrack(() => new BoardSession(props.studentNode));
  /** A snapshot of the replica if its status is 'open', and otherwise why there's none. */
  const { state: board } = $derived(session);
  const { snapshot, actions } = $derived(props);
  const { activity } = $derived(snapshot);
  setHidden(() => session.hidden);
  $effect(() => untrack(() => session.start()));
</script>

{#if activity?.classRound}
  {const view = $derived(board.status === 'open' && board.edition === activity.classRound.edition ? board : null)}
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
{/if}
<MissingBoard {session} />
