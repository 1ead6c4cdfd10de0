<script lang="ts">
  import { onMount, type Snippet, untrack } from 'svelte';
  import type { StudentNode } from '../../session/student/student-node.ts';
  import { StudentSession } from '../../session/student/snapshot/student.svelte.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Fetched from '../../ui/Fetched.svelte';
  import StudentPage from './StudentPage.svelte';

  interface Props {
    studentNode: StudentNode;
    /** For somebody who learns alone: in place of the room's header, and below what the class does together. */
    header?: Snippet;
    below?: Snippet;
  }
  const props: Props = $props();
  // The prop never changes: a tab stays the same node.
  const session = untrack(() => new StudentSession(props.studentNode));

  const lesson = $derived(session.snapshot.lesson);
  const exercise = $derived(session.snapshot.exercise);
  const watching = $derived(exercise ? null : session.snapshot.watching);
  const isAsking = $derived(lesson?.phase === 'ask' || lesson?.phase === 'answers');
  const needsBoard = $derived(lesson ? lesson.shares : watching === 'board');
  const loadBoard = () => import('./board/OwnBoard.svelte');
  // Loads the view while everybody thinks about the question. Later, the server may be down.
  $effect(() => void (needsBoard && loadBoard().catch(() => {})));

  onMount(() => {
    session.start();
    return () => session.stop();
  });
</script>

{#snippet lab()}
  {#if lesson}
    <Fetched
      what="the lesson"
      from={() => import('./lab/OwnLesson.svelte')}
      props={{ lesson, actions: session, server: session.snapshot.server }}
    />
  {:else if exercise}
    <Fetched what="the exercise" from={() => import('../../views/Exercise.svelte')} props={{ exercise }} />
  {:else if watching}
    <Fetched
      what="this view"
      from={() => import('./watch/OwnWatch.svelte')}
      props={{ snapshot: session.snapshot, actions: session }}
    />
  {/if}
  {#if needsBoard && !isAsking}
    <Fetched what="the board" from={loadBoard} props={{ studentNode: props.studentNode, lesson }} />
  {/if}
  {@render props.below?.()}
{/snippet}

<!-- The session is outside, so it goes on while the page is replaced. -->
<Boundary what="this page">
  <StudentPage snapshot={session.snapshot} actions={session} {lab} header={props.header} />
</Boundary>
