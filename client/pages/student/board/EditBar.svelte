<script lang="ts">
  import type { BoardAction } from '#src/protocols/merge/edit.ts';
  import type { ShownField } from './view-model.ts';
  import Button from '../../../ui/Button.svelte';
  import Choice from '../../../ui/Choice.svelte';
  import { EDIT_BAR_KINDS } from './editing.svelte.ts';

  /** A form that edits any field of the shared board by its kind and key (name). It's also how a field is added. */
  interface Props {
    fields: readonly ShownField[];
    /** Returns why the edit was refused, or null. */
    onedit: (action: BoardAction) => string | null;
  }
  const { fields, onedit }: Props = $props();
  const datalistId = $props.id();

  let chosenKind = $state(EDIT_BAR_KINDS[0]!.value);
  let key = $state('');
  let text = $state('');
  let refusal = $state<string | null>(null);
  const kind = $derived(EDIT_BAR_KINDS.find(({ value }) => value === chosenKind)!);
  /** `kind.actions` maps each button's label to a function that makes its edit. */
  const buttonLabels = $derived(Object.keys(kind.actions));
  const existingFields = $derived(fields.filter((field) => field.kind === chosenKind));

  function applyEdit(label: string): void {
    const editedKey = key.trim() || kind.exampleKey;
    refusal = onedit(kind.actions[label]!(editedKey, text));
    if (refusal !== null) return;
    key = editedKey;
    text = '';
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    applyEdit(buttonLabels[0]!);
  }
</script>

<form class="flex-row wrap" onsubmit={submit} aria-label="Edit the board in all engines">
  <Choice
    label="Kind of field"
    options={EDIT_BAR_KINDS}
    chosen={chosenKind}
    onchoose={(value) => {
      chosenKind = value;
      key = '';
      refusal = null;
    }}
  />
  <input
    class="key"
    type="text"
    aria-label="Field"
    placeholder={kind.exampleKey}
    list={datalistId}
    autocomplete="off"
    bind:value={key}
  />
  <datalist id={datalistId}>
    {#each existingFields as field (field.key)}<option value={field.key}></option>{/each}
  </datalist>
  {#if kind.inputLabel !== null}
    <input
      class="what"
      type="text"
      aria-label={kind.inputLabel}
      placeholder={kind.inputLabel}
      autocomplete="off"
      bind:value={text}
    />
  {/if}
  <span class="flex-row">
    {#each buttonLabels as label, n (label)}
      <Button type={n === 0 ? 'submit' : 'button'} onclick={n === 0 ? null : () => applyEdit(label)}>{label}</Button>
    {/each}
  </span>
  {#if refusal !== null}<p class="small alarm" role="alert">{refusal}</p>{/if}
</form>

<style>
  form {
    gap: var(--gap-2) var(--gap-3);
    flex: 1 1 20rem;
  }

  input {
    min-width: 0;
    min-height: max(36px, var(--min-control-size));
    padding: 0 var(--gap-3);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  .key {
    flex: 0 1 11rem;
  }

  .what {
    flex: 1 1 12rem;
    max-width: 26rem;
  }

  p {
    width: 100%;
  }

  @media (max-width: 899px) {
    .key {
      flex: 1 1 6rem;
    }
  }
</style>
