<script lang="ts">
  import { OWN_QUESTION } from '#src/room/lesson/lesson.ts';
  import Result from '../../../views/round/Result.svelte';
  import SettingsTable from '../../../views/round/SettingsTable.svelte';
  import { classRoundOf } from '../../../session/simulator/class-round.ts';
  import type { ClassSnapshot } from '../../../session/observing/class-view.svelte.ts';
  import type { TeacherLessonView } from '../../../session/teacher/lesson/lesson-view.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';

  interface Props {
    lesson: TeacherLessonView;
    classSnapshot: ClassSnapshot;
    /** Opens this lab with other settings. Null in a recording. */
    open: ((settings: TeacherLessonView['again'][number]['settings']) => unknown) | null;
  }
  const { lesson, classSnapshot, open }: Props = $props();
  const loadBoard = () => import('../../../views/board/ClassBoard.svelte');
  const loadTeamBoard = () => import('../../../views/board/TeamBoard.svelte');

  /** Whether to show the solution beside the votes. Only for a teacher's own question, which has no round to show. */
  const isSolved = $derived(lesson.name === OWN_QUESTION && lesson.phase === 'result');
  const maxCount = $derived(Math.max(1, ...lesson.answers.map(({ count }) => count)));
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

{#if lesson.phase === 'ask' || lesson.phase === 'answers' || isSolved}
  <section aria-labelledby="question">
    {#if lesson.variant}<p><b>Variant: {lesson.variant}</b></p>{/if}
    <p class="dim">{lesson.before}</p>
    <h2 id="question">{lesson.ask}</h2>
    <ol>
      {#each lesson.answers as { text, count, isRight }, i (text)}
        <li class:right={isSolved && isRight} class:wrong={isSolved && !isRight && lesson.outcome !== null}>
          <span class="letter dim" aria-hidden="true">{isSolved && isRight ? '✓' : 'ABCDEFGH'[i]}</span>
          <span>{text}</span>
          {#if lesson.phase !== 'ask'}
            <span class="bar"><span style:width="{(100 * count) / maxCount}%"></span></span>
            <b>{count}</b>
          {/if}
        </li>
      {/each}
    </ol>
    {#if isSolved}<p class="solution" role="status"><b>{lesson.result}</b> {lesson.story ?? ''}</p>{/if}
  </section>
{:else}
  <Result {lesson} roundOf={(team) => classRoundOf(lesson, team)} picture={lesson.shares ? boards : undefined}>
    {#if lesson.table}
      <details>
        <summary>All algorithms, under all assumptions</summary>
        <SettingsTable table={lesson.table} onopen={open && ((settings) => void open(settings))} />
      </details>
    {/if}
  </Result>
{/if}

<style>
  section {
    padding: clamp(20px, 5 * var(--vh), 64px) clamp(20px, 5 * var(--vw), 72px);
    max-width: 66rem;
    font-size: 1.35rem;
  }

  h2 {
    margin-block: var(--gap-3) var(--gap-6);
    font-size: clamp(1.8rem, 3.2 * var(--vw), 2.8rem);
    line-height: 1.15;
    letter-spacing: -0.02em;
    color: var(--ink);
    font-weight: 700;
  }

  li {
    display: grid;
    grid-template-columns: 2rem minmax(8rem, 1fr) minmax(0, 1.4fr) 3rem;
    align-items: center;
    gap: var(--gap-3);
    min-height: 60px;
    border-bottom: 1px solid var(--line);
  }

  .letter {
    font-weight: 700;
  }

  .bar span {
    display: block;
    height: 22px;
    border-radius: 3px;
    background: var(--accent);
  }

  .right,
  .right .letter {
    color: var(--good);
    font-weight: 700;
  }

  .right .bar span {
    background: var(--good);
  }

  .wrong {
    color: var(--ink-2);
  }

  .wrong .bar span {
    background: var(--mark);
  }

  .solution {
    margin-top: var(--gap-5);
  }

  @media (max-width: 599px) {
    li {
      grid-template-columns: 1.5rem minmax(0, 1fr) 2rem;
    }

    .bar {
      display: none;
    }
  }
</style>
