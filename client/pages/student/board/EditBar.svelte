<script lang="ts">
  import type { BoardAction } from '#src/protocols/merge/edit.ts';
  import type { FieldPicture } from './picture.ts';
  import Button from '../../../ui/Button.svelte';
  import Choice from '../../../ui/Choice.svelte';
  import { BAR_KINDS } from './editing.svelte.ts';

  /** Chooses a field and edits it in all engines. */
  interface Props {
    fields: readonly FieldPicture[];
    /** Returns why it was refused, or null. */
    onedit: (action: BoardAction) => string | null;
  }
  const { fields, onedit }: Props = $props();
  const listId = $props.id();

  let chosen = $state(BAR_KINDS[0]!.value);
  let key = $state('');
  let text = $state('');
  let refused = $state<string | null>(null);
  const kind = $derived(BAR_KINDS.find(({ value }) => value === chosen)!);
  const labels = $derived(Object.keys(kind.actions));
  const known = $derived(fields.filter((field) => field.kind === chosen));

  function act(label: string): void {
    const name = key.trim() || kind.example;
    refused = onedit(kind.actions[label]!(name, text));
    if (refused !== null) return;
    key = name;
    text = '';
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    act(labels[0]!);
  }
</script>

<form class="beside wrap" onsubmit={submit} aria-label="Edit the board in all engines">
  <Choice
    label="Kind of field"
    options={BAR_KINDS}
    {chosen}
    onchoose={(value) => {
      chosen = value;
      key = '';
      refused = null;
    }}
  />
  <input
    class="key"
    type="text"
    aria-label="Field"
    placeholder={kind.example}
    list={listId}
    autocomplete="off"
    bind:value={key}
  />
  <datalist id={listId}>
    {#each known as field (field.key)}<option value={field.key}></option>{/each}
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
  <span class="beside">
    {#each labels as label, n (label)}
      <Button type={n === 0 ? 'submit' : 'button'} onclick={n === 0 ? null : () => act(label)}>{label}</Button>
    {/each}
  </span>
  {#if refused !== null}<p class="small alarm" role="alert">{refused}</p>{/if}
</form>

<style>
  form {
    gap: var(--gap-2) var(--gap-3);
    flex: 1 1 20rem;
  }

  input {
    min-width: 0;
    min-height: max(36px, var(--finger));
    padding: 0 var(--gap-3);
    border: 1px solid var(--mark);
    border-radius: var(--radius);
    background: var(--raised);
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
