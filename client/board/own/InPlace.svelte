<script lang="ts">
  import { tick } from 'svelte';
  import type { Scalar } from '#src/merge/intent.ts';
  import { ValueDesk } from './editing.svelte.ts';

  /** Text that becomes an input when it's pressed. A refused edit stays in it. */
  interface Props {
    value: Scalar;
    /** The edited field's name, for screen readers: 'captain'. */
    label: string;
    /** Saving it unchanged also counts, because that chooses one of several values. */
    choosing?: boolean;
    /** Returns why it was refused, or null. */
    onsave: (value: Scalar) => string | null;
  }
  const { value, label, choosing = false, onsave }: Props = $props();
  const text = $derived(String(value));

  const desk = new ValueDesk((changed) => onsave(changed));
  let opener = $state<HTMLButtonElement>();

  async function key(event: KeyboardEvent): Promise<void> {
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    event.preventDefault();
    if (event.key === 'Enter') desk.save();
    else desk.close();
    await tick();
    opener?.focus();
  }

  function begin(input: HTMLInputElement): void {
    input.focus();
    input.select();
  }
</script>

{#if desk.draft === null}
  <button
    type="button"
    class="in-place"
    bind:this={opener}
    title={choosing ? `Choose this ${label}, or write another` : `Change ${label}`}
    aria-label="{text || 'Write a name…'}: change {label}"
    onclick={() => desk.open(value, choosing)}
    >{#if text === ''}<span class="dim">Write a name…</span>{:else}{text}{/if}</button
  >
{:else}
  <input
    type="text"
    class="in-place"
    aria-label={label}
    aria-invalid={desk.refused !== null}
    autocomplete="off"
    spellcheck="false"
    bind:value={desk.draft}
    onkeydown={key}
    onblur={() => desk.leave()}
    {@attach begin}
  />
  {#if desk.refused !== null}<p class="tiny alarm" role="alert">{desk.refused}</p>{/if}
{/if}

<style>
  button,
  input {
    min-height: 28px;
    max-height: 6.2lh;
  }

  @media (pointer: coarse) {
    button,
    input {
      min-height: 36px;
    }
  }
</style>
