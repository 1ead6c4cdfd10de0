<script lang="ts">
  import { tick } from 'svelte';
  import type { Scalar } from '#src/protocols/merge/edit.ts';
  import { drawnItem } from '../../../views/board/drawn-text.ts';
  import { ValueEditor } from './editing.svelte.ts';

  /** A value of the shared board that becomes an input when it's pressed. A refused edit stays in the input. */
  interface Props {
    value: Scalar;
    /** The edited field's name, for screen readers: 'captain'. */
    label: string;
    /** True if this is one of several concurrent values. Saving it unchanged is then a write that replaces them all. */
    isSibling?: boolean;
    /** Returns why the edit was refused, or null. */
    onsave: (value: Scalar) => string | null;
  }
  const { value, label, isSibling = false, onsave }: Props = $props();
  const shortenedText = $derived(drawnItem(String(value)));

  /** Holds the input's text (`draft`), which is null unless the value is being edited. */
  const editor = new ValueEditor((changed) => onsave(changed));
  let openButton = $state<HTMLButtonElement>();

  async function onKeydown(event: KeyboardEvent): Promise<void> {
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    event.preventDefault();
    if (event.key === 'Enter') editor.save();
    else editor.close();
    await tick();
    openButton?.focus();
  }

  function focusAndSelect(input: HTMLInputElement): void {
    input.focus();
    input.select();
  }
</script>

{#if editor.draft === null}
  <button
    type="button"
    class="in-place"
    bind:this={openButton}
    title={isSibling ? `Choose this ${label}, or write another` : `Change ${label}`}
    aria-label="{shortenedText || 'Write a name…'}: change {label}"
    onclick={() => editor.open(value, isSibling)}
    >{#if shortenedText === ''}<span class="muted">Write a name…</span>{:else}{shortenedText}{/if}</button
  >
{:else}
  <input
    type="text"
    class="in-place"
    aria-label={label}
    aria-invalid={editor.refusal !== null}
    autocomplete="off"
    spellcheck="false"
    bind:value={editor.draft}
    onkeydown={onKeydown}
    onblur={() => editor.onBlur()}
    {@attach focusAndSelect}
  />
  {#if editor.refusal !== null}<p class="tiny alarm" role="alert">{editor.refusal}</p>{/if}
{/if}

<style>
  button,
  input {
    min-height: 28px;
    max-height: 8.7em;
  }

  @media (pointer: coarse) {
    button,
    input {
      min-height: 36px;
    }
  }
</style>
