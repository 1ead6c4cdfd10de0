<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { BoardAction } from '#src/merge/intent.ts';
  import { TextDesk } from './editing.svelte.ts';

  /** An editable text. Other people's typing appears while you type. */
  interface Props {
    fieldKey: string;
    text: string;
    /** The text as the board has it now, which may be newer than `text`. */
    read: () => string;
    /** Returns null, or why an edit was refused. */
    edit: (deeds: readonly BoardAction[]) => string | null;
  }
  const props: Props = $props();
  const { fieldKey, text } = $derived(props);

  const desk = new TextDesk({
    key: untrack(() => props.fieldKey),
    read: () => props.read(),
    edit: (deeds) => props.edit(deeds),
  });
  let area = $state<HTMLTextAreaElement>();

  $effect(() => {
    void text;
    if (area) desk.changedElsewhere(area);
  });
  onDestroy(() => desk.close());

  function begin(textarea: HTMLTextAreaElement): void {
    textarea.value = untrack(() => desk.open());
  }
</script>

<textarea
  bind:this={area}
  class="in-place"
  aria-label={fieldKey}
  aria-invalid={desk.refused !== null}
  placeholder="Write something…"
  spellcheck="false"
  rows="3"
  oninput={(event) => desk.typed(event.currentTarget, event instanceof InputEvent && event.isComposing)}
  oncompositionend={(event) => desk.typed(event.currentTarget, false)}
  onblur={() => desk.flush()}
  {@attach begin}></textarea>
{#if desk.refused !== null}<p class="small alarm" role="alert">{desk.refused}</p>{/if}

<style>
  textarea {
    min-height: calc(3lh + 18px);
    max-height: 10lh;
    font: inherit;
    color: inherit;
    resize: vertical;
    field-sizing: content;
  }
</style>
