<script lang="ts">
  import { tick } from 'svelte';
  import { CATALOGUE } from '#src/course/catalogue.ts';
  import { MAX_LENGTHS } from '#src/lesson/plan/check.ts';
  import {
    KIND_TITLES,
    kindOf,
    minutesOf,
    type Plan,
    type ItemKind,
    titleOf,
    withoutSpeakerNotes,
  } from '#src/lesson/plan/plan.ts';
  import { yamlOf } from '#src/lesson/plan/plan-file.ts';
  import { saveFile } from '../../platform/save-file.ts';
  import { site } from '../../route.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import CopyButton from '../../ui/CopyButton.svelte';
  import type { PlanDraft } from './draft.svelte.ts';
  import { fragmentOf } from './plan-address.ts';
  import ItemEditor from './ItemEditor.svelte';

  /** Edits a lesson plan, which is a list of items (the page calls them steps), and saves or shares it. */
  interface Props {
    draft: PlanDraft;
    /** The label of the button that calls `onteach`. */
    teachLabel: string;
    onteach: (plan: Plan) => unknown;
  }
  const { draft, teachLabel, onteach }: Props = $props();
  const { rows, problem, lastRemoved } = $derived(draft);

  const ADD_BUTTONS: readonly (readonly [kind: ItemKind, label: string, description: string])[] = [
    ['lab', 'Add a lab', 'The class predicts, plays a protocol, and sees why.'],
    ['question', 'Add a question', 'A question of your own, answered on the phones.'],
    ['watch', 'Add the live class', 'Through one of its lenses, or as the three labs on the board.'],
    ['example', 'Add an example', 'A classic anomaly of merging, to predict together.'],
    ['puzzle', 'Add a puzzle', 'Each student breaks a small class in a few moves.'],
  ];

  let stepList: HTMLElement;

  async function add(kind: ItemKind): Promise<void> {
    draft.add(kind);
    await tick();
    focusOn(rows.length - 1);
  }

  async function move(from: number, to: number): Promise<void> {
    draft.move(from, to);
    await tick();
    focusOn(to, '.position select');
  }

  /** Scrolls to an item, and focuses the first of its elements that matches the selector. */
  function focusOn(index: number, selector = ':scope > .stack :is(select, textarea)'): void {
    const row = stepList.querySelectorAll('.step')[index];
    row?.scrollIntoView({ block: 'center' });
    row?.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
  }

  /** The validated plan. If the draft is incomplete, this returns null, and scrolls to the item with the problem. */
  async function validateOrFocus(): Promise<Plan | null> {
    const plan = await draft.validate();
    const index = draft.problem?.itemIndex ?? null;
    if (index !== null) focusOn(index);
    return plan;
  }

  async function teach(): Promise<void> {
    const plan = await validateOrFocus();
    if (plan) await onteach(plan);
  }

  /** The file that was saved last, and the draft as it was then. The name is shown until the draft changes. */
  let savedFile = $state.raw<{ readonly draftPlan: Plan; readonly name: string } | null>(null);
  async function download(): Promise<void> {
    const plan = await validateOrFocus();
    if (!plan) return;
    const name =
      plan.title
        .toLowerCase()
        .match(/[\p{L}\p{N}]+/gu)
        ?.join('-') ?? 'plan';
    saveFile(new Blob([yamlOf(plan)], { type: 'application/yaml' }), `${name}.yaml`);
    savedFile = { draftPlan: draft.plan, name: `${name}.yaml` };
  }

  /** The validated plan that the links carry, and the draft as it was then. The links show until it changes. */
  let planForLinks = $state.raw<{ readonly draftPlan: Plan; readonly plan: Plan } | null>(null);
  async function showLinks(): Promise<void> {
    const plan = await validateOrFocus();
    planForLinks = plan && { draftPlan: draft.plan, plan };
  }
  const linkTo = (page: string, plan: Plan) => new URL(`${page}#${fragmentOf(plan)}`, location.href).href;
  const COPY_FAILED_TEXT = 'Your browser didn’t copy it. Save a file instead.';
</script>

<div class="editor">
  <label class="title">
    <span class="small muted">Title</span>
    <input
      maxlength={MAX_LENGTHS.title}
      value={draft.title}
      oninput={({ currentTarget }) => draft.rename(currentTarget.value)}
    />
  </label>

  {#if rows.length > 1}
    <nav class="flex-row wrap small outline" aria-label="Outline">
      {#each rows as { key, item }, index (key)}
        <button type="button" class="truncate" onclick={() => focusOn(index)}>
          <b>{index + 1}</b>
          {titleOf(item, CATALOGUE) || 'Question'}
        </button>
      {/each}
    </nav>
  {/if}

  <ol bind:this={stepList}>
    {#each rows as { key, item }, index (key)}
      {#if lastRemoved?.index === index}{@render undo()}{/if}
      <li class="step" aria-label="Step {index + 1}">
        <div class="flex-row head">
          <h2><span class="number-badge">{index + 1}</span>{KIND_TITLES[kindOf(item)]}</h2>
          <label class="flex-row muted position">
            Position
            <select value={index} onchange={({ currentTarget }) => void move(index, currentTarget.selectedIndex)}>
              {#each rows as _row, position (position)}<option value={position}>{position + 1}</option>{/each}
            </select>
          </label>
          <Button look="plain" onclick={() => draft.remove(index)}>Remove</Button>
        </div>
        <Boundary what="this step">
          <ItemEditor {item} onchange={(changed) => draft.replaceItem(key, changed)} />
        </Boundary>
        {#if problem?.itemIndex === index}<p class="alarm">{problem.message}</p>{/if}
      </li>
    {/each}
    {#if lastRemoved?.index === rows.length}{@render undo()}{/if}
  </ol>

  <footer class="stack">
    <div role="group" aria-label="Add a step" class={['additions', { explained: rows.length === 0 }]}>
      {#each ADD_BUTTONS as [kind, label, description] (kind)}
        <div>
          <Button title={description} disabled={draft.isFull} onclick={() => void add(kind)}>{label}</Button>
          {#if rows.length === 0}<p class="small muted">{description}</p>{/if}
        </div>
      {/each}
    </div>
    {#if problem}<p class="alarm" role="alert">{problem.sentence}</p>{/if}
    {#if savedFile?.draftPlan === draft.plan}<p role="status">
        {savedFile.name} has the whole plan, with your notes. On another computer, press ‘Open a file…’ under ‘Plans’ or ‘Prepare
        a lesson’.
      </p>{/if}
    {#if planForLinks?.draftPlan === draft.plan}
      {const { plan } = $derived(planForLinks)}
      <CopyButton
        text={() => linkTo(site.plan, plan)}
        copied="Copied. It opens the whole plan, with your notes."
        refused={COPY_FAILED_TEXT}
      >
        Copy a link for teachers
      </CopyButton>
      <CopyButton
        text={() => linkTo(site.learn, withoutSpeakerNotes(plan))}
        copied="Copied. Students take it on their own, without your notes."
        refused={COPY_FAILED_TEXT}
      >
        Copy a link for students
      </CopyButton>
    {/if}
    <div class="flex-row wrap">
      <Button look="main" onclick={() => void teach()}>{teachLabel}</Button>
      <Button onclick={() => void download()}>Save as a file</Button>
      <Button onclick={() => void showLinks()}>Get a link</Button>

      <p
        class={['small sum', { muted: draft.saveStatus !== 'failed', alarm: draft.saveStatus === 'failed' }]}
        role="status"
      >
        {rows.length > 0 ? `Roughly ${minutesOf(draft.plan, CATALOGUE)} minutes.` : ''}
        {draft.saveStatus === 'saved' ? 'Saved in this browser.' : ''}
        {draft.saveStatus === 'failed' ? 'This browser can’t store it: save a file.' : ''}
      </p>
    </div>
  </footer>
</div>

{#snippet undo()}
  <li class="flex-row gone">
    <span class="muted">You removed a step.</span>
    <Button onclick={() => draft.undoRemove()}>Put it back</Button>
  </li>
{/snippet}

<style>
  .editor {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-4);
    width: 100%;
    max-width: 56rem;
    margin-inline: auto;
  }

  /* All fields of the editor look alike, whichever item they belong to. */
  .editor :global(:is(input:not([type]), textarea, select)) {
    width: 100%;
    min-height: max(38px, var(--min-control-size));
    padding: 6px var(--gap-2);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
    color: inherit;
    font: inherit;
  }

  .editor :global(textarea) {
    display: block;
    field-sizing: content;
    resize: vertical;
  }

  .editor .title input {
    font-size: 1.5rem;
    font-weight: 700;
  }

  li {
    padding-block: var(--gap-2) var(--gap-4);
    border-top: 1px solid var(--border-subtle);
  }

  .head {
    margin-bottom: var(--gap-1);
  }

  .gone {
    padding-block: var(--gap-2);
  }

  h2 {
    color: var(--text);
    flex: 1;
    font-size: var(--size-text);
  }

  .outline {
    gap: 0 var(--gap-4);
  }

  .outline button {
    max-width: 16rem;
    min-height: max(28px, var(--min-control-size));
    color: var(--accent);
  }

  .editor .position select {
    width: auto;
    min-height: max(30px, var(--min-control-size));
    padding-block: 0;
  }

  .additions {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2);
  }

  .explained {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(9.5rem, 1fr));
    gap: var(--gap-3);
    margin-bottom: var(--gap-4);
  }

  .additions p {
    margin-top: var(--gap-1);
  }

  footer {
    padding-block: var(--gap-3);
    border-top: 1.5px solid var(--text);
    background: var(--surface);
  }

  .sum {
    margin-inline-start: auto;
  }

  /* On a phone, the footer isn't sticky, because the on-screen keyboard needs the space. */
  @media (min-width: 600px) {
    footer {
      position: sticky;
      bottom: 0;
    }
  }
</style>
