<script lang="ts">
  import { tick } from 'svelte';
  import { MAX_POSITION, type BoardAction } from '#src/protocols/merge/edit.ts';
  import Button from '../../ui/Button.svelte';
  import { drawnItem, safeToDraw } from '../board/drawn-text.ts';
  import { editsFromTyping, type FieldName } from './copy.ts';

  /**
   * Edits one field (a text, value, counter, list or set) in one writer's copy of a shared document, the board. It's a
   * controlled component: it shows `contents`, and passes edits to `onedit`, which may refuse them.
   */
  interface Props {
    field: FieldName;
    /** The field's letters, its items, or its one value or total. */
    contents: readonly string[];
    /** For screen readers: 'Dove’s note'. */
    label: string;
    onedit: (edits: readonly BoardAction[]) => void;
  }
  const { field, contents, label, onedit }: Props = $props();
  const { kind, key } = $derived(field);
  const text = $derived(safeToDraw(contents.join('')));
  let newItem = $state('');

  /** If `onedit` refuses the edits, `text` doesn't change, and the input is set back to `text`. */
  async function submitTyping(
    input: HTMLInputElement | HTMLTextAreaElement,
    edits: readonly BoardAction[],
  ): Promise<void> {
    onedit(edits);
    await tick();
    if (input.value !== text) input.value = text;
  }

  function addItem(event: SubmitEvent): void {
    event.preventDefault();
    const item = newItem;
    if (item === '') return;
    // Inserting at `MAX_POSITION` appends to the list.
    onedit([kind === 'list' ? { do: 'insert', key, position: MAX_POSITION, item } : { do: 'add', key, item }]);
    newItem = '';
  }
</script>

{#if kind === 'text'}
  <textarea
    class="box"
    aria-label={label}
    rows={text.split('\n').length}
    spellcheck="false"
    value={text}
    oninput={({ currentTarget }) => void submitTyping(currentTarget, editsFromTyping(key, text, currentTarget))}
  ></textarea>
{:else if kind === 'value'}
  <input
    class="box"
    aria-label={label}
    autocomplete="off"
    value={text}
    oninput={({ currentTarget }) => void submitTyping(currentTarget, [{ do: 'set', key, value: currentTarget.value }])}
  />
{:else if kind === 'counter'}
  <div class="box flex-row" role="group" aria-label={label}>
    <output>{text}</output>
    <Button onclick={() => onedit([{ do: 'increment', key, by: -1 }])}>−1</Button>
    <Button onclick={() => onedit([{ do: 'increment', key, by: 1 }])}>+1</Button>
  </div>
{:else}
  <div class="box items" role="group" aria-label={label}>
    {#each contents as item, position (position)}
      <span class="item">
        {#if kind === 'list' && position > 0}
          <button
            type="button"
            aria-label="Move {item} forward"
            title="Move it forward"
            onclick={() => onedit([{ do: 'move', key, from: position, to: position - 1 }])}
          >
            ←
          </button>
        {/if}
        {drawnItem(item)}
        <button
          type="button"
          aria-label="Remove {item}"
          title="Remove it"
          onclick={() => onedit([kind === 'list' ? { do: 'drop', key, position } : { do: 'remove', key, item }])}
        >
          ×
        </button>
      </span>
    {/each}
    <form onsubmit={addItem}>
      <input
        aria-label="Add to {label}"
        placeholder="Add…"
        autocomplete="off"
        enterkeyhint="done"
        bind:value={newItem}
      />
    </form>
  </div>
{/if}

<style>
  .box {
    width: 100%;
    padding: var(--gap-2) var(--gap-3);
    border: 1.5px solid var(--colour, var(--border-strong));
    border-radius: var(--radius);
    background: var(--surface-raised);
    color: inherit;
    font: inherit;
    font-size: clamp(var(--size-large), 1.7 * var(--vw), 1.5rem);
  }

  textarea {
    display: block;
    resize: none;
    field-sizing: content;
  }

  output {
    flex: 1;
    font-weight: 650;
  }

  .items {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-1) var(--gap-2);
    padding: var(--gap-2);
    font-size: var(--size-large);
  }

  .item {
    display: flex;
    align-items: center;
    border: 1px solid var(--border-subtle);
    background: var(--surface-sunken);
    border-radius: var(--radius);
  }

  .item:not(:has(button + button)) {
    padding-inline-start: var(--gap-2);
  }

  .item button {
    min-width: max(26px, var(--min-control-size));
    min-height: max(30px, var(--min-control-size));
    color: var(--text-muted);
  }

  form {
    flex: 1 1 3.5rem;
    display: flex;
  }

  form input {
    width: 100%;
    min-height: max(30px, var(--min-control-size));
    border: 0;
    background: none;
  }
</style>
