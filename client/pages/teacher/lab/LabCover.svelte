<script lang="ts">
  import { OWN_QUESTION } from '#src/room/lesson/lesson.ts';
  import Result from '../../../views/round/Result.svelte';
  import SettingsTable from '../../../views/round/SettingsTable.svelte';
  import UnfoldingResult from '../../../views/round/UnfoldingResult.svelte';
  import { classRoundOf } from '#src/simulator/what-if/class-round.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import type { Cover } from '../../../views/stage/stage-state.svelte.ts';
  import Question from './Question.svelte';
  import TeamCards from './TeamCards.svelte';

  /** What a lab shows instead of the mesh: its question, its teams, or its result. */
  interface Props {
    lesson: TeacherLessonView;
    cover: Cover;
    classSnapshot: ClassSnapshot;
    /** Opens this lab with other settings. Null in a recording. */
    open: ((settings: TeacherLessonView['again'][number]['settings']) => unknown) | null;
  }
  const { lesson, cover, classSnapshot, open }: Props = $props();
  const loadBoard = () => import('../../../views/board/ClassBoard.svelte');
  const loadTeamBoard = () => import('../../../views/board/TeamBoard.svelte');
</script>

{#snippet boards(team: number)}
  {#if lesson.focus || lesson.players.length > 1}
    <LazyComponent
      what="the boards"
      from={loadTeamBoard}
      props={{ classSnapshot, team: lesson.players[team] ?? [], focus: lesson.focus }}
    />
  {:else}
    <LazyComponent what="the boards" from={loadBoard} props={{ classSnapshot, edition: null, isResult: true }} />
  {/if}
{/snippet}

{#if lesson.phase === 'play'}
  <TeamCards {lesson} />
{:else if lesson.phase !== 'result' || lesson.name === OWN_QUESTION}
  <Question {lesson} />
{:else if lesson.unfolding && cover.closerLook === null}
  <UnfoldingResult {lesson} unfolding={lesson.unfolding} />
{:else}
  <Result
    {lesson}
    roundOf={(team) => classRoundOf(lesson, team)}
    picture={lesson.shares ? boards : undefined}
    bind:asksWhatIf={() => cover.closerLook === 'what if', (asks) => cover.lookCloser(asks ? 'what if' : 'details')}
  >
    {#if lesson.table}
      <details>
        <summary>All algorithms, under all assumptions</summary>
        <SettingsTable table={lesson.table} onopen={open && ((settings) => void open(settings))} />
      </details>
    {/if}
  </Result>
{/if}
