<script lang="ts">
  import { missedAnswerOf, verdictsOf } from '#src/lesson/lead/unfolding.ts';
  import { WITH_VERDICT } from '#src/room/lesson/diagram.ts';
  import type { TeacherLessonView, Unfolding } from '#src/lesson/observer/lesson-view.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Fitted from '../../ui/Fitted.svelte';
  import Diagram from '../story/diagrams/Diagram.svelte';
  import { leftOutOf } from '../story/left-out.ts';
  import Moments from '../story/Moments.svelte';
  import StoryPicture from '../story/StoryPicture.svelte';
  import { alikeTeams } from './alike-teams.ts';
  import { rightOf } from './format-measurement.ts';

  /** A result on the projector: one step at a time, with one large sentence. `Result.svelte` has all of it at once. */
  const { lesson, unfolding }: { lesson: TeacherLessonView; unfolding: Unfolding } = $props();
  const { told } = $derived(unfolding);
  const { concept } = $derived(lesson);
  const step = $derived(unfolding.steps[unfolding.index]!);
  const story = $derived(typeof told.story === 'string' ? null : told.story);

  const missed = $derived(missedAnswerOf(lesson));
  const rightAnswers = $derived(lesson.answers.filter(({ isRight }) => isRight).map(({ text }) => text));
  const whose = $derived(
    told.source === 'simulator'
      ? 'Simulated: if you played again'
      : told.team === null
        ? null
        : `Team ${told.team + 1}`,
  );

  const sentence = $derived.by(() => {
    if (step.kind === 'moment') return story?.moments[step.index]?.says;
    return step.kind === 'verdict' && story?.diagram ? verdictsOf(story.diagram)[step.index] : told.result;
  });
  /** How far the picture is drawn. Undefined for all of it. */
  const at = $derived(
    step.kind === 'moment' ? step.index : step.kind === 'verdict' ? WITH_VERDICT + step.index : undefined,
  );

  let width = $state(0);
  /** A narrower timeline has no room for its labels. */
  const MIN_TIMELINE_PX = 760;
  /** A timeline's texts have fixed sizes, so it's enlarged as a whole: as much as there is room for. */
  const zoom = $derived.by(() => {
    const rows = (story?.rows.length ?? 0) + (at === undefined ? 2 : 0);
    return Math.max(1, Math.min(rows <= 4 ? 1.5 : rows <= 5 ? 1.35 : 1.15, width / MIN_TIMELINE_PX));
  });
</script>

{#snippet called()}
  {#if concept}This is called <b>{concept.name}</b>.{/if}
{/snippet}

<article class={['slide', step.kind]} aria-label="The result">
  <p data-testid="result-step" class="unseen" role="status">Step {unfolding.index + 1} of {unfolding.steps.length}</p>
  {#if step.kind === 'headline'}
    <Fitted maxPx={28}>
      <div role="status">
        <h2>{missed === null ? '' : 'This time was an exception. '}{lesson.result}</h2>
      </div>
      {#if lesson.endings[0]}
        <p class="dim">That was team {lesson.endings[0].team + 1}. {alikeTeams(lesson.endings, lesson.endings[0])}</p>
      {/if}
      {#if typeof lesson.story === 'string' && missed === null}<p>{lesson.story}</p>{/if}
      <div class="prediction">
        <p class="dim">You were asked: {lesson.ask}</p>
        <p>
          <b class="good">{missed === null ? '✓' : 'Usually:'} {rightAnswers.join(', or ')}</b>
          {#if lesson.answered > 0}
            <span class="dim">· {rightOf(lesson.answers)} of {lesson.answered} of you expected that.</span>
          {/if}
        </p>
      </div>
    </Fitted>
  {:else if step.kind === 'another round'}
    <Fitted maxPx={28}>
      <p class="whose">{whose}</p>
      <h2 aria-live="polite">{told.result}</h2>
    </Fitted>
  {:else if step.kind === 'idea'}
    <Fitted maxPx={32}>
      <h2 aria-live="polite">{@render called()}</h2>
      {#if concept?.more}<p>{concept.more[0]!.toUpperCase()}{concept.more.slice(1)}.</p>{/if}
    </Fitted>
  {:else}
    <div class="sentence">
      <Fitted maxPx={step.kind === 'whole' ? 30 : 38} align="start">
        <h2 aria-live="polite">
          {#if step.kind === 'moment'}<b class="numbered">{step.index + 1}</b>{/if}<span>{sentence}</span>
        </h2>
      </Fitted>
    </div>
    <Boundary what="the story">
      {#if story?.diagram}
        {@const { diagram } = story}
        <Fitted maxPx={step.kind === 'whole' ? 24 : 30}><Diagram {diagram} {story} {at} isFitted /></Fitted>
      {:else if story}
        <div class="timeline" bind:clientWidth={width}>
          {#if at === undefined}<Moments moments={story.moments} />{/if}
          <div class="rows" style:zoom><StoryPicture {story} hasCaptions={false} at={at ?? Infinity} /></div>
          {#if at === undefined}<p class="left-out dim">{leftOutOf(story)}</p>{/if}
        </div>
      {:else}
        <Fitted maxPx={28}><p>{told.story}</p></Fitted>
      {/if}
    </Boundary>
    <footer>
      <p class="called">
        {#if step.kind === 'whole'}{@render called()}{/if}
      </p>
      {#if whose}<p class={told.source === 'simulator' ? 'whose' : 'dim'}>{whose}</p>{/if}
    </footer>
  {/if}
</article>

<style>
  article {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--gap-2);
    line-height: 1.25;
  }

  /* The sentence's place has a fixed height, so the picture stays where it is from one moment to the next. */
  .moment,
  .verdict {
    grid-template-rows: 6rem minmax(0, 1fr) auto;
  }

  .whole {
    grid-template-rows: 4.4rem minmax(0, 1fr) auto;
  }

  h2 {
    margin-bottom: 0.35em;
    color: var(--ink);
    font-size: 1.85em;
    font-weight: 700;
    line-height: 1.12;
    letter-spacing: -0.02em;
  }

  .sentence h2 {
    display: flex;
    margin: 0;
    font-size: 1em;
  }

  .numbered {
    flex: none;
    width: 1.5em;
    height: 1.5em;
    margin-inline-end: 0.6em;
    background: var(--accent);
    font-size: 0.75em;
  }

  .prediction {
    margin-top: 1.4em;
    padding-top: 0.7em;
    border-top: 1px solid var(--line);
  }

  .good {
    color: var(--good);
  }

  .idea h2 {
    font-weight: 400;
  }

  :is(.idea, .called) b {
    color: var(--accent);
  }

  .whose {
    color: var(--hue-amber);
    font-weight: 700;
  }

  .timeline {
    display: flex;
    flex-direction: column;
    min-height: 0;
    font-size: 1.45rem;
  }

  .left-out {
    font-size: 1.15rem;
  }

  .rows {
    flex: 1;
    min-height: 0;
  }

  footer {
    display: flex;
    justify-content: space-between;
    gap: var(--gap-4);
    font-size: 1.3rem;
  }
</style>
