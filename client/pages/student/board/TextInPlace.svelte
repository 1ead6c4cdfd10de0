<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import Button from '../../../ui/Button.svelte';
  import type { BoardText } from './draft.ts';
  import { TextEditor } from './text-editor.svelte.ts';
  import { TextareaInput } from './textarea-input.ts';

  /** A textarea for a text of the shared board. Other people's typing appears while you type. */
  interface Props {
    /** Reads and edits the text. The editor keeps the first value of this prop. */
    boardText: BoardText;
    /**
     * A new object means that the board has changed. The text itself wouldn't do as a signal: it's the same as before
     * if somebody has erased what was just typed.
     */
    changeToken: object;
    /** Says who else writes in this text. */
    caption: string;
    onfocus: () => void;
  }
  const props: Props = $props();
  const { changeToken, caption } = $derived(props);

  let textarea: HTMLTextAreaElement;
  let editor = $state.raw<TextEditor>();
  const refusal = $derived(editor?.refusal ?? null);

  onMount(() => {
    editor = new TextEditor(props.boardText, new TextareaInput(textarea));
    return () => editor?.close();
  });
  // Shows others' typing whenever the board has changed.
  $effect(() => {
    void [changeToken, editor];
    untrack(() => editor?.receive());
  });

  /** The browser forgets its undo history whenever others' words come in, so the editor keeps its own. */
  function undoOrRedo(event: Event, direction: 'undo' | 'redo'): void {
    event.preventDefault();
    editor?.[direction]();
  }

  function onKeydown(event: KeyboardEvent): void {
    if (!(event.ctrlKey || event.metaKey) || event.altKey) return;
    const key = event.key.toLowerCase();
    if (key === 'z') undoOrRedo(event, event.shiftKey ? 'redo' : 'undo');
    if (key === 'y' && event.ctrlKey) undoOrRedo(event, 'redo');
  }

  function onBeforeInput(event: InputEvent): void {
    if (event.inputType === 'historyUndo') undoOrRedo(event, 'undo');
    if (event.inputType === 'historyRedo') undoOrRedo(event, 'redo');
  }

  function undoByButton(): void {
    textarea.focus({ preventScroll: true });
    editor?.undo();
  }
</script>

<textarea
  bind:this={textarea}
  class="in-place"
  aria-label={props.boardText.key}
  aria-invalid={refusal !== null}
  placeholder="Write something…"
  spellcheck="false"
  onkeydown={onKeydown}
  onbeforeinput={onBeforeInput}
  oninput={() => editor?.onInput()}
  oncompositionstart={() => editor?.onCompositionStart()}
  oncompositionend={() => editor?.onCompositionEnd()}
  onfocus={props.onfocus}
  onblur={() => editor?.onBlur()}></textarea>
<div class="flex-row">
  <p data-testid="teammates" class="small muted caption">{caption}</p>
  <Button look="plain" disabled={!editor?.canUndo} onclick={undoByButton}>Undo</Button>
</div>
{#if refusal !== null}<p class="small alarm" role="alert">{refusal}</p>{/if}

<style>
  /* These heights are fixed, so that nothing below them moves when others write or join. */
  textarea {
    height: var(--text-height, 8em);
    font: inherit;
    color: inherit;
    resize: vertical;
    /* The editor scrolls by itself, because Safari has no scroll anchoring. */
    overflow-anchor: none;
  }

  .flex-row {
    height: 2.75rem;
    margin-top: var(--gap-1);
    font-size: var(--size-text);
  }

  .caption {
    flex: 1;
    max-height: 100%;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
</style>
