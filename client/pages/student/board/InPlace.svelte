<script lang="ts">
  import { tick } from 'svelte';
  import type { Scalar } from '#src/protocols/merge/edit.ts';
  import { drawnItem } from '../../../views/board/drawn-text.ts';
  import { ValueEditor } from './editing.svelte.ts';

  /** Text that becomes an input when it's pressed. A refused edit stays in it. */
  interface Props {
    value: Scalar;
    /** The edited field's name, for screen readers: 'captain'. */
    label: string;
    /** True if the field has several concurrent values. Saving this one unchanged is then a write, which chooses it. */
    choosing?: boolean;
    /** Returns why it was refused, or null. */
    onsave: (value: Scalar) => string | null;
  }
  const { value, label, choosing = false, onsave }: Props = $props();
  const text = $derived(drawnItem(String(value)));

  const editor = new ValueEditor((changed) => onsave(changed));
  let opener = $state<HTMLButtonElement>();

  async function onKeydown(event: KeyboardEvent): Promise<void> {
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    event.preventDefault();
    if (event.key === 'Enter') editor.save();
    else editor.close();
    await tick();
    opener?.focus();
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
    bind:this={opener}
    title={choosing ? `Choose this ${label}, or write another` : `Change ${label}`}
    aria-label="{text || 'Write a name…'}: change {label}"
    onclick={() => editor.open(value, choosing)}
    >{#if text === ''}<span class="dim">Write a name…</span>{:else}{text}{/if}</button
  >
{:else}
  <input
    type="text"
    class="in-place"
    aria-label={label}
    aria-invalid={editor.refused !== null}
    autocomplete="off"
    spellcheck="false"
    bind:value={editor.draft}
    onkeydown={onKeydown}
    onblur={() => editor.leave()}
    {@attach focusAndSelect}
  />
  {#if editor.refused !== null}<p class="tiny alarm" role="alert">{editor.refused}</p>{/if}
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
