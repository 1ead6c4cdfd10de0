<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { type Plan, titleOf } from '#src/lesson/plan/plan.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { setLearningAlone } from '../student/learning-alone.ts';
  import type { NewRoom } from '../../session/connection/lobby.ts';
  import { Cover } from '../../views/stage/stage-state.svelte.ts';
  import OfferedButton from '../teacher/presenting/OfferedButton.svelte';
  import LensChoice from '../teacher/live/LensChoice.svelte';
  import Student from '../student/Student.svelte';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import ThemeMenu from '../../ui/ThemeMenu.svelte';
  import { addressOf } from '../../views/plan-editor/learn-address.ts';
  import GuideBar from './GuideBar.svelte';
  import { LearnerSession } from './learner.svelte.ts';
  import ForTheExam from '../../views/handbook/ForTheExam.svelte';
  import Slide from '../../views/slides/Slide.svelte';
  import { variantItemsOf } from '../../views/round/variant-items.ts';

  /**
   * The page of somebody who takes the course alone, among simulated students. It has the student's page, below that
   * what the projector would show, and a guide bar in the teacher's place. It goes through the items of a lesson plan,
   * such as labs and puzzles. `teacher` is a teacher's session that runs in this page.
   */
  const props: { plan: Plan; itemIndex: number; room: NewRoom } = $props();
  const learner = untrack(() => new LearnerSession(props.plan, props.itemIndex, props.room));
  const { plan, teacher } = learner;
  setLearningAlone();
  learner.start();
  onDestroy(() => learner.stop());

  /** The open lab or question. */
  const { activity, live, controls } = $derived(teacher.snapshot);
  const { classSnapshot } = $derived(teacher);
  const cover = new Cover(() => activity);

  const ownNode = $derived(teacher.snapshot.nodes.find(({ id }) => id === learner.studentNode.roomConnection.self.id));

  const nameOf = (id: NodeId) => teacher.snapshot.nodes.find((node) => node.id === id)?.name;

  /** Changes with each item, round and result. The page then scrolls back to the top. */
  const scrollResetKey = $derived(`${learner.itemIndex} ${activity?.round} ${activity?.phase === 'result'}`);
  let page: HTMLElement;
  $effect(() => {
    void scrollResetKey;
    page.querySelector('main')?.scrollTo(0, 0);
  });
</script>

<svelte:head><title>{titleOf(learner.item, CATALOGUE)} · Netsplit</title></svelte:head>

{#snippet header()}
  <header class="flex-row">
    <a href={addressOf({ plan, itemIndex: null })}>← Map</a>
    <h1 data-testid="learner-step" class="truncate muted">
      Step {learner.itemIndex + 1} of {plan.steps.length}{ownNode && activity ? ` · You are ${ownNode.name}` : ''}
    </h1>
    <ThemeMenu />
  </header>
{/snippet}

{#snippet below()}
  {#if live}
    <div class="projector">
      <LensChoice lens={live.activity.lens} onpress={(button) => learner.press(button)} />
      <LazyComponent
        what="the live class"
        from={() => import('../teacher/live/LiveClass.svelte')}
        props={{ view: live, snapshot: teacher.snapshot, actions: teacher, nameOf, areToolsFadedOut: false }}
      />
    </div>
  {:else if activity?.liveSlide}
    <section class="variants" aria-label="Your class from above">
      <Slide slide={activity.liveSlide} cast={activity.cast} place="column" />
    </section>
  {:else if activity?.phase === 'play'}
    <section class="above" aria-label="Your class from above">
      <LazyComponent
        what="the class"
        from={() => import('../teacher/lab/LabCover.svelte')}
        props={{ activity, cover, classSnapshot, openVariant: null }}
      />
    </section>
  {:else if activity?.phase === 'result' && 'lab' in learner.item}
    <section class="variants stack">
      <p><OfferedButton kind="play again" look="normal" {controls} onpress={(kind) => learner.press(kind)} /></p>
      <details hidden={variantItemsOf(activity).length === 0}>
        <summary>Try a variant of this lab</summary>
        <div class="flex-row wrap">
          {#each variantItemsOf(activity) as { label, item } (label)}
            <Button aria-disabled={controls?.isPausing} onclick={() => void learner.press({ do: 'open', item })}>
              {label}
            </Button>
          {/each}
        </div>
      </details>
      <ForTheExam round={activity} slides={activity.slides ?? []} />
    </section>
  {/if}
{/snippet}

<div class="page" bind:this={page}>
  <div class={['student', { waiting: !learner.hasBegun }]}>
    <Student studentNode={learner.studentNode} {header} {below} />
  </div>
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

  /* Until the first item, the page would show the node's clocks and links. */
  .waiting :global(main) {
    display: none;
  }

  header {
    padding-inline: var(--gap-5) var(--gap-2);
    border-bottom: 1px solid var(--border-subtle);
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
    border-top: 1px solid var(--border-subtle);
  }

  .projector {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    min-width: 0;
    border-top: 1px solid var(--border-subtle);
  }

  /* Where there's room, the learner sees their phone and the projector at once. */
  @media (min-width: 900px) {
    .student :global(.lab:has(.projector)) {
      display: grid;
      grid-template: max-content / 24rem minmax(0, 1fr);
    }

    .student :global(.lab:has(.projector) > *) {
      margin: 0;
    }

    .projector {
      --sentence-size: 1.6rem;
      --slide-margin: var(--gap-4);
      position: sticky;
      top: 0;
      height: 100cqh;
      border-top: 0;
    }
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
