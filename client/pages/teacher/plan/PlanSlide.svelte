<script lang="ts">
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { titleOf } from '#src/lesson/plan/plan.ts';
  import type { ClassSnapshot } from '../../../session/observer/class-view.svelte.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
  import Fitted from '../../../ui/Fitted.svelte';
  import HowToJoin from '../room/HowToJoin.svelte';
  import SaveLesson from '../saved-lesson/SaveLesson.svelte';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';

  /**
   * The slide before a lesson and after it: how to join while a class arrives, and what it has done once its plan is
   * over. A plan is a list of items (`steps`), such as labs, and `itemIndex` is -1 before the first.
   */
  interface Props {
    snapshot: TeacherSnapshot;
    classSnapshot: ClassSnapshot;
    actions: TeacherActions;
    pageState: TeacherPageState;
  }
  const { snapshot, classSnapshot, actions, pageState }: Props = $props();
  const { plan } = $derived(snapshot);
  const title = $derived(plan?.plan.title);
  const topics = $derived(
    new Set(plan?.plan.steps.filter((item) => !('question' in item)).map((item) => titleOf(item, CATALOGUE))),
  );
</script>

{#if plan === null || plan.itemIndex < 0 || pageState.hasClassEnded}
  <section class="slide arrival" aria-label="How to join">
    <HowToJoin {snapshot} {actions} {pageState} {title} />
  </section>
{:else}
  <section class="slide" aria-labelledby="plan-is-over">
    <Fitted maxFontPx={30}>
      <h2 id="plan-is-over">That was ‘{title}’.</h2>
      <ul>
        {#each topics as topic (topic)}<li>{topic}</li>{/each}
      </ul>
      {#if snapshot.rounds.length > 0}<p class="tool"><SaveLesson {snapshot} {classSnapshot} /></p>{/if}
    </Fitted>
  </section>
{/if}

<style>
  .arrival {
    display: flex;
  }

  h2 {
    margin-bottom: 0.6em;
    font-size: 1.5em;
    line-height: 1.15;
    color: var(--text);
    font-weight: 700;
  }

  p {
    margin-top: 0.6em;
  }

  li {
    padding-block: 0.3em;
    border-top: 1px solid var(--border-subtle);
    line-height: 1.2;
  }
</style>
