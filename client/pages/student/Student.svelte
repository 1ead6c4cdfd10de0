<script lang="ts">
  import { onMount, type Snippet, untrack } from 'svelte';
  import type { StudentNode } from '../../session/student/student-node.ts';
  import { StudentSession } from '../../session/student/snapshot/student.svelte.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import StudentPage from './StudentPage.svelte';

  interface Props {
    studentNode: StudentNode;
    /** For learning alone: `header` replaces the room's header, and `below` goes under the lab or demonstration. */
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
  // Loads the board's code while everybody thinks about the question. Later, the server may be down.
  $effect(() => void (needsBoard && loadBoard().catch(() => {})));

  onMount(() => {
    session.start();
    return () => session.stop();
  });
</script>

{#snippet lab()}
  {#if lesson}
    <LazyComponent
      what="the lesson"
      from={() => import('./lab/OwnLesson.svelte')}
      props={{ lesson, actions: session, server: session.snapshot.server }}
    />
  {:else if exercise}
    <LazyComponent what="the exercise" from={() => import('../../views/Exercise.svelte')} props={{ exercise }} />
  {:else if watching && !session.snapshot.scene}
    <LazyComponent
      what="this view"
      from={() => import('./watch/OwnWatch.svelte')}
      props={{ snapshot: session.snapshot, actions: session }}
    />
  {/if}
  {#if needsBoard && !isAsking}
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
  <StudentPage snapshot={session.snapshot} actions={session} {lab} header={props.header} />
</Boundary>
{#await import('./PauseNotice.svelte').catch(() => null) then loaded}
  <Boundary what="the notice of a pause"
    >{#if loaded}<loaded.default studentNode={props.studentNode} />{/if}</Boundary
  >
{/await}
