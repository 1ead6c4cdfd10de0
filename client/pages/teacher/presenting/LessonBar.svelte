<script lang="ts">
  import { LABS } from '#src/course/contents.ts';
  import { titleOf } from '#src/plans/plan.ts';
  import { OWN_QUESTION } from '#src/room/lesson/lesson.ts';
  import { nextInLab } from '../../../session/teacher/lesson/next-move.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import { clickerKey } from '../../../ui/dom/clicker.ts';
  import { shortcut } from '../../../ui/dom/shortcut.ts';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';
  import { LessonRequest } from '../lesson-request.svelte.ts';

  /** The quiet line below the stage while a lab or a plan runs: who is here, and the button that moves on. */
  interface Props {
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    pageState: TeacherPageState;
    /** The URL of a second teacher's page for this room. Null if that page would start its own simulated students. */
    secondWindowUrl: (() => string) | null;
  }
  const { snapshot, actions, pageState, secondWindowUrl }: Props = $props();
  const { presenter, areToolsAway } = $derived(pageState);
  const { lesson, plan: taught, nodes } = $derived(snapshot);
  const step = $derived(taught?.plan.steps[taught.at]);
  const asleep = $derived(nodes.filter(({ state }) => state === 'asleep').length);

  /** Without a plan that is under way, the lab is followed by the next one of the course. */
  function nextWithoutPlan() {
    if (lesson === null) return null;
    const move = nextInLab(lesson.phase, lesson.name === OWN_QUESTION, lesson);
    if (move)
      return { ...move, make: move.kind === 'stop waiting' ? actions.lesson.chooseForThem : actions.lesson.next };
    const index = LABS.findIndex(({ name }) => name === lesson.name);
    const lab = index >= 0 ? LABS[index + 1] : undefined;
    if (lab === undefined) return { kind: 'step', label: 'Finish', make: actions.lesson.close };
    return { kind: 'step', label: lab.title, make: () => actions.lesson.open(lab.name) };
  }

  /** A lab that was opened before the plan has begun, or after it's over, isn't part of it. */
  const isPlanned = $derived(taught !== null && (step !== undefined || lesson === null));
  const next = $derived(isPlanned ? taught!.next && { ...taught!.next, make: actions.plan.next } : nextWithoutPlan());
  /** Another lab can't be opened without the server. */
  const isOutOfReach = $derived(!isPlanned && next?.kind === 'step' && snapshot.server !== 'connected');
  const canGoBack = $derived(isPlanned ? taught!.at >= 0 : lesson?.phase !== 'ask');
  const back = () => {
    if (isPlanned) return actions.plan.back();
    return lesson?.unfolding?.index ? actions.lesson.unfold(-1) : actions.lesson.back();
  };

  /** Closed at first, because this page is usually on the projector. */
  let showsNotes = $derived(presenter.isSecondWindow);
  const request = new LessonRequest(() => lesson);

  /** An impatient click mustn't spoil a round, so ending one early takes a second click within this time. */
  const CONFIRM_WITHIN_MS = 3_000;
  let isConfirming = $state(false);
  const isRunning = $derived(next?.kind === 'end early');
  $effect(() => {
    if (!isConfirming) return;
    const timer = setTimeout(() => (isConfirming = false), isRunning ? CONFIRM_WITHIN_MS : 0);
    return () => clearTimeout(timer);
  });

  /** A click that was meant for a running round mustn't skip the result that has appeared just before it. */
  const RESULT_STAYS_MS = 800;
  let wasInRound = $state(false);
  const isInRound = $derived(isRunning || next?.kind === 'stop waiting');
  $effect(() => {
    if (isInRound) {
      wasInRound = true;
      return;
    }
    const timer = setTimeout(() => (wasInRound = false), RESULT_STAYS_MS);
    return () => clearTimeout(timer);
  });
  const isBusy = $derived(request.isPending || (taught?.isBusy ?? false) || (wasInRound && !isInRound));

  async function move(make: () => Promise<string | null>): Promise<void> {
    if (pageState.isPresenting) pageState.putToolsDown();
    await request.track(make());
  }

  async function goOn(): Promise<void> {
    if (isBusy || isOutOfReach || next === null) return;
    isConfirming = isRunning && !isConfirming;
    if (!isConfirming) await move(next.make);
  }

  async function goBack(): Promise<void> {
    if (!isBusy) await move(back);
  }

  const skipToEnd = () => move(() => actions.lesson.unfold(Infinity));

  function onkeydown(event: KeyboardEvent): void {
    const clicked = clickerKey(event);
    if (clicked === 'next') void goOn();
    else if (clicked === 'back') void goBack();
    else if (shortcut(event) === 'End' && next?.kind === 'unfold') void skipToEnd();
    else if (shortcut(event) === 'n') showsNotes = !showsNotes;
    else return;
    event.preventDefault();
  }

  const label = $derived.by(() => {
    if (!isRunning) return `Next: ${next?.label}`;
    return isConfirming ? 'Press again to end the round early' : 'The round is running…';
  });
</script>

<svelte:window {onkeydown} />

<section class="bar" class:quiet={areToolsAway} aria-label={taught ? 'The plan' : 'The lab'}>
  {#if showsNotes && taught}<p class="notes">{step?.notes ?? 'This step has no notes.'}</p>{/if}
  {#if request.problem}<p class="alarm" role="alert">{request.problem}</p>{/if}
  {#if taught?.isStored === false}<p class="alarm">
      This browser can’t store the plan, so don’t reload this page.
    </p>{/if}
  <div class="beside line">
    <p class="where clip" role="status" title={step && titleOf(step)}>
      {#if taught && step}
        <span class="dim">{taught.at + 1} of {taught.plan.steps.length}</span> <b>{titleOf(step)}</b>
      {:else if lesson}
        <b>{lesson.title}</b>
      {:else if taught}
        <b>{taught.plan.title}</b>
        <span class="dim"
          >{taught.at < 0
            ? '· Press Next, → or your clicker. If you are alone, simulated students join.'
            : 'is over.'}</span
        >
      {/if}
    </p>
    <div class="middle">
      <p class="here dim">
        Room {snapshot.code} · {nodes.length - asleep} here{asleep > 0 ? `, ${asleep} asleep` : ''}
      </p>
      <div class="beside buttons tool">
        {#if taught}<Button look="plain" onclick={() => (pageState.panel = pageState.panel === 'plan' ? 'lab' : 'plan')}
            >All steps</Button
          >{/if}
        {#if secondWindowUrl && !presenter.isSecondWindow}
          <Button
            look="plain"
            title="It has all tools and your notes. Move it to your own screen"
            onclick={() => open(secondWindowUrl(), '_blank', 'popup,noopener')}>Second window</Button
          >
        {/if}
        {#if taught && (step?.notes || showsNotes)}
          <Button
            look="plain"
            title="Everybody who sees this screen can read them (N)"
            aria-expanded={showsNotes}
            onclick={() => (showsNotes = !showsNotes)}>{showsNotes ? 'Hide notes' : 'Show notes here'}</Button
          >
        {/if}
        {#if next?.kind === 'unfold'}
          <Button look="plain" title="The whole picture (End)" onclick={() => void skipToEnd()}>Skip to the end</Button>
        {/if}
        {#if canGoBack}<Button look="plain" title="Back (← or Page Up)" onclick={() => void goBack()}>Back</Button>{/if}
      </div>
    </div>
    <div class="onward">
      {#if next}
        <Button
          look={isRunning ? 'normal' : 'main'}
          title="→ or Page Down"
          disabled={isOutOfReach}
          aria-busy={isBusy}
          onclick={() => void goOn()}>{isBusy ? 'One moment…' : label}</Button
        >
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
    border-top: 1px solid var(--line);
    background: var(--surface);
  }

  .line {
    justify-content: end;
    min-height: var(--touch);
  }

  .where {
    flex: 1 1 12rem;
  }

  .middle {
    position: relative;
    flex: none;
  }

  /* The buttons take the place of who is here, which the header says while they're out. */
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
    color: var(--ink-2);
    font-weight: 400;
  }

  .quiet .onward :global(button) {
    border-color: transparent;
    background: none;
    color: var(--ink-2);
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
