<script lang="ts">
  import OwnActivity from '#client/pages/student/lab/OwnActivity.svelte';
  import OwnLive from '#client/pages/student/live/OwnLive.svelte';
  import StudentPage from '#client/pages/student/StudentPage.svelte';
  import TeacherPage from '#client/pages/teacher/TeacherPage.svelte';
  import type { ClassSnapshot } from '#client/session/observer/class-view.svelte.ts';
  import { TraceIndex } from '#src/node/trace/trace-index.ts';
  import { boardsOf } from '#src/lesson/observer/class-boards.ts';
  import { addRecordedText } from '#src/protocols/board/recorded.ts';
  import type { Still } from './still.ts';
  import { studentActions } from './student-fixtures.ts';
  import { teacherActions } from './teacher-fixtures.ts';

  /** A page of a virtual class, at one moment. Its buttons change nothing in that class. */
  const { still }: { still: Still } = $props();

  $effect.pre(() => {
    document.documentElement.dataset['for'] = still.of === 'teacher' ? 'class' : 'one';
  });

  function classSnapshotOf({ classMoment, events, boardTexts }: Extract<Still, { of: 'teacher' }>): ClassSnapshot {
    const traceIndex = new TraceIndex();
    for (const event of events) traceIndex.add(event);
    for (const text of boardTexts) addRecordedText(boardsOf(traceIndex), text);
    const formerNameOf = (id: string) => classMoment.nodes.find((node) => node.id === id)?.name;
    return { classMoment, traceIndex, version: traceIndex.changeCount, queues: [], formerNameOf };
  }
</script>

{#if still.of === 'teacher'}
  <TeacherPage snapshot={still.snapshot} actions={teacherActions} classSnapshot={classSnapshotOf(still)} />
{:else}
  {const { snapshot } = $derived(still)}
  {#snippet lab()}
    {#if snapshot.activity}
      <OwnActivity activity={snapshot.activity} actions={studentActions} server={snapshot.server} />
    {:else if snapshot.live}
      <OwnLive view={snapshot.live} {snapshot} actions={studentActions} />
    {/if}
  {/snippet}
  <StudentPage {snapshot} actions={studentActions} {lab} />
{/if}
