<script lang="ts">
  import { endsWithClosingQuestion } from '#src/course/first-lesson-ending.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import HowToJoin from '../room/HowToJoin.svelte';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';
  import LessonIdeas from './LessonIdeas.svelte';
  import WhenToUseWhich from './WhenToUseWhich.svelte';

  /**
   * The slide before a lesson and after it: how to join while a class arrives, and the ideas that it has met once
   * its plan is over. The first lesson ends on the answer to its closing question instead. A plan is a list of items
   * (`steps`), such as labs, and `itemIndex` is -1 before the first.
   */
  interface Props {
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    pageState: TeacherPageState;
  }
  const { snapshot, actions, pageState }: Props = $props();
  const { plan } = $derived(snapshot);
  const title = $derived(plan?.plan.title);
  const hasIdeas = $derived(snapshot.rounds.some(({ slides }) => slides?.at(-1)?.idea));
</script>

{#if plan === null || plan.itemIndex < 0 || pageState.hasClassEnded}
  <section class="slide arrival" aria-label="How to join">
    <HowToJoin {snapshot} {actions} {pageState} {title} />
  </section>
{:else if endsWithClosingQuestion(plan.plan)}
  <WhenToUseWhich />
{:else}
  <section class="slide pictured end" aria-labelledby="plan-is-over">
    <h2 id="plan-is-over" class={{ 'visually-hidden': hasIdeas }}>That was ‘{title}’.</h2>
    {#if hasIdeas}<LessonIdeas rounds={snapshot.rounds} />{/if}
  </section>
{/if}

<style>
  .arrival {
    display: flex;
  }

  .end {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }

  h2 {
    align-self: center;
    color: var(--text);
    font-size: 48px;
    font-weight: 700;
  }
</style>
