<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { type Plan, titleOf } from '#src/lesson/plan/plan.ts';
  import { setAlone } from '../student/learning-alone.ts';
  import { liveAnimationTime } from '../../session/observer/class-view.svelte.ts';
  import type { NewRoom } from '../../session/connection/lobby.ts';
  import Stage from '../../views/stage/Stage.svelte';
  import { StageState } from '../../views/stage/stage-state.svelte.ts';
  import { needsElection, nextElectionOrder } from '../teacher/watch/leader/next-election.ts';
  import { WATCH_STAGES } from '../teacher/watch/stages.ts';
  import Student from '../student/Student.svelte';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import ThemeMenu from '../../ui/ThemeMenu.svelte';
  import { addressOf } from './address.ts';
  import GuideBar from './GuideBar.svelte';
  import { Learner } from './learner.svelte.ts';

  /** The student's page, with what the projector would show below it, and a guide in the teacher's place. */
  const props: { plan: Plan; step: number; room: NewRoom } = $props();
  const learner = untrack(() => new Learner(props.plan, props.step, props.room));
  const { plan, teacher } = learner;
  setAlone();
  learner.start();
  onDestroy(() => learner.stop());

  const { lesson } = $derived(teacher.snapshot);
  const { classSnapshot } = $derived(teacher);
  /** The demonstration to show below the student's page. Never the board, which that page already shows. */
  const watched = $derived('watch' in learner.step && learner.step.watch !== 'board' ? learner.step.watch : null);
  const pageState = new StageState();
  const motion = liveAnimationTime;

  const self = $derived(teacher.snapshot.nodes.find(({ id }) => id === learner.node.roomConnection.self.id));
  const ownId = $derived(self?.id);
  // The picture rings the learner's own node.
  $effect(() => void (ownId && untrack(() => pageState.selection.selectNode(ownId))));

  // In a class, the teacher's controls begin the first election. Here there are none.
  const choices = $derived(teacher.snapshot.network.choices);
  const mustElect = $derived(
    choices.watching === 'leader' && needsElection(classSnapshot.scene, classSnapshot.traceIndex, choices.election),
  );
  $effect(() => {
    if (mustElect) untrack(elect);
  });

  function elect(): void {
    const election = nextElectionOrder(classSnapshot.scene.nodes, null, choices.election);
    if (election) void teacher.change({ do: 'choose', choices: { election } });
  }

  /** Changes with each step, round and result. The page then scrolls back to the top. */
  const phase = $derived(`${learner.at} ${lesson?.round} ${lesson?.phase === 'result'}`);
  let page: HTMLElement;
  $effect(() => {
    void phase;
    page.querySelector('.lab')?.scrollTo(0, 0);
  });
</script>

<svelte:head><title>{titleOf(learner.step, CATALOGUE)} · Netsplit</title></svelte:head>

{#snippet header()}
  <header class="beside">
    <a href={addressOf({ plan, step: null })}>← Map</a>
    <h1 data-testid="learner-step" class="clip dim">
      Step {learner.at + 1} of {plan.steps.length}{self && lesson ? ` · You are ${self.name}` : ''}
    </h1>
    <ThemeMenu />
  </header>
{/snippet}

{#snippet watch()}
  {#if watched}
    <LazyComponent
      what="this view"
      from={WATCH_STAGES[watched]}
      props={{ classSnapshot, motion, pageState, lesson: null, teacher: null }}
    />
  {/if}
{/snippet}

{#snippet below()}
  {#if lesson?.phase === 'play' || (watched && !lesson)}
    <div class="above">
      <Boundary what="the class">
        <Stage
          label="Your class from above"
          {classSnapshot}
          {motion}
          {lesson}
          {pageState}
          cover={watched && watch}
          hasDiagram={false}
        />
      </Boundary>
    </div>
  {:else if lesson?.phase === 'result' && 'lab' in learner.step}
    <section class="variants stack">
      <p><Button onclick={() => void learner.playAgain()}>Play it again</Button></p>
      <details hidden={lesson.again.length === 0}>
        <summary>Try a variant of this lab</summary>
        <div class="beside wrap">
          {#each lesson.again as { says, settings } (says)}
            <Button onclick={() => void learner.playVariant(lesson.name, settings)}>{says}</Button>
          {/each}
        </div>
      </details>
    </section>
  {/if}
{/snippet}

<div class="page" bind:this={page}>
  <div class="student" class:waiting={!learner.hasBegun}><Student studentNode={learner.node} {header} {below} /></div>
  <Boundary what="the guide">
    <GuideBar {learner} />
  </Boundary>
</div>

<style>
  .page {
    --page-height: 100%;
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100dvh;
  }

  /* The guide says what to do, so the student's own bar of tabs would only distract. */
  .student :global(main + nav) {
    display: none;
  }

  /* Until the first step, the page would show the node's clocks and links. */
  .waiting :global(main) {
    display: none;
  }

  header {
    padding-inline: var(--gap-5) var(--gap-2);
    border-bottom: 1px solid var(--line);
  }

  a {
    flex: none;
    padding-block: 12px;
  }

  h1 {
    flex: 1;
    font-size: var(--size-text);
    font-weight: 400;
    text-align: center;
  }

  .above {
    display: grid;
    min-height: min(34rem, 62dvh);
    max-width: 80rem;
    margin-inline: auto;
    border-top: 1px solid var(--line);
  }

  .above :global(.stage) {
    padding: 0 !important;
  }

  .variants {
    max-width: 40rem;
    margin-inline: auto;
  }

  .variants :global(button) {
    max-width: 100%;
    white-space: normal;
    text-align: start;
  }
</style>
