<script lang="ts">
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { KIND_TITLES, kindOf, type Plan, titleOf } from '#src/lesson/plan/plan.ts';
  import { PlanDraft } from '../../../views/plan-editor/draft.svelte.ts';
  import PlanChooser from '../../../views/plan-editor/PlanChooser.svelte';
  import PlanEditor from '../../../views/plan-editor/PlanEditor.svelte';
  import { site } from '../../../route.ts';
  import type { Controls } from '#src/lesson/lead/press.ts';
  import type { PlanView, TeacherActions } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';

  /**
   * The side panel for lesson plans. It lists the items (`steps`: labs, questions and so on) of the plan that's being
   * taught, or, while `view` is null, the plans to choose from.
   */
  interface Props {
    view: PlanView | null;
    controls: Controls | null;
    actions: Pick<TeacherActions, 'press' | 'teach'>;
  }
  const { view, controls, actions }: Props = $props();

  /** The plan that is open in the editor. */
  let draft = $state.raw<PlanDraft | null>(null);
  let problem = $state<string | null>(null);

  async function teach(plan: Plan): Promise<void> {
    problem = await actions.teach(plan);
    draft = null;
  }
</script>

<section class="stack">
  {#if problem}<p class="alarm" role="alert">{problem}</p>{/if}
  {#if view}
    <h2>{view.plan.title}</h2>
    <ol>
      {#each view.plan.steps as item, index (index)}
        <li>
          <button
            type="button"
            aria-current={index === view.itemIndex ? 'step' : undefined}
            aria-disabled={controls?.isPausing}
            onclick={() => void actions.press({ do: 'enter item', index })}
          >
            <span class="muted">{index + 1}</span>
            <!-- The class may be looking, so a question isn't given away before its turn. -->
            <span class="truncate">
              {'question' in item && index > view.itemIndex ? 'A question of your own' : titleOf(item, CATALOGUE)}
            </span>
            <span class="small muted">
              {'settings' in item ? 'Variant' : KIND_TITLES[kindOf(item)]}{item.notes ? ' · notes' : ''}
            </span>
          </button>
        </li>
      {/each}
    </ol>
    <p class="small muted">
      Your notes stay closed until you press N. {#if site.hasServer}To read them on your own screen, press ‘Second
        window’ at a step that has some.{/if}
    </p>
    <p class="flex-row wrap">
      <Button onclick={() => (draft = new PlanDraft(view.plan))}>Edit</Button>
      <Button look="plain" onclick={() => void actions.press({ do: 'use plan', plan: null })}>
        Choose another plan
      </Button>
    </p>
  {:else}
    {#key draft}<PlanChooser onteach={teach} onedit={(chosen) => (draft = chosen)} />{/key}
  {/if}
</section>
{#if draft}
  <Dialog title="Prepare a lesson" fullScreen onclose={() => (draft = null)}>
    <PlanEditor {draft} teachLabel={view ? 'Go on with these changes' : 'Teach it'} onteach={teach} />
  </Dialog>
{/if}

<style>
  h2 {
    font-size: var(--size-text);
    color: var(--text);
  }

  li {
    border-bottom: 1px solid var(--border-subtle);
  }

  li button {
    display: grid;
    grid-template-columns: 1.5rem minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--gap-2);
    width: 100%;
    min-height: var(--touch-target-size);
    text-align: start;
  }

  li button:hover,
  [aria-current] {
    color: var(--accent);
  }

  [aria-current] {
    font-weight: 700;
  }
</style>
