<script lang="ts">
  import { type StepName, stepOf } from '#src/lesson/board-scene/steps.ts';
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { titleOf } from '#src/lesson/plan/plan.ts';
  import type { Watch } from '#src/room/choices.ts';
  import Button from '../../ui/Button.svelte';
  import type { Learner } from './learner.svelte.ts';

  /** Says what a teacher would say, and has the one button that moves on. */
  const { learner }: { learner: Learner } = $props();
  const { step, move, problem, plan, at } = $derived(learner);
  const { lesson } = $derived(learner.teacher.snapshot);

  const FREE_PLAY: { readonly [Name in Watch]: string } = {
    gossip: 'Start a rumour, and watch below how it spreads. Does everybody hear it?',
    clocks: 'Send a few notes, and watch your vector clock. Then unplug yourself, and send another.',
    leader: 'Wait until there’s a leader, and pull its plug. Who takes over?',
    board: 'Last write wins is only as right as the clocks are.',
  };

  const scene = $derived(learner.teacher.snapshot.network.choices.boardScene);
  const IN_SCENE: { readonly [Name in StepName]: string } = {
    together: 'Add a thing, and watch the others come.',
    split: 'The class is split. Add another thing: the other side does, too.',
    predict: 'What do you expect? Choose an answer.',
    'last write wins': 'The sides have met.',
    crdt: 'That’s half of the truth about CRDTs.',
    disagree: 'Each side needs a captain. Be your side’s!',
    'predict again': 'What do you expect? Choose an answer.',
    decided: 'Real libraries decide by different rules.',
    'blue first': 'The blue side writes now.',
    'pink last': 'The pink side writes now.',
    'clock wins': '',
  };

  const nextLabel = $derived.by(() => {
    const next = plan.steps[at + 1];
    if (next === undefined) return 'Back to the map';
    if ('puzzle' in next) return 'lab' in step ? 'Next: break it yourself' : 'Next: a puzzle';
    if ('question' in next) return 'Next: a question';
    return 'lab' in next && 'lab' in step && next.lab === step.lab
      ? 'Next: a variant'
      : `Next: ${titleOf(next, CATALOGUE)}`;
  });

  const roundStep = $derived(lesson?.steps.find(({ isDone }) => !isDone));
  const isMyTurn = $derived(lesson?.choosers.includes(learner.node.roomConnection.mesh.self) ?? false);

  /** What the bar says now, and the label of its button. Without a button, the learner can only skip the step. */
  const guide = $derived.by((): { readonly says: string; readonly button?: string } => {
    if (problem !== null) return { says: problem, button: 'Try again' };
    switch (move?.kind) {
      case undefined:
      case 'play':
        return { says: 'Your class is getting ready…' };
      case 'answers':
        return { says: lesson?.answered ? 'Here we go…' : 'What do you expect? Choose an answer, and it begins.' };
      case 'stop waiting':
      case 'end early':
        return {
          says: isMyTurn ? 'Your turn.' : roundStep ? `Now: ${roundStep.says}` : 'The round is ending…',
        };
      case 'start over':
        return { says: 'This round has lost a node that it needs.', button: 'Start over' };
      case 'scene':
        return { says: IN_SCENE[stepOf(scene!).name], button: move.label };
      case 'merge':
        return { says: 'Predict the result, and press ‘Merge’.', button: nextLabel };
      case 'unfold':
      case 'step':
        if ('puzzle' in step && !learner.isStepDone) return { says: 'You are the network. Can you reach the goal?' };
        return { says: 'watch' in step ? FREE_PLAY[step.watch] : '', button: nextLabel };
    }
  });
  const progress = $derived(lesson?.phase === 'play' && !isMyTurn ? roundStep?.progress : null);
</script>

<section class="beside wrap" aria-label="Your guide">
  <div class="says" hidden={guide.says === ''}>
    <p data-testid="guide-{move?.kind}" role="status" class:alarm={problem !== null}>{guide.says}</p>
    {#if typeof progress === 'number'}<progress value={progress} aria-label="How far it is"></progress>{/if}
  </div>
  {#if guide.button}
    <Button look="main" onclick={() => (problem === null ? void learner.next() : location.reload())}
      >{guide.button}</Button
    >
  {:else}
    <Button look="plain" disabled={move === null} onclick={() => void learner.skip()}>Skip</Button>
  {/if}
</section>

<style>
  section {
    justify-content: end;
    min-height: 61px;
    padding: var(--gap-2) max(var(--gap-5), 50% - 20rem + var(--gap-5)) max(var(--gap-2), env(safe-area-inset-bottom));
    border-top: 1.5px solid var(--ink);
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
