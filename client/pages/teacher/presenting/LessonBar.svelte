<script lang="ts">
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { handbookNotesAt } from '#src/course/handbook/speaker-notes.ts';
  import { nextButtonText, type Press, problemText } from '#src/lesson/lead/press.ts';
  import { currentItemOf, titleOf } from '#src/lesson/plan/plan.ts';
  import { votedOf, liveOf } from '#src/room/lesson.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import LensChoice from '../live/LensChoice.svelte';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';
  import OfferedButton from './OfferedButton.svelte';
  import NextButton from './NextButton.svelte';
  import SecondWindowButton from './SecondWindowButton.svelte';
  import { classWallOf } from '#src/room/class-faults.ts';

  /**
   * The bar at the bottom of the page while a lesson runs: the plan's current item, the head count and the page's only
   * ‘Next’. The other buttons have the class `tool`, so they fade out while unused, and the bar is then `quiet`.
   */
  interface Props {
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    pageState: TeacherPageState;
    /** The URL of a second teacher's window, for the teacher's own screen. Null on a site without a server. */
    secondWindowUrl: (() => string) | null;
  }
  const { snapshot, actions, pageState, secondWindowUrl }: Props = $props();
  const { presenter, areToolsFadedOut, hasClassEnded } = $derived(pageState);
  const { activity, live, plan: taughtPlan, nodes, controls, roomState } = $derived(snapshot);
  const item = $derived(currentItemOf(roomState));
  const asleepCount = $derived(nodes.filter(({ state }) => state === 'asleep').length);
  const { showsSpeakerNotes } = $derived(presenter);
  /** Beside the votes, the handbook names the wrong answers, so then the projector goes without it. */
  const labNotes = $derived(
    activity && (presenter.isSecondWindow || activity.phase !== 'answers') ? handbookNotesAt(activity) : [],
  );
  const notes = $derived([item?.notes ?? [], labNotes].flat().join('\n'));
  const onpress = (button: Press['button']) => pageState.press(button);

  const WHILE_LOOKING_BACK = { ask: 'The vote is still open.', play: 'The round runs on.', answers: '', result: '' };
  const meanwhileText = $derived.by(() => {
    const { lesson } = roomState;
    if (liveOf(lesson)) return 'The live class goes on.';
    if (classWallOf(roomState)) return 'The class is still split.';
    return WHILE_LOOKING_BACK[votedOf(lesson)?.phase ?? 'result'];
  });
</script>

<section class={['bar', { quiet: areToolsFadedOut }]} aria-label={taughtPlan ? 'The plan' : 'The lab'}>
  {#if showsSpeakerNotes}<p class="notes">{notes || 'This step has no notes.'}</p>{/if}
  {#if controls?.problem}<p class="alarm" role="alert">{problemText(controls.problem)}</p>{/if}
  <div class="flex-row line">
    {#if live}<LensChoice lens={live.activity.lens} {onpress} />{/if}
    <p class="where truncate" role="status" title={item && titleOf(item, CATALOGUE)}>
      <!-- If it's ‘Next’ that needs a second press, that button says so itself. -->
      {#if controls?.confirmation && !controls.confirmation.isForNext}
        <strong class="alarm" data-testid="confirmation">{controls.confirmation.prompt}.</strong>
      {:else if hasClassEnded}
        <span>This room still has an earlier lesson.</span>
      {:else if roomState.lesson.back > 0}
        <strong class="looking-back" data-testid="looking-back">
          Looking back. {meanwhileText || 'The class is past this.'}
        </strong>
      {:else if taughtPlan && item}
        <span data-testid="plan-step" class="muted">{taughtPlan.itemIndex + 1} of {taughtPlan.plan.steps.length}</span>
        <b>{titleOf(item, CATALOGUE)}</b>
      {:else if activity}
        <b>{activity.title}</b>
      {:else if taughtPlan && roomState.lesson.activity === null}
        <!-- The slide has the plan's title, which may be too long for this line. -->
        {#if taughtPlan.itemIndex >= 0}
          <span class="muted" data-testid="plan-over">The plan is over.</span>
        {:else}
          <span class="muted">Press Next, → or your clicker. If you are alone, simulated students join.</span>
        {/if}
      {/if}
    </p>
    <div class="middle">
      <p data-testid="present" class="here muted">
        Room {snapshot.code} · {nodes.length - asleepCount} here{asleepCount > 0 ? `, ${asleepCount} asleep` : ''}
      </p>
      <div class="flex-row buttons tool">
        {#if taughtPlan}<Button
            look="plain"
            onclick={() => (pageState.panel = pageState.panel === 'plan' ? 'lab' : 'plan')}
          >
            All steps
          </Button>{/if}
        {#if secondWindowUrl && !presenter.isSecondWindow}
          <SecondWindowButton url={secondWindowUrl} look="plain" />
        {/if}
        {#if notes !== '' || showsSpeakerNotes}
          <Button
            look="plain"
            title="Everybody who sees this screen can read them (N)"
            aria-expanded={showsSpeakerNotes}
            onclick={() => (presenter.showsSpeakerNotes = !showsSpeakerNotes)}
          >
            {showsSpeakerNotes ? 'Hide notes' : 'Show notes here'}
          </Button>
        {/if}
        {#if live && pageState.isPresenting}
          <Button look="plain" title="How to join (Q)" onclick={() => (pageState.qrDialog = 'plain')}>
            How to join
          </Button>
          <Button look="plain" onclick={() => (pageState.panel = pageState.panel === 'class' ? 'lab' : 'class')}>
            Students
          </Button>
        {/if}
        {#if live}<OfferedButton kind="close" {controls} {onpress} />{/if}
        <OfferedButton kind="keep class" {controls} {onpress} />
        <OfferedButton kind="last slide" title="The whole picture (End)" {controls} {onpress} />
        <OfferedButton kind="back" title="← or Page Up" {controls} {onpress} />
      </div>
    </div>
    <div class={['onward', { confirming: controls?.confirmation?.isForNext }]}>
      {#if controls && nextButtonText(controls) !== null}
        <NextButton {controls} onpress={() => onpress('next')} />
      {:else if controls && taughtPlan}
        <Button onclick={() => void actions.press({ do: 'use plan', plan: null })}>Put the plan away</Button>
      {/if}
    </div>
  </div>
</section>

<style>
  .bar {
    position: sticky;
    bottom: 0;
    z-index: 2;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-1);
    padding: 2px var(--gap-5);
    border-top: 1px solid var(--border-subtle);
    background: var(--surface);
  }

  .line {
    justify-content: end;
    min-height: var(--touch-target-size);
  }

  .where {
    flex: 1 1 12rem;
  }

  /* An earlier question mustn't pass for an open vote. */
  .looking-back {
    display: block;
    width: fit-content;
    padding: 2px var(--gap-3);
    border-radius: var(--radius);
    background: var(--accent);
    color: var(--surface);
    font-size: var(--size-large);
    white-space: normal;
  }

  .middle {
    position: relative;
    flex: none;
  }

  /* While the buttons are visible, they take the place of the head count, which the page's header then shows. */
  .here {
    display: none;
  }

  .quiet {
    border-top-color: transparent;
  }

  .quiet .here {
    display: block;
  }

  .quiet .buttons {
    position: absolute;
    inset: 50% 0 auto auto;
    translate: 0 -50%;
  }

  .quiet :is(.where, b) {
    color: var(--text-muted);
    font-weight: 400;
  }

  /* The pointer may still rest on it. */
  .quiet .onward :global(:is(button, button:hover:not(:disabled))) {
    border-color: transparent;
    background: none;
    color: var(--text-muted);
  }

  /* A teacher with a clicker mustn't miss that a second press is needed. */
  .quiet .onward.confirming :global(:is(button, button:hover:not(:disabled))) {
    color: var(--alarm);
    font-weight: 700;
  }

  @media (max-width: 899px) {
    .line,
    .buttons {
      flex-wrap: wrap;
    }

    .middle {
      flex: initial;
    }
  }

  .notes {
    max-height: calc(25 * var(--vh));
    overflow: auto;
    white-space: pre-line;
  }
</style>
