<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { TextDesk } from './editing.svelte.ts';
  import type { BoardActions } from './picture.ts';

  /** An editable text. Other people's typing appears while you type. */
  interface Props {
    fieldKey: string;
    text: string;
    actions: BoardActions;
  }
  const props: Props = $props();
  const { fieldKey, text } = $derived(props);

  const desk = new TextDesk({
    key: untrack(() => props.fieldKey),
    read: () => props.actions.textNow(props.fieldKey),
    edit: (deeds) => props.actions.edit(deeds),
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
