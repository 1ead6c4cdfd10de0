<script lang="ts">
  import { OWN_QUESTION } from '#src/room/activity/activity.ts';
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
  import { rightAnswerCount } from '../../../views/round/format-measurement.ts';
  import BrokenProperties from '../../../views/round/BrokenProperties.svelte';
  import { missedAnswerOf } from '../../../views/round/missed-answer.ts';
  import { shortNameList } from '../../../views/words/sentences.ts';

  /**
   * The projector's status line during a lab or a question of the teacher's own: how far it is, and whom it waits for.
   * A round is one run of the lab. `sleeperNames` are its players whose phones sleep; other sleepers aren't playing.
   */
  interface Props {
    activity: TeacherActivityView;
    /** The teams' slide already gives the current step. */
    areTeamsShown?: boolean;
    isVoteByHand?: boolean;
  }
  const { activity, areTeamsShown = false, isVoteByHand = false }: Props = $props();
  const { phase, sleeperNames, otherSleeperNames, dropoutNames, startedOverWithout, awaitedNames } = $derived(activity);
  const { choiceCount, unpluggedNames, groupsLeftBehind } = $derived(activity);
  /** If a whole team is out, no name is given, because that would blame somebody for it. */
  const wentOnWithout = $derived(
    groupsLeftBehind > 0 ? `${groupsLeftBehind} of the ${activity.players.length} teams` : shortNameList(dropoutNames),
  );

  /** The class votes in the phase 'ask', and sees everybody's votes in 'answers'. */
  const isAsking = $derived(phase === 'ask' || phase === 'answers');
  const currentStep = $derived(activity.steps.find(({ isDone }) => !isDone));
  /** Each team has a card, so a single card means that the class plays as one team. */
  const progress = $derived(activity.cards.length === 1 ? activity.cards[0]!.live : null);
  /** A result is explained in steps. Students who dropped out are only mentioned in the first. */
  const isPastFirstResultStep = $derived((activity.unfolding?.index ?? 0) > 0);
  /** Such a slide isn't about the class's own round. */
  const isSlideImagined = $derived.by(() => {
    const panels = activity.slides?.[activity.unfolding?.index ?? 0]?.panels ?? [];
    return panels.length > 0 && panels.every(({ isImagined }) => isImagined);
  });
  /**
   * The slide below which broken properties are named. If students' code ran in every group, only the first is about the class's round.
   * Otherwise the slides show what broke, unless the teacher has interfered. That comes last, as it may give the answer away.
   */
  const brokenSlideIndex = $derived.by(() => {
    if (activity.sharedBy || (activity.authors.length > 0 && !activity.isCounted)) return 0;
    return activity.isDisturbed ? (activity.slides?.length ?? 0) - 1 : null;
  });

  function answerStatusText(): string {
    if (activity.expectedCount === 0)
      return activity.awayCount > 0
        ? 'Nobody is here to answer. Ask the class to wake their phones, or just go on.'
        : 'Only simulated students are here, and they keep quiet. Let real ones join, or just go on.';
    if (phase === 'answers') return 'Who is right? Convince your neighbour.';
    if (activity.unansweredNames.length > 0) return `Still thinking: ${shortNameList(activity.unansweredNames)}`;
    return `All ${activity.awayCount > 0 ? 'who are here ' : ''}have answered.`;
  }
</script>

<div class="status">
  {#if isAsking && !activity.briefingSlide}
    {#if activity.expectedCount > 0}<p class="count" data-testid="answered">
        <b>{activity.answeredCount}</b> of {activity.expectedCount} answered
      </p>{/if}
    {#if isVoteByHand}
      <p data-testid="vote-by-hand">
        <b>
          {phase === 'ask'
            ? 'Choose your answer, and keep it to yourself.'
            : 'Hands up: who chose which? Then convince your neighbour.'}
        </b>
      </p>
    {:else}
      <p data-testid="missing-answers" class="muted">{answerStatusText()}</p>
    {/if}
    {#if activity.teamCount > 1 && phase === 'answers' && !isVoteByHand}
      <p class="muted">You play in {activity.teamCount} teams, all at the same time.</p>
    {/if}
  {:else if activity.name === OWN_QUESTION}
    {#if activity.answeredCount > 0 && activity.outcome !== null}
      <p class="count"><b>{rightAnswerCount(activity.answers)}</b> of {activity.answeredCount} got it right</p>
    {/if}
  {:else if phase === 'play'}
    {#if !areTeamsShown}
      <p class="count"><b>{currentStep?.label}</b></p>
      {#if progress}
        {const [value, label] = $derived(progress)}
        <p class="count"><b>{value}</b> {label}</p>
      {/if}
    {/if}
    <!-- A lab's own picture of the class has its own count, in which simulated students are included. -->
    {#if choiceCount && choiceCount.asked > 1 && !activity.classPanels}
      <p class="count" data-testid="moved"><b>{choiceCount.made}</b> of {choiceCount.asked} have chosen</p>
    {:else if awaitedNames.length > 0}
      <p>Waiting for {shortNameList(awaitedNames)} to choose.</p>
    {/if}
    {#if unpluggedNames.length > 0}
      <p data-testid="unplugged-players" role="status">
        <b>{shortNameList(unpluggedNames)} {unpluggedNames.length === 1 ? 'is' : 'are'} unplugged.</b>
        Plug in, or the round goes on without you in ten seconds.
      </p>
    {/if}
    {#if sleeperNames.length > 0}
      <p data-testid="sleeping-players" role="status">
        <b>{shortNameList(sleeperNames)} {sleeperNames.length === 1 ? 'has' : 'have'} fallen asleep.</b>
        Wake your phone, or the round goes on without you in ten seconds.
      </p>
    {/if}
  {:else if activity.slides && activity.broken.length > 0 && activity.unfolding?.index === brokenSlideIndex}
    <BrokenProperties names={activity.broken} />
  {:else if activity.slides && activity.unfolding && missedAnswerOf(activity) !== null}
    {const [shown] = $derived(activity.endings)}
    {const subject = $derived(shown ? `Team ${shown.team + 1} of ${activity.endings.length}` : 'This round')}
    {#if !isSlideImagined}
      <p>{subject} was an exception: it points to ‘{activity.outcome}’.</p>
    {/if}
  {:else if activity.slides && activity.unfolding && activity.endings[0]}
    <p class="muted">The slides are about team {activity.endings[0].team + 1} of {activity.endings.length}.</p>
  {/if}
  {#if wentOnWithout && !isAsking && !isPastFirstResultStep}
    <p data-testid="dropouts" class="muted">The round went on without {wentOnWithout}.</p>
  {/if}
  {#if phase !== 'result'}
    {#if startedOverWithout.length > 0}
      <p role="status">The round needed {shortNameList(startedOverWithout)}, so it has started over.</p>
    {/if}
    {#if otherSleeperNames.length > 0}
      <p data-testid="sleepers" class="muted">
        Asleep: {shortNameList(otherSleeperNames)}. Wake your phone to {isAsking || activity.classRound
          ? 'take part'
          : 'play the next round'}.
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
