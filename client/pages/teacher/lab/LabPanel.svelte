<script lang="ts">
  import type { Snippet } from 'svelte';
  import { site } from '../../../route.ts';
  import { OWN_QUESTION } from '#src/room/activity/activity.ts';
  import BarChart from '../../../views/round/charts/BarChart.svelte';
  import { hasExercise } from '#src/course/contents.ts';
  import Code from '../../../views/code/Code.svelte';
  import ScatterPlot from '../../../views/round/charts/ScatterPlot.svelte';
  import { formatMeasurement, rightAnswerCount } from '../../../views/round/format-measurement.ts';
  import type { Controls, Press } from '#src/lesson/lead/press.ts';
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
  import Button from '../../../ui/Button.svelte';
  import { shortNameList } from '../../../views/words/sentences.ts';
  import StepList from '../../../views/round/StepList.svelte';
  import OfferedButton from '../presenting/OfferedButton.svelte';
  import { variantItemsOf } from '../../../views/round/variant-items.ts';

  /**
   * The side panel of the open activity: a lab, or a question of the teacher's own. Its content follows the phases:
   * students predict (`ask`), see how the class has voted (`answers`), play a round (`play`), and get the `result`.
   */
  interface Props {
    activity: TeacherActivityView;
    /** Null in a recording. */
    lesson: {
      readonly controls: Controls | null;
      /** The panel shows an earlier screen. Its buttons would act on where the class is, so they're left out. */
      readonly isLookingBack: boolean;
      press(button: Press['button']): unknown;
    } | null;
    /** More buttons, for the bottom of the panel. */
    children?: Snippet;
  }
  const { activity, lesson, children }: Props = $props();
  const controls = $derived(lesson?.isLookingBack ? null : (lesson?.controls ?? null));
  const onpress = (button: Press['button']) => lesson?.press(button);

  /** A question of the teacher's own has no round to play. */
  const isQuestion = $derived(activity.name === OWN_QUESTION);
  /** The students who run their own code in place of the lab's protocol. */
  const codeAuthorNames = $derived(activity.authors.map(({ name }) => name));
  /** The name of the student whose code all nodes run, if any. */
  const sharedCodeAuthor = $derived(activity.sharedBy);
  const maxVoteCount = $derived(Math.max(1, ...activity.answers.map(({ count }) => count)));
  const topAnswer = $derived(activity.answers.find(({ count }) => count === maxVoteCount));
  const currentStepIndex = $derived(activity.steps.findIndex(({ isDone }) => !isDone));
</script>

<section class="stack">
  <h2>{activity.title}</h2>
  {#if activity.variant}<p>{activity.variant}</p>{/if}
  {#if activity.phase === 'ask' || activity.phase === 'answers'}
    {#if activity.phase === 'answers'}
      <p class="muted">Let neighbours argue. Then ask again, or {isQuestion ? 'show the solution' : 'play'}.</p>
    {/if}
    {#if activity.expectedCount > 0 && activity.quietSimulatedCount > 0}<p class="muted">
        The simulated students keep quiet.
      </p>{/if}
  {:else if activity.phase === 'play'}
    <StepList
      steps={activity.steps.map(({ label }) => label)}
      currentIndex={currentStepIndex}
      progress={activity.steps[currentStepIndex]?.progress ?? null}
    />
    {#if activity.isDisturbed}
      <p data-testid="disturbed" class="muted">You changed the network, so this round won’t count in the plots.</p>
    {/if}
    {#if sharedCodeAuthor}
      <p>Everybody plays {sharedCodeAuthor}’s code.</p>
    {:else if codeAuthorNames.length > 0}
      <p class="muted">
        {shortNameList(codeAuthorNames)}
        {codeAuthorNames.length === 1 ? 'uses' : 'use'} their own code.
      </p>
    {/if}
    {#if topAnswer && topAnswer.count > 0}
      <p class="muted">{topAnswer.count} of {activity.answeredCount} said ‘{topAnswer.text}’.</p>
    {/if}
  {:else if !isQuestion}
    {#if activity.isDisturbed}
      <p class="muted">You changed the network or ended this round early, so it isn’t in the plots.</p>
    {/if}
    {#if sharedCodeAuthor}
      <p>You all played {sharedCodeAuthor}’s code, so this round isn’t in the plots.</p>
      {#if controls}
        <p>
          <Button aria-disabled={controls.isPausing} onclick={() => onpress({ do: 'play code', author: null })}>
            Play the lab’s own protocol
          </Button>
        </p>
      {/if}
    {:else if codeAuthorNames.length > 0}
      <p data-testid="authors" class="muted">
        {shortNameList(codeAuthorNames)} used their own code, so
        {activity.isCounted ? 'the slides and plots only show the other groups' : 'this round isn’t in the plots'}.
      </p>
      {#if controls}
        {#each activity.authors as { id, name } (id)}
          <p>
            <Button aria-disabled={controls.isPausing} onclick={() => onpress({ do: 'play code', author: id })}>
              Let everybody play {name}’s code
            </Button>
          </p>
        {/each}
      {/if}
    {/if}
    <p>{activity.question}</p>
    {#if activity.answeredCount > 0}
      <p data-testid="right-answers" class="muted">
        {rightAnswerCount(activity.answers)} of {activity.answeredCount} of you were right.
      </p>
    {/if}
    <ul>
      {#each activity.answers as { text, count, isRight } (text)}
        <li class={['flex-row', { isRight }]}>
          <span class="sign">{isRight ? '✓' : ''}</span><span>{text}</span>
          <!-- `outcome` is the answer that came true in this round. -->
          {#if !isRight && text === activity.outcome}<span class="muted small">this round</span>{/if}
          {#if activity.answeredCount > 0}<span class="muted votes">{count}</span>{/if}
        </li>
      {/each}
    </ul>
    {#if activity.simulatedRun}
      {const query = $derived(new URLSearchParams(activity.simulatedRun.query as Record<string, string>))}
      <p><a href="{site.replay}#{query}" target="_blank" rel="noopener">{activity.simulatedRun.label}</a></p>
    {/if}
  {/if}
</section>
{#if activity.measures.length > 0 || activity.dots}
  <section>
    <details>
      <summary>More numbers</summary>
      {#if activity.plot}<div class="chart"><BarChart plot={activity.plot} /></div>{/if}
      {#if activity.dots}<div class="chart"><ScatterPlot dots={activity.dots} /></div>{/if}
      <table class="ruled" hidden={activity.measures.length === 0}>
        <thead>
          <tr>
            <th scope="col"><span class="visually-hidden">What was measured</span></th>
            <th scope="col">This class</th>
            <th scope="col">Theory</th>
          </tr>
        </thead>
        <tbody>
          {#each activity.measures as measure (measure.name)}
            <tr>
              <th scope="row">{measure.label}</th>
              <td><b>{formatMeasurement(measure.value, measure)}</b></td>
              <td>{formatMeasurement(measure.theory, measure)}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    </details>
  </section>
{/if}
{#if hasExercise(activity.name) && (activity.phase === 'play' || activity.phase === 'result')}
  <section><Code lab={activity.name} selected={null} /></section>
{/if}
{#if controls && activity.phase === 'result' && variantItemsOf(activity).length > 0}
  <section class="go">
    <h2>Try a variant</h2>
    {#each variantItemsOf(activity) as { label, item } (label)}
      <Button aria-disabled={controls.isPausing} onclick={() => onpress({ do: 'open', item })}>
        {label === activity.variant ? `✓ ${label}` : label}
      </Button>
    {/each}
  </section>
{/if}
{#if lesson}
  <section class="go main">
    <OfferedButton kind="end early" look="normal" {controls} {onpress} />
    <OfferedButton kind="ask again" {controls} {onpress} />
    <OfferedButton kind="play again" {controls} {onpress} />
    {@render children?.()}
    <OfferedButton kind="close" {controls} {onpress} />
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
    color: var(--text-muted);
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

  /* The main buttons stay visible while the panel scrolls. */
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
