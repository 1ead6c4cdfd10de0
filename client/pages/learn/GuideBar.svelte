<script lang="ts">
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { titleOf } from '#src/lesson/plan/plan.ts';
  import type { Lens } from '#src/room/live/live-class.ts';
  import Button from '../../ui/Button.svelte';
  import type { LearnerSession } from './learner.svelte.ts';

  /**
   * The bar at the bottom of /learn. It says what a teacher would say, and has the one button that moves on through the
   * lesson plan. `item` is the plan's current entry, and `activity` the open lab or question.
   */
  const { learner }: { learner: LearnerSession } = $props();
  const { item, nextButton, problem, plan, itemIndex } = $derived(learner);
  const { activity, live, controls } = $derived(learner.teacher.snapshot);

  const LENS_HINTS: { readonly [Name in Lens]: string } = {
    gossip: 'Add a thing, and watch it spread. Then split the class, and add another.',
    clocks: 'Add a thing, and compare its vector with another’s. Then unplug yourself, and add one more.',
    merge: 'Split the class, add a thing, and heal it. Which replicas have kept everything?',
    leader: 'Wait until there’s a leader, and pull its plug. Who takes over?',
  };

  const nextLabel = $derived.by(() => {
    const next = plan.steps[itemIndex + 1];
    if (next === undefined) return 'Back to the map';
    if ('puzzle' in next) return 'lab' in item ? 'Next: break it yourself' : 'Next: a puzzle';
    if ('question' in next) return 'Next: a question';
    return 'lab' in next && 'lab' in item && next.lab === item.lab
      ? 'Next: a variant'
      : `Next: ${titleOf(next, CATALOGUE)}`;
  });

  /** The current step of the running lab's script. */
  const roundStep = $derived(activity?.steps.find(({ isDone }) => !isDone));
  /** Whether the round is waiting for a choice of the learner's. */
  const isMyTurn = $derived(activity?.chooserIds.includes(learner.studentNode.roomConnection.mesh.self) ?? false);

  /** What the bar says now, and the label of its button. Without a button, the learner can only skip the item. */
  const guide = $derived.by((): { readonly text: string; readonly buttonLabel?: string } => {
    if (problem !== null) return { text: problem, buttonLabel: 'Try again' };
    if (live) return { text: LENS_HINTS[live.activity.lens], buttonLabel: nextLabel };
    if (controls?.confirmation) return { text: `${controls.confirmation.prompt}.` };
    if (activity?.briefingSlide && nextButton) return { text: '', buttonLabel: nextButton.label };
    // `nextButton` is what a teacher's ‘Next’ button would do now.
    switch (nextButton?.kind) {
      // The lab's question is open.
      case 'answers':
        return {
          text: activity?.answeredCount ? 'Here we go…' : 'What do you expect? Choose an answer, and it begins.',
        };
      // The round is running.
      case 'stop waiting':
      case 'leave behind':
      case 'end early':
        return {
          text: isMyTurn ? 'Your turn.' : roundStep ? `Now: ${roundStep.label}` : 'The round is ending…',
        };
      case 'class step':
        return { text: 'Go on when you’re ready.', buttonLabel: nextButton.label };
      case 'sequel':
        return { text: '', buttonLabel: `Next: ${nextButton.label}` };
      // The item is an example of merging.
      case 'merge':
        return { text: 'Predict the result, and press ‘Merge’.', buttonLabel: nextLabel };
      // The item has nothing more to play: ‘Next’ would go to the next one.
      case 'step':
        if ('puzzle' in item && !learner.isItemDone) return { text: 'You are the network. Can you reach the goal?' };
        return { text: '', buttonLabel: nextLabel };
      // The class is still joining, the round is about to start, or a result is being worked out.
      default:
        return {
          text: controls?.waitsFor === 'the round’s end' ? 'The round is ending…' : 'Your class is getting ready…',
        };
    }
  });
  const progress = $derived(activity?.phase === 'play' && !isMyTurn ? roundStep?.progress : null);
</script>

<section class="flex-row wrap" aria-label="Your guide">
  <div class="says" hidden={guide.text === ''}>
    <p data-testid="guide-{nextButton?.kind}" role="status" class={{ alarm: problem !== null }}>{guide.text}</p>
    {#if typeof progress === 'number'}<progress value={progress} aria-label="How far it is"></progress>{/if}
  </div>
  {#if guide.buttonLabel}
    <Button
      look="main"
      aria-disabled={controls?.isPausing}
      onclick={() => (problem === null ? void learner.next() : location.reload())}
    >
      {guide.buttonLabel}
    </Button>
  {:else}
    <Button
      look="plain"
      disabled={nextButton === null}
      aria-disabled={controls?.isPausing}
      onclick={() => void learner.skip()}
    >
      Skip
    </Button>
  {/if}
</section>

<style>
  section {
    justify-content: end;
    min-height: 61px;
    padding: var(--gap-2) max(var(--gap-5), 50% - 20rem + var(--gap-5)) max(var(--gap-2), env(safe-area-inset-bottom));
    border-top: 1.5px solid var(--text);
  }

  .says {
    flex: 1 1 14rem;
    font-weight: 600;
  }

  progress {
    display: block;
    width: 100%;
    height: 8px;
    accent-color: var(--accent);
  }

  section :global(button) {
    max-width: 100%;
    white-space: normal;
  }
</style>
