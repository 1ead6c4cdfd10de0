<script lang="ts">
  import { OWN_QUESTION } from '#src/room/lesson/lesson.ts';
  import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
  import Fitted from '../../../ui/Fitted.svelte';

  /** What the class is asked to predict, and then how it has answered. */
  const { lesson }: { lesson: TeacherLessonView } = $props();

  /** Whether to show the solution beside the votes. Only for a teacher's own question, which has no round to show. */
  const isSolved = $derived(lesson.name === OWN_QUESTION && lesson.phase === 'result');
  const maxCount = $derived(Math.max(1, ...lesson.answers.map(({ count }) => count)));
</script>

<section class="slide" aria-labelledby="question">
  <Fitted maxPx={27}>
    {#if lesson.variant}<p><b>Variant: {lesson.variant}</b></p>{/if}
    <p>{lesson.before}</p>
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
  </Fitted>
</section>

<style>
  p {
    line-height: 1.3;
  }

  h2 {
    margin-block: 0.5em 0.6em;
    font-size: 1.5em;
    line-height: 1.15;
    letter-spacing: -0.02em;
    color: var(--ink);
    font-weight: 700;
  }

  li {
    display: grid;
    grid-template-columns: 1.5em minmax(8rem, 1fr) minmax(0, 1fr) 2em;
    align-items: center;
    gap: var(--gap-3);
    min-height: 2.2em;
    border-bottom: 1px solid var(--line);
    line-height: 1.2;
  }

  .letter {
    font-weight: 700;
  }

  .bar span {
    display: block;
    height: 1em;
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
    margin-top: 0.8em;
  }

  @media (max-width: 599px) {
    li {
      grid-template-columns: 1.5em minmax(0, 1fr) 2em;
    }

    .bar {
      display: none;
    }
  }
</style>
