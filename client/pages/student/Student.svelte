<script lang="ts">
  import { onMount, type Snippet, untrack } from 'svelte';
  import type { StudentNode } from '../../session/student/student-node.ts';
  import { StudentSession } from '../../session/student/snapshot/student.svelte.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import StudentPage from './StudentPage.svelte';

  /**
   * The root of a student's page. It turns the tab's node into snapshots for `StudentPage`, and loads the view of what
   * the class does together: an activity (a lab or a question), the live class, or an exercise (a puzzle or an example
   * of merging).
   */
  interface Props {
    studentNode: StudentNode;
    /** On /learn, `header` replaces the room's header, and `below` goes under `classView`. */
    header?: Snippet;
    below?: Snippet;
  }
  const props: Props = $props();
  // The prop never changes: a tab stays the same node.
  const session = untrack(() => new StudentSession(props.studentNode));

  const activity = $derived(session.snapshot.activity);
  const exercise = $derived(session.snapshot.exercise);
  const live = $derived(session.snapshot.live);
  /** An activity begins with a question: students answer it ('ask'), and then see how the class did ('answers'). */
  const isQuestionShown = $derived(activity?.phase === 'ask' || activity?.phase === 'answers');
  const needsBoard = $derived(activity && (activity.focus !== null || activity.classRound));
  /** `OwnBoard` draws a class lab's round, and `OwnActivity` its question and its result. */
  const isClassPlaying = $derived(activity?.classRound && activity.phase === 'play');
  const loadBoard = () => import('./board/OwnBoard.svelte');
  // Loads the board's code while everybody thinks about the question. Later, the server may be down.
  $effect(() => void (needsBoard && loadBoard().catch(() => {})));

  onMount(() => {
    session.start();
    return () => session.stop();
  });
</script>

{#snippet classView()}
  {#if activity}{#if !isClassPlaying}
      <LazyComponent
        what="the lesson"
        from={() => import('./lab/OwnActivity.svelte')}
        props={{ activity, actions: session, server: session.snapshot.server }}
      />
    {/if}
  {:else if live}
    <LazyComponent
      what="the live class"
      from={() => import('./live/OwnLive.svelte')}
      props={{ view: live, snapshot: session.snapshot, actions: session, studentNode: props.studentNode }}
    />
  {:else if exercise}
    <LazyComponent what="the exercise" from={() => import('../../views/Exercise.svelte')} props={{ exercise }} />
  {/if}
  {#if activity?.classRound ? isClassPlaying : needsBoard && !isQuestionShown}
    <LazyComponent
      what="the board"
      from={loadBoard}
      props={{ studentNode: props.studentNode, snapshot: session.snapshot, actions: session }}
    />
  {/if}
  {@render props.below?.()}
{/snippet}

<!-- The session lives outside this boundary, so it goes on if an error replaces the page. -->
<Boundary what="this page">
  <StudentPage snapshot={session.snapshot} actions={session} lab={classView} header={props.header} />
</Boundary>
{#await import('./PauseNotice.svelte').catch(() => null) then noticeModule}
  <Boundary what="the notice of a pause">
    {#if noticeModule}<noticeModule.default studentNode={props.studentNode} />{/if}
  </Boundary>
{/await}
