<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import Button from '../../../ui/Button.svelte';
  import type { BoardText } from './draft.ts';
  import { TextEditor } from './text-editor.svelte.ts';
  import { TextareaInput } from './textarea-input.ts';

  /** An editable text. Other people's typing appears while you type. */
  interface Props {
    /** Only read once. */
    board: BoardText;
    /** A new one means that the board has news. Its text may be the same, if somebody has erased what was just typed. */
    snapshot: object;
    /** Says who else writes in it. */
    caption: string;
    onfocus: () => void;
  }
  const props: Props = $props();
  const { snapshot, caption } = $derived(props);

  let area: HTMLTextAreaElement;
  let editor = $state.raw<TextEditor>();
  const refused = $derived(editor?.refused ?? null);

  onMount(() => {
    editor = new TextEditor(props.board, new TextareaInput(area));
    return () => editor?.close();
  });
  $effect(() => {
    void [snapshot, editor];
    untrack(() => editor?.receive());
  });

  /** The browser forgets its own history whenever others' words come in, so the editor keeps one instead. */
  function revert(event: Event, direction: 'undo' | 'redo'): void {
    event.preventDefault();
    editor?.[direction]();
  }

  function onKeydown(event: KeyboardEvent): void {
    if (!(event.ctrlKey || event.metaKey) || event.altKey) return;
    const key = event.key.toLowerCase();
    if (key === 'z') revert(event, event.shiftKey ? 'redo' : 'undo');
    if (key === 'y' && event.ctrlKey) revert(event, 'redo');
  }

  function onBeforeInput(event: InputEvent): void {
    if (event.inputType === 'historyUndo') revert(event, 'undo');
    if (event.inputType === 'historyRedo') revert(event, 'redo');
  }

  function undoByButton(): void {
    area.focus({ preventScroll: true });
    editor?.undo();
  }
</script>

<textarea
  bind:this={area}
  class="in-place"
  aria-label={props.board.key}
  aria-invalid={refused !== null}
  placeholder="Write something…"
  spellcheck="false"
  onkeydown={onKeydown}
  onbeforeinput={onBeforeInput}
  oninput={() => editor?.typed()}
  oncompositionstart={() => editor?.compositionStarted()}
  oncompositionend={() => editor?.compositionEnded()}
  onfocus={props.onfocus}
  onblur={() => editor?.left()}></textarea>
<div class="beside">
  <p data-testid="teammates" class="small dim caption">{caption}</p>
  <Button look="plain" disabled={!editor?.canUndo} onclick={undoByButton}>Undo</Button>
</div>
{#if refused !== null}<p class="small alarm" role="alert">{refused}</p>{/if}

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

  .beside {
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
