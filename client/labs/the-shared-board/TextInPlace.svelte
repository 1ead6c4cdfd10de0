<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { EngineName } from '#src/merge/engine.ts';
  import type { BoardActions } from './picture.ts';
  import { TextDesk } from './editing.svelte.ts';

  /** An editable text. Other people's typing appears while you type. */
  interface Props {
    engine: EngineName;
    fieldKey: string;
    text: string;
    actions: BoardActions;
  }
  const props: Props = $props();
  const { fieldKey, text } = $derived(props);

  const desk = new TextDesk({
    key: untrack(() => props.fieldKey),
    read: () => props.actions.textNow(props.engine, props.fieldKey),
    edit: (deeds) => props.actions.edit(deeds),
  });
  let area = $state<HTMLTextAreaElement>();

  $effect(() => {
    void text;
    if (area) desk.changedElsewhere(area);
  });
  onDestroy(() => desk.leave());

  function begin(textarea: HTMLTextAreaElement): void {
    textarea.value = desk.open();
    textarea.focus();
    textarea.setSelectionRange(textarea.value.length, textarea.value.length);
  }

  function key(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || event.isComposing) return;
    event.preventDefault();
    desk.leave();
  }
</script>

{#if desk.isOpen}
  <textarea
    bind:this={area}
    class="in-place"
    aria-label="{fieldKey}, as {props.engine} has it"
    aria-invalid={desk.refused !== null}
    spellcheck="false"
    rows="2"
    oninput={(event) => desk.typed(event.currentTarget, event instanceof InputEvent && event.isComposing)}
    oncompositionend={(event) => desk.typed(event.currentTarget, false)}
    onkeydown={key}
    onblur={() => desk.leave()}
    {@attach begin}></textarea>
  {#if desk.refused !== null}<p class="tiny alarm" role="alert">{desk.refused}</p>{/if}
{:else}
  <button
    type="button"
    class="in-place"
    title="Type into {fieldKey}"
    aria-label="Type into {fieldKey}: {text}"
    onclick={() => (desk.isOpen = true)}>{text === '' ? '“”' : text}</button
  >
{/if}

<style>
  button,
  textarea {
    max-height: 13lh;
    font: inherit;
    color: inherit;
    white-space: pre-wrap;
  }

  button {
    min-height: 28px;
    /* What is typed elsewhere lays out nothing but this. */
    contain: content;
  }

  textarea {
    resize: vertical;
    field-sizing: content;
    min-height: calc(2lh + 4px);
  }
</style>
