<script lang="ts">
  import type { Snippet } from 'svelte';
  import { site } from '../../../route.ts';
  import { OWN_QUESTION } from '#src/room/lesson/lesson.ts';
  import BarChart from '../../../views/round/charts/BarChart.svelte';
  import Code from '../../../views/code/Code.svelte';
  import ScatterPlot from '../../../views/round/charts/ScatterPlot.svelte';
  import { figure, rightOf } from '../../../views/round/format-measurement.ts';
  import type { TeacherLessonView, LessonActions } from '#src/lesson/observer/lesson-view.ts';
  import Button from '../../../ui/Button.svelte';
  import { shortNameList } from '../../../views/words/sentences.ts';
  import StepList from '../../../views/round/StepList.svelte';
  import { LessonRequest } from '../lesson-request.svelte.ts';

  interface Props {
    lesson: TeacherLessonView;
    /** Null in a recording. */
    actions: LessonActions | null;
    /** The server is away, so no other lab can be loaded. */
    offline?: boolean;
    children?: Snippet;
  }
  const { lesson, actions, offline = false, children }: Props = $props();

  const BACK_LABELS = {
    answers: 'Ask again',
    play: 'Back to the answers',
    result: 'Play it again',
  } as const;

  // A reply may come after the lab has closed. This panel is gone by then, and its lesson is null.
  const request = new LessonRequest(() => [lesson?.round, lesson?.phase]);
  const isBusy = $derived(request.isPending);

  const isQuestion = $derived(lesson.name === OWN_QUESTION);
  const authors = $derived(lesson.authors.map(({ name }) => name));
  const maxCount = $derived(Math.max(1, ...lesson.answers.map(({ count }) => count)));
  const favourite = $derived(lesson.answers.find(({ count }) => count === maxCount));
  const currentStep = $derived(lesson.steps.findIndex(({ isDone }) => !isDone));
</script>

<section class="stack">
  <h2>{lesson.title}</h2>
  {#if lesson.variant}<p>{lesson.variant}</p>{/if}
  {#if lesson.phase === 'ask' || lesson.phase === 'answers'}
    {#if lesson.phase === 'answers'}
      <p class="dim">Let neighbours argue. Then ask again, or {isQuestion ? 'show the solution' : 'play'}.</p>
    {/if}
    {#if lesson.of > 0 && lesson.simulated > 0}<p class="dim">The simulated students keep quiet.</p>{/if}
  {:else if lesson.phase === 'play'}
    <StepList
      steps={lesson.steps.map(({ says }) => says)}
      at={currentStep}
      progress={lesson.steps[currentStep]?.progress ?? null}
    />
    {#if lesson.isDisturbed}
      <p data-testid="disturbed" class="dim">You changed the network, so this round won’t count in the plots.</p>
    {/if}
    {#if lesson.sharedBy}
      <p>Everybody plays {lesson.sharedBy}’s code.</p>
    {:else if authors.length > 0}
      <p class="dim">
        {shortNameList(authors)}
        {authors.length === 1 ? 'uses' : 'use'} their own code.
      </p>
    {/if}
    {#if favourite && favourite.count > 0}
      <p class="dim">{favourite.count} of {lesson.answered} said ‘{favourite.text}’.</p>
    {/if}
  {:else if !isQuestion}
    {#if lesson.isDisturbed}
      <p class="dim">You changed the network or ended this round early, so it isn’t in the plots.</p>
    {/if}
    {#if lesson.sharedBy}
      <p>You all played {lesson.sharedBy}’s code, so this round isn’t in the plots.</p>
      {#if actions}
        <p>
          <Button disabled={isBusy} onclick={() => void request.track(actions.playCodeOf(null))}
            >Play the lab’s own protocol</Button
          >
        </p>
      {/if}
    {:else if authors.length > 0}
      <p data-testid="authors" class="dim">
        {shortNameList(authors)} used their own code, so this round isn’t in the plots.
      </p>
      {#if actions}
        {#each lesson.authors as { id, name } (id)}
          <p>
            <Button disabled={isBusy} onclick={() => void request.track(actions.playCodeOf(id))}
              >Let everybody play {name}’s code</Button
            >
          </p>
        {/each}
      {/if}
    {/if}
    <p>{lesson.ask}</p>
    {#if lesson.answered > 0}
      <p data-testid="right-answers" class="dim">{rightOf(lesson.answers)} of {lesson.answered} of you were right.</p>
    {/if}
    <ul>
      {#each lesson.answers as { text, count, isRight } (text)}
        <li class="beside" class:isRight>
          <span class="sign">{isRight ? '✓' : ''}</span><span>{text}</span>
          {#if !isRight && text === lesson.outcome}<span class="dim small">this round</span>{/if}
          {#if lesson.answered > 0}<span class="dim votes">{count}</span>{/if}
        </li>
      {/each}
    </ul>
    {#if lesson.run}
      {@const query = new URLSearchParams(lesson.run.query as Record<string, string>)}
      <p><a href="{site.replay}#{query}" target="_blank" rel="noopener">{lesson.run.says}</a></p>
    {/if}
  {/if}
</section>
{#if lesson.measures.length > 0 || lesson.dots}
  <section>
    <details>
      <summary>More numbers</summary>
      {#if lesson.plot}<div class="chart"><BarChart plot={lesson.plot} /></div>{/if}
      {#if lesson.dots}<div class="chart"><ScatterPlot dots={lesson.dots} /></div>{/if}
      <table class="ruled" hidden={lesson.measures.length === 0}>
        <thead>
          <tr>
            <th scope="col"><span class="unseen">What was measured</span></th>
            <th scope="col">This class</th>
            <th scope="col">Theory</th>
          </tr>
        </thead>
        <tbody>
          {#each lesson.measures as measure (measure.name)}
            <tr>
              <th scope="row">{measure.label}</th>
              <td><b>{figure(measure.value, measure)}</b></td>
              <td>{figure(measure.theory, measure)}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    </details>
  </section>
{/if}
{#if !isQuestion && (lesson.phase === 'play' || lesson.phase === 'result')}
  <section><Code lab={lesson.name} selected={null} /></section>
{/if}
{#if actions && lesson.phase === 'result' && lesson.again.length > 0}
  <section class="go">
    <h2>Try a variant</h2>
    {#each lesson.again as { says, settings } (says)}
      <Button disabled={isBusy} onclick={() => void request.track(actions.open(lesson.name, settings))}
        >{says === lesson.variant ? `✓ ${says}` : says}</Button
      >
    {/each}
  </section>
{/if}
{#if actions}
  <section class="go main">
    {#if lesson.phase === 'play' && lesson.canEnd}
      <Button disabled={isBusy} onclick={() => void request.track(actions.endRound())}>End it now</Button>
    {/if}
    {#if lesson.phase !== 'ask'}
      <Button look="plain" disabled={isBusy} onclick={() => void request.track(actions.back())}
        >{isQuestion && lesson.phase === 'result' ? 'Hide the solution' : BACK_LABELS[lesson.phase]}</Button
      >
    {/if}
    {@render children?.()}
    <Button look="plain" disabled={isBusy} onclick={() => void request.track(actions.close())}
      >Close the {isQuestion ? 'question' : 'lab'}</Button
    >
    {#if offline}<p class="dim small">Once you close this lab, you need the server to open one.</p>{/if}
    {#if request.problem}<p class="alarm" role="alert">{request.problem}</p>{/if}
  </section>
{/if}

<style>
  section {
    gap: var(--gap-3);
  }

  h2 {
    font-size: var(--size-text);
  }

  .sign {
    width: 1rem;
    color: var(--good);
    font-weight: 700;
  }

  .votes {
    margin-inline-start: auto;
  }

  .isRight {
    font-weight: 700;
  }

  .chart {
    margin-block: var(--gap-3);
  }

  table {
    width: 100%;
  }

  thead th {
    color: var(--ink-2);
    font-size: var(--size-small);
  }

  :is(td, thead th:not(:first-child)) {
    text-align: end;
    white-space: nowrap;
    padding-inline-start: var(--gap-3);
  }

  tbody :is(td, th) {
    padding-block: 6px;
  }

  .go {
    display: flex;
    flex-wrap: wrap;
  }

  .go h2 {
    flex: 1 0 100%;
  }

  /* These are always visible. */
  .main {
    position: sticky;
    bottom: 0;
    gap: 0 var(--gap-1);
    margin-top: auto;
    background: var(--surface);
  }

  .go :global(button) {
    max-width: 100%;
    white-space: normal;
    text-align: start;
  }
</style>
