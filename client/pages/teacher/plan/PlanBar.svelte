<script lang="ts">
  import { titleOf } from '#src/plans/plan.ts';
  import type { PlanActions, PlanView } from '../../../session/teacher/plan/plan-view.ts';
  import Button from '../../../ui/Button.svelte';
  import { clickerKey } from '../../../ui/dom/clicker.ts';
  import { shortcut } from '../../../ui/dom/shortcut.ts';

  /** The bar below the stage while a plan is taught. It shows the current step, and has the button that moves on. */
  interface Props {
    view: PlanView;
    actions: PlanActions;
    /** Shows all steps beside the stage, or hides them again. */
    onsteps: () => void;
    /** The URL of a second teacher's page for this room. Null if that page would start its own simulated students. */
    teachUrl: (() => string) | null;
  }
  const { view, actions, onsteps, teachUrl }: Props = $props();
  const { plan, at, next } = $derived(view);
  const step = $derived(plan.steps[at]);

  /** Closed at first, because this page is usually on the projector. */
  let showsNotes = $state(false);
  let problem = $state<string | null>(null);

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
  const isBusy = $derived(view.isBusy || (wasInRound && !isInRound));

  async function goOn(): Promise<void> {
    if (isBusy || next === null) return;
    isConfirming = isRunning && !isConfirming;
    if (!isConfirming) problem = await actions.next();
  }

  async function goBack(): Promise<void> {
    if (!isBusy) problem = await actions.back();
  }

  function onkeydown(event: KeyboardEvent): void {
    const clicked = clickerKey(event);
    if (clicked === 'next') void goOn();
    else if (clicked === 'back') void goBack();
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

<section class="bar" aria-label="The plan">
  {#if showsNotes}<p class="notes">{step?.notes ?? 'This step has no notes.'}</p>{/if}
  {#if problem}<p class="alarm" role="alert">{problem}</p>{/if}
  {#if !view.isStored}<p class="alarm small">This browser can’t store the plan, so don’t reload this page.</p>{/if}
  <div class="beside wrap">
    <p class="where clip" role="status">
      {#if step}
        <span class="dim">{at + 1} of {plan.steps.length}</span> <b>{titleOf(step)}</b>
      {:else}
        <b>{plan.title}</b>
        <span class="dim"
          >{at < 0 ? 'Press Next, → or your clicker. If you are alone, simulated students join.' : 'is over.'}</span
        >
      {/if}
    </p>
    <Button look="plain" onclick={onsteps}>All steps</Button>
    {#if step?.notes || showsNotes}
      {#if teachUrl && !showsNotes}<Button
          look="plain"
          title="Move it to your own screen, and press N there"
          onclick={() => open(teachUrl(), '_blank', 'popup,noopener')}>Second window</Button
        >{/if}
      <Button
        title="Everybody who sees this screen can read them (N)"
        aria-expanded={showsNotes}
        onclick={() => (showsNotes = !showsNotes)}>{showsNotes ? 'Hide notes' : 'Show notes here'}</Button
      >
    {/if}
    {#if at >= 0}<Button look="plain" title="Back (← or Page Up)" onclick={() => void goBack()}>Back</Button>{/if}
    {#if next}
      <Button look={isRunning ? 'normal' : 'main'} title="→ or Page Down" aria-busy={isBusy} onclick={() => void goOn()}
        >{isBusy ? 'One moment…' : label}</Button
      >
    {:else}
      <Button onclick={() => void actions.use(null)}>Put the plan away</Button>
    {/if}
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
    padding: 6px var(--gap-5);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }

  .beside {
    justify-content: end;
    min-height: var(--touch);
  }

  .where {
    flex: 1 1 12rem;
  }

  .notes {
    max-height: calc(25 * var(--vh));
    overflow: auto;
    white-space: pre-line;
  }
</style>
