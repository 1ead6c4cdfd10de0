<script lang="ts">
  import { MAX_ITEMS } from '#src/lesson/plan/check.ts';
  import { site } from '../../route.ts';
  import Button from '../../ui/Button.svelte';
  import { EMPTY_PLAN } from '../../views/plan-editor/draft.svelte.ts';
  import { newId, savedPlans, savePlan } from '../../views/plan-editor/saved-plans.ts';

  /** Appends a lab to the plan that was last changed in this browser, or begins one with it. */
  const { lab }: { lab: string } = $props();
  let outcome = $state<{ readonly text: string; readonly isAdded: boolean } | null>(null);

  function add(): NonNullable<typeof outcome> {
    const { id, plan } = savedPlans()[0] ?? { id: newId(), plan: EMPTY_PLAN };
    const steps = [...plan.steps, { lab }];
    if (steps.length > MAX_ITEMS) return { text: `‘${plan.title}’ is full. Begin another plan.`, isAdded: false };
    if (!savePlan(id, { ...plan, steps }))
      return { text: 'This browser can’t store plans. Free some space.', isAdded: false };
    return { text: `It’s step ${steps.length} of ‘${plan.title}’.`, isAdded: true };
  }
</script>

<Button
  title="The plan that you changed last, or a new one"
  disabled={outcome?.isAdded}
  onclick={() => (outcome = add())}
>
  Add it to my plan
</Button>
<p role="status" class={{ alarm: !outcome?.isAdded }}>
  {#if outcome}{outcome.text} <a href={site.plan}>Open your plans</a>{/if}
</p>
