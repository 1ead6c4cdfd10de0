<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { type Plan, titleOf } from '#src/lesson/plan/plan.ts';
  import { setLearningAlone } from '../student/learning-alone.ts';
  import { liveAnimationTime } from '../../session/observer/class-view.svelte.ts';
  import type { NewRoom } from '../../session/connection/lobby.ts';
  import Stage from '../../views/stage/Stage.svelte';
  import { StageState } from '../../views/stage/stage-state.svelte.ts';
  import { needsElection, nextElectionOrder } from '../teacher/service-views/leader/next-election.ts';
  import { SERVICE_VIEWS } from '../teacher/service-views/view-loaders.ts';
  import Student from '../student/Student.svelte';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import ThemeMenu from '../../ui/ThemeMenu.svelte';
  import { addressOf } from './address.ts';
  import GuideBar from './GuideBar.svelte';
  import { LearnerSession } from './learner.svelte.ts';

  /**
   * The page of somebody who takes the course alone, among simulated students. It has the student's page, below that
   * what the projector would show, and a guide bar in the teacher's place.
   */
  const props: { plan: Plan; itemIndex: number; room: NewRoom } = $props();
  const learner = untrack(() => new LearnerSession(props.plan, props.itemIndex, props.room));
  const { plan, teacher } = learner;
  setLearningAlone();
  learner.start();
  onDestroy(() => learner.stop());

  const { activity } = $derived(teacher.snapshot);
  const { classSnapshot } = $derived(teacher);
  /**
   * For a 'watch' item, the service (gossip, clocks or leader) whose view goes below the student's page. It's never the
   * board, which that page already shows.
   */
  const service = $derived('watch' in learner.item && learner.item.watch !== 'board' ? learner.item.watch : null);
  const pageState = new StageState();
  /** The clock for the picture's animations. */
  const animationTime = liveAnimationTime;

  const ownNode = $derived(teacher.snapshot.nodes.find(({ id }) => id === learner.node.roomConnection.self.id));
  const ownId = $derived(ownNode?.id);
  // Selects the learner's own node, so that the picture of the class draws a ring around it.
  $effect(() => void (ownId && untrack(() => pageState.selection.selectNode(ownId))));

  // In a real class, the teacher's controls start the first election. There are none here, so this page does it.
  // `choices` has the options that the teacher has set for the room.
  const choices = $derived(teacher.snapshot.roomState.choices);
  const mustElect = $derived(
    choices.watching === 'leader' &&
      needsElection(classSnapshot.classMoment, classSnapshot.traceIndex, choices.election),
  );
  $effect(() => {
    if (mustElect) untrack(elect);
  });

  function elect(): void {
    const election = nextElectionOrder(classSnapshot.classMoment.nodes, null, choices.election);
    if (election) void teacher.change({ do: 'choose', choices: { election } });
  }

  /** Changes with each item, round and result. The page then scrolls back to the top. */
  const scrollResetKey = $derived(`${learner.itemIndex} ${activity?.round} ${activity?.phase === 'result'}`);
  let page: HTMLElement;
  $effect(() => {
    void scrollResetKey;
    page.querySelector('.lab')?.scrollTo(0, 0);
  });
</script>

<svelte:head><title>{titleOf(learner.item, CATALOGUE)} · Netsplit</title></svelte:head>

{#snippet header()}
  <header class="beside">
    <a href={addressOf({ plan, itemIndex: null })}>← Map</a>
    <h1 data-testid="learner-step" class="clip dim">
      Step {learner.itemIndex + 1} of {plan.steps.length}{ownNode && activity ? ` · You are ${ownNode.name}` : ''}
    </h1>
    <ThemeMenu />
  </header>
{/snippet}

{#snippet serviceView()}
  {#if service}
    <LazyComponent
      what="this view"
      from={SERVICE_VIEWS[service]}
      props={{ classSnapshot, motion: animationTime, pageState, activity: null, teacher: null }}
    />
  {/if}
{/snippet}

{#snippet below()}
  {#if activity?.phase === 'play' || (service && !activity)}
    <div class="above">
      <Boundary what="the class">
        <Stage
          label="Your class from above"
          {classSnapshot}
          {animationTime}
          {activity}
          {pageState}
          cover={service && serviceView}
          hasDiagram={false}
        />
      </Boundary>
    </div>
  {:else if activity?.phase === 'result' && 'lab' in learner.item}
    <section class="variants stack">
      <p><Button onclick={() => void learner.playAgain()}>Play it again</Button></p>
      <details hidden={activity.variants.length === 0}>
        <summary>Try a variant of this lab</summary>
        <div class="beside wrap">
          {#each activity.variants as { label, settings } (label)}
            <Button onclick={() => void learner.playVariant(activity.name, settings)}>{label}</Button>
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

  /* Until the first item, the page would show the node's clocks and links. */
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
