<script lang="ts">
  import { LESSONS, TOPICS } from '#src/course/bundled-plans.ts';
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { minutesOf, type Plan, titleOf } from '#src/lesson/plan/plan.ts';
  import { MAX_FILE_LENGTH, planInFile } from '#src/lesson/plan/plan-file.ts';
  import Button from '../../ui/Button.svelte';
  import ConfirmButton from '../../ui/ConfirmButton.svelte';
  import FileButton from '../../ui/FileButton.svelte';
  import { PlanDraft, EMPTY_PLAN } from './draft.svelte.ts';
  import { deletePlan, existingOrNewIdFor, newId, savedPlans, savePlan } from './saved-plans.ts';

  /**
   * Lists the teacher's own lesson plans and those that come with Netsplit, to teach or to edit. It never shows
   * speaker's notes, because it may be on the projector.
   */
  interface Props {
    onteach: (plan: Plan) => unknown;
    onedit: (draft: PlanDraft) => void;
  }
  const { onteach, onedit }: Props = $props();

  let ownPlans = $state.raw(savedPlans());
  let fileMessage = $state.raw<{ readonly text: string; readonly isProblem: boolean } | null>(null);

  async function openFile(file: File): Promise<void> {
    // The limit counts characters, of up to four bytes each. Reading one byte more shows that a file is too long.
    const parsed = await planInFile(await file.slice(0, 4 * MAX_FILE_LENGTH + 1).text(), CATALOGUE);
    if ('problem' in parsed) {
      fileMessage = { text: `${file.name} wasn’t opened. ${parsed.problem}`, isProblem: true };
      return;
    }
    // If the browser can't store the plan, it can't be listed, so it opens in the editor.
    if (!savePlan(existingOrNewIdFor(parsed.plan), parsed.plan)) return onedit(new PlanDraft(parsed.plan));
    ownPlans = savedPlans();
    fileMessage = { text: `‘${parsed.plan.title}’ is now among your plans.`, isProblem: false };
  }

  /** A plan that was left unfinished opens in the editor, which says what it lacks. */
  async function teach(plan: Plan, id?: string): Promise<void> {
    const draft = new PlanDraft(plan, id);
    const validPlan = await draft.validate();
    if (validPlan) await onteach(validPlan);
    else onedit(draft);
  }

  function remove(id: string): void {
    deletePlan(id);
    ownPlans = savedPlans();
  }

  const summaryOf = ({ steps }: Plan) =>
    [...new Set(steps.map((item) => ('question' in item ? 'questions' : titleOf(item, CATALOGUE))))].join(' · ');
</script>

<svelte:window onstorage={() => (ownPlans = savedPlans())} />

<!-- Only the teacher's own plans have an `id`, under which the browser stores them. -->
{#snippet row(plan: Plan, id?: string)}
  <li aria-label={plan.title}>
    <div>
      <b>{plan.title}</b>
      <p class="small muted">{minutesOf(plan, CATALOGUE)} minutes: {summaryOf(plan)}</p>
    </div>
    <div class="flex-row wrap">
      <Button onclick={() => void teach(plan, id)}>Teach</Button>
      <Button look="plain" onclick={() => onedit(new PlanDraft(plan, id))}>{id ? 'Edit' : 'Read or adapt'}</Button>
      {#if id}
        <ConfirmButton
          label="Delete"
          look="plain"
          question="This deletes the plan from this browser."
          confirm="Delete it"
          onconfirm={() => remove(id)}
        />
      {/if}
    </div>
  </li>
{/snippet}

<div class="stack">
  <p class="muted">
    A plan puts labs, the live class and your own questions in order. In class, you only press ‘Next’. If you rehearse
    it alone, simulated students join.
  </p>
  <p class="flex-row wrap">
    <Button look="main" onclick={() => onedit(new PlanDraft(EMPTY_PLAN, newId()))}>Make a plan</Button>
    <FileButton accept=".yaml,.yml,.json,.txt" onopen={openFile}>Open a file…</FileButton>
  </p>
  {#if fileMessage}<p class={{ alarm: fileMessage.isProblem }} role={fileMessage.isProblem ? 'alert' : 'status'}>
      {fileMessage.text}
    </p>{/if}
  {#if ownPlans.length > 0}
    <h2>Your plans</h2>
    <ul>
      {#each ownPlans as { id, plan } (id)}{@render row(plan, id)}{/each}
    </ul>
  {/if}
  <h2>Whole lessons</h2>
  <ul>
    {#each LESSONS as { name, plan } (name)}{@render row(plan)}{/each}
  </ul>
  <h2>One for each topic</h2>
  <ul>
    {#each TOPICS as { name, plan } (name)}{@render row(plan)}{/each}
  </ul>
</div>

<style>
  h2 {
    color: var(--text);
    padding-block: var(--gap-4) var(--gap-1);
    border-bottom: 1.5px solid var(--text);
    font-size: var(--size-text);
  }

  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-1) var(--gap-4);
    padding-block: var(--gap-2);
    border-bottom: 1px solid var(--border-subtle);
  }

  li > :first-child {
    flex: 1 1 22rem;
    min-width: 0;
  }
</style>
