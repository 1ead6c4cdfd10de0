<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { BoardAction } from '#src/merge/edit.ts';
  import { TextEditor } from './editing.svelte.ts';

  /** An editable text. Other people's typing appears while you type. */
  interface Props {
    fieldKey: string;
    text: string;
    /** The text as the board has it now, which may be newer than `text`. */
    read: () => string;
    /** Returns null, or why an edit was refused. */
    edit: (actions: readonly BoardAction[]) => string | null;
  }
  const props: Props = $props();
  const { fieldKey, text } = $derived(props);

  const editor = new TextEditor({
    key: untrack(() => props.fieldKey),
    read: () => props.read(),
    edit: (actions) => props.edit(actions),
  });
  let area = $state<HTMLTextAreaElement>();

  $effect(() => {
    void text;
    if (area) editor.changedElsewhere(area);
  });
  onDestroy(() => editor.close());

  function fillIn(textarea: HTMLTextAreaElement): void {
    textarea.value = untrack(() => editor.open());
  }
</script>

<textarea
  bind:this={area}
  class="in-place"
  aria-label={fieldKey}
  aria-invalid={editor.refused !== null}
  placeholder="Write something…"
  spellcheck="false"
  rows="3"
  oninput={(event) => editor.typed(event.currentTarget, event instanceof InputEvent && event.isComposing)}
  oncompositionend={(event) => editor.typed(event.currentTarget, false)}
  onblur={() => editor.flush()}
  {@attach fillIn}></textarea>
{#if editor.refused !== null}<p class="small alarm" role="alert">{editor.refused}</p>{/if}

<style>
  textarea {
    min-height: calc(4.2em + 18px);
    max-height: 14em;
    font: inherit;
    color: inherit;
    resize: vertical;
    field-sizing: content;
  }
</style>
