<script lang="ts">
  import { missedAnswerOf, verdictsOf } from '#src/lesson/lead/unfolding.ts';
  import { WITH_VERDICT } from '#src/room/activity/diagram.ts';
  import type { TeacherActivityView, Unfolding } from '#src/lesson/observer/activity-view.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Fitted from '../../ui/Fitted.svelte';
  import Diagram from '../timeline/diagrams/Diagram.svelte';
  import { leftOutCaptionOf } from '../timeline/left-out.ts';
  import Moments from '../timeline/Moments.svelte';
  import TimelinePicture from '../timeline/TimelinePicture.svelte';
  import { alikeTeamsSentence } from './alike-teams.ts';
  import { rightAnswerCount } from './format-measurement.ts';

  /**
   * The result of a lab's round on the projector, one slide for each click: the headline, each decisive moment of the
   * story (the picture of why it ended that way), the verdict that names the cause, the concept's name (`idea`), and
   * then everything together (`whole`). `Result.svelte` shows all of it at once.
   */
  const { activity, unfolding }: { activity: TeacherActivityView; unfolding: Unfolding } = $props();
  const { round } = $derived(unfolding);
  const { concept } = $derived(activity);
  const step = $derived(unfolding.steps[unfolding.index]!);
  const story = $derived(typeof round.story === 'string' ? null : round.story);

  /** The answer to the lab's question that theory expects. Null unless this round has shown another answer. */
  const missedAnswer = $derived(missedAnswerOf(activity));
  const rightAnswers = $derived(activity.answers.filter(({ isRight }) => isRight).map(({ text }) => text));
  /** Says whose round is explained: a simulated one, or one team's. Null if it's the whole class's. */
  const sourceLabel = $derived(
    round.source === 'simulator'
      ? 'Simulated: if you played again'
      : round.team === null
        ? null
        : `Team ${round.team + 1}`,
  );

  const sentence = $derived.by(() => {
    if (step.kind === 'moment') return story?.moments[step.index]?.says;
    return step.kind === 'verdict' && story?.diagram ? verdictsOf(story.diagram)[step.index] : round.result;
  });
  /** The index of the moment up to which the picture is drawn. Verdicts follow the moments. Undefined for all of it. */
  const currentMoment = $derived(
    step.kind === 'moment' ? step.index : step.kind === 'verdict' ? WITH_VERDICT + step.index : undefined,
  );

  let width = $state(0);
  /** A narrower timeline has no room for its labels. */
  const MIN_TIMELINE_PX = 760;
  /** A timeline's texts have fixed sizes, so it's enlarged as a whole: the fewer rows it has, the more. */
  const zoom = $derived.by(() => {
    // The whole picture also has the list of moments and a caption, which count as two rows.
    const rowCount = (story?.rows.length ?? 0) + (currentMoment === undefined ? 2 : 0);
    return Math.max(1, Math.min(rowCount <= 4 ? 1.5 : rowCount <= 5 ? 1.35 : 1.15, width / MIN_TIMELINE_PX));
  });
</script>

{#snippet conceptSentence()}
  {#if concept}This is called <b>{concept.name}</b>.{/if}
{/snippet}

<article class={['slide', step.kind]} aria-label="The result">
  <p data-testid="result-step" class="unseen" role="status">Step {unfolding.index + 1} of {unfolding.steps.length}</p>
  {#if step.kind === 'headline'}
    <Fitted maxPx={28}>
      <div role="status">
        <h2>{missedAnswer === null ? '' : 'This time was an exception. '}{activity.result}</h2>
      </div>
      {#if activity.endings[0]}
        <p class="dim">
          That was team {activity.endings[0].team + 1}. {alikeTeamsSentence(activity.endings, activity.endings[0])}
        </p>
      {/if}
      {#if typeof activity.story === 'string' && missedAnswer === null}<p>{activity.story}</p>{/if}
      <div class="prediction">
        <p class="dim">You were asked: {activity.ask}</p>
        <p>
          <b class="good">{missedAnswer === null ? '✓' : 'Usually:'} {rightAnswers.join(', or ')}</b>
          {#if activity.answeredCount > 0}
            <span class="dim"
              >· {rightAnswerCount(activity.answers)} of {activity.answeredCount} of you expected that.</span
            >
          {/if}
        </p>
      </div>
    </Fitted>
  {:else if step.kind === 'another round'}
    <Fitted maxPx={28}>
      <p class="whose">{sourceLabel}</p>
      <h2 aria-live="polite">{round.result}</h2>
    </Fitted>
  {:else if step.kind === 'idea'}
    <Fitted maxPx={32}>
      <h2 aria-live="polite">{@render conceptSentence()}</h2>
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
        <Fitted maxPx={step.kind === 'whole' ? 24 : 30}
          ><Diagram {diagram} timeline={story} {currentMoment} isFitted /></Fitted
        >
      {:else if story}
        <div class="timeline" bind:clientWidth={width}>
          {#if currentMoment === undefined}<Moments moments={story.moments} />{/if}
          <div class="rows" style:zoom>
            <TimelinePicture timeline={story} hasCaptions={false} currentMoment={currentMoment ?? Infinity} />
          </div>
          {#if currentMoment === undefined}<p class="left-out dim">{leftOutCaptionOf(story)}</p>{/if}
        </div>
      {:else}
        <Fitted maxPx={28}><p>{round.story}</p></Fitted>
      {/if}
    </Boundary>
    <footer>
      <p class="called">
        {#if step.kind === 'whole'}{@render conceptSentence()}{/if}
      </p>
      {#if sourceLabel}<p class={round.source === 'simulator' ? 'whose' : 'dim'}>{sourceLabel}</p>{/if}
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
