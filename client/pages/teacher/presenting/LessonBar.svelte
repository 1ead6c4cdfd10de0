<script lang="ts">
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { titleOf } from '#src/lesson/plan/plan.ts';
  import { currentItemOf } from '../../../session/teacher/plan/taught-plans.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';
  import BackButton from './BackButton.svelte';
  import NextButton from './NextButton.svelte';

  /**
   * The bar at the bottom of the page while a lab or a lesson plan runs: the plan's current item, the head count and
   * ‘Next’. The other buttons have the class `tool`, so they fade out while unused, and the bar is then `quiet`.
   */
  interface Props {
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    pageState: TeacherPageState;
    /**
     * The URL of a second teacher's window, for the teacher's own screen. Null on a site without a server, where that
     * window would start simulated students of its own.
     */
    secondWindowUrl: (() => string) | null;
  }
  const { snapshot, actions, pageState, secondWindowUrl }: Props = $props();
  /** The `clicker` carries out ‘Next’ and ‘Back’. A `nextMove` of kind 'step' leads to another item or lab. */
  const { presenter, clicker, areToolsFadedOut } = $derived(pageState);
  const { activity, plan: taughtPlan, nodes } = $derived(snapshot);
  const item = $derived(currentItemOf(taughtPlan));
  const asleepCount = $derived(nodes.filter(({ state }) => state === 'asleep').length);
  const { showsSpeakerNotes } = $derived(presenter);
</script>

<section class="bar" class:quiet={areToolsFadedOut} aria-label={taughtPlan ? 'The plan' : 'The lab'}>
  {#if showsSpeakerNotes && taughtPlan}<p class="notes">{item?.notes ?? 'This step has no notes.'}</p>{/if}
  {#if clicker.problem}<p class="alarm" role="alert">{clicker.problem}</p>{/if}
  {#if taughtPlan?.isStored === false}<p class="alarm">
      This browser can’t store the plan, so don’t reload this page.
    </p>{/if}
  <div class="flex-row line">
    <p class="where truncate" role="status" title={item && titleOf(item, CATALOGUE)}>
      {#if taughtPlan && item}
        <span data-testid="plan-step" class="muted">{taughtPlan.itemIndex + 1} of {taughtPlan.plan.steps.length}</span>
        <b>{titleOf(item, CATALOGUE)}</b>
      {:else if activity}
        <b>{activity.title}</b>
      {:else if taughtPlan}
        <b>{taughtPlan.plan.title}</b>
        {#if taughtPlan.itemIndex >= 0}
          <span class="muted" data-testid="plan-over">is over.</span>
        {:else if clicker.nextMove?.kind === 'step'}
          <span class="muted">· Press Next, → or your clicker. If you are alone, simulated students join.</span>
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
            onclick={() => (pageState.panel = pageState.panel === 'plan' ? 'lab' : 'plan')}>All steps</Button
          >{/if}
        {#if secondWindowUrl && !presenter.isSecondWindow}
          <Button
            look="plain"
            title="It has all tools and your notes. Move it to your own screen"
            onclick={() => open(secondWindowUrl(), '_blank', 'popup,noopener')}>Second window</Button
          >
        {/if}
        {#if taughtPlan && (item?.notes || showsSpeakerNotes)}
          <Button
            look="plain"
            title="Everybody who sees this screen can read them (N)"
            aria-expanded={showsSpeakerNotes}
            onclick={() => (presenter.showsSpeakerNotes = !showsSpeakerNotes)}
            >{showsSpeakerNotes ? 'Hide notes' : 'Show notes here'}</Button
          >
        {/if}
        <!-- `unfold` reveals the next part of a lab's result. -->
        {#if clicker.nextMove?.kind === 'unfold'}
          <Button look="plain" title="The whole picture (End)" onclick={() => clicker.skipToEnd()}
            >Skip to the end</Button
          >
        {/if}
        <BackButton {clicker} />
      </div>
    </div>
    <div class="onward">
      {#if clicker.nextMove}
        <NextButton {clicker} />
      {:else}
        <Button onclick={() => void actions.plan.use(null)}>Put the plan away</Button>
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

  .quiet .onward :global(button) {
    border-color: transparent;
    background: none;
    color: var(--text-muted);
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
