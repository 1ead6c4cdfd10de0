<script lang="ts">
  import { OWN_QUESTION } from '#src/room/lesson/lesson.ts';
  import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
  import { rightOf } from '../../../views/round/format-measurement.ts';
  import { shortNameList } from '../../../views/words/sentences.ts';

  /** What the class has to know besides the picture: how far it is, and whom it waits for. */
  interface Props {
    lesson: TeacherLessonView;
    /** The teams' cards say the step, and whom each waits for. */
    hasCards?: boolean;
  }
  const { lesson, hasCards = false }: Props = $props();
  const { phase, sleepers, otherSleepers, dropouts, startedOverWithout, waitingFor } = $derived(lesson);

  const isAsking = $derived(phase === 'ask' || phase === 'answers');
  const step = $derived(lesson.steps.find(({ isDone }) => !isDone));
  const live = $derived(lesson.cards.length === 1 ? lesson.cards[0]!.live : null);

  function aboutAnswers(): string {
    if (lesson.of === 0)
      return lesson.away > 0
        ? 'Nobody is here to answer. Ask the class to wake their phones, or just go on.'
        : 'Only simulated students are here, and they keep quiet. Let real ones join, or just go on.';
    if (phase === 'answers') return 'Who is right? Convince your neighbour.';
    if (lesson.missing.length > 0) return `Still thinking: ${shortNameList(lesson.missing)}`;
    return `All ${lesson.away > 0 ? 'who are here ' : ''}have answered.`;
  }
</script>

<div class="status">
  {#if isAsking}
    {#if lesson.of > 0}<p class="count" data-testid="answered"><b>{lesson.answered}</b> of {lesson.of} answered</p>{/if}
    <p data-testid="missing-answers" class="dim">{aboutAnswers()}</p>
    {#if lesson.teams > 1 && phase === 'answers'}
      <p class="dim">You play in {lesson.teams} teams, all at the same time.</p>
    {/if}
  {:else if lesson.name === OWN_QUESTION}
    {#if lesson.answered > 0 && lesson.outcome !== null}
      <p class="count"><b>{rightOf(lesson.answers)}</b> of {lesson.answered} got it right</p>
    {/if}
  {:else if !lesson.canEnd}
    <p role="status"><b>This round can’t finish</b></p>
    <p>Somebody it needs has left, fallen asleep or reloaded their page. Start over with everybody who is here.</p>
  {:else if phase === 'play'}
    {#if !hasCards}
      <p class="count"><b>{step?.says}</b></p>
      {#if live}<p class="count"><b>{live[0]}</b> {live[1]}</p>{/if}
      {#if waitingFor.length > 0}<p>Waiting for {shortNameList(waitingFor)} to choose.</p>{/if}
    {/if}
    {#if sleepers.length > 0}
      <p data-testid="sleeping-players" role="status">
        <b>{shortNameList(sleepers)} {sleepers.length === 1 ? 'has' : 'have'} fallen asleep.</b>
        Wake your phone, or the round goes on without you in ten seconds.
      </p>
    {/if}
  {/if}
  {#if dropouts.length > 0 && !isAsking && !lesson.unfolding?.index}
    <p data-testid="dropouts" class="dim">The round went on without {shortNameList(dropouts)}.</p>
  {/if}
  {#if phase !== 'result'}
    {#if startedOverWithout.length > 0}
      <p role="status">The round needed {shortNameList(startedOverWithout)}, so it has started over.</p>
    {/if}
    {#if otherSleepers.length > 0}
      <p data-testid="sleepers" class="dim">
        Asleep: {shortNameList(otherSleepers)}. Wake your phone to {isAsking ? 'take part' : 'play the next round'}.
      </p>
    {/if}
  {/if}
</div>

<style>
  .status {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 1.4em;
  }

  .count b {
    font-size: 1.4em;
  }
</style>
