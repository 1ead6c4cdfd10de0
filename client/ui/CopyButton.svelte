<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from './Button.svelte';

  /** A button that copies a text to the clipboard, without showing it. */
  interface Props {
    text: () => string;
    /** The message after copying. */
    copied: string;
    /** The message if the browser doesn't allow copying. */
    refused: string;
    children: Snippet;
  }
  const { text, copied, refused, children }: Props = $props();
  let field: HTMLInputElement;
  let outcome = $state<'done' | 'refused' | null>(null);

  /** Pages served over plain HTTP have no clipboard API, so this copies the text from a hidden input. */
  function copy({ currentTarget }: { currentTarget: HTMLElement }): void {
    field.value = text();
    field.select();
    outcome = document.execCommand('copy') ? 'done' : 'refused';
    field.value = '';
    currentTarget.focus();
  }
</script>

<div class="flex-row wrap">
  <Button onclick={copy}>{@render children()}</Button>
  <span role="status" class="muted" data-testid="copy-{outcome}">{outcome && { done: copied, refused }[outcome]}</span>
  <input readonly tabindex="-1" aria-hidden="true" bind:this={field} />
</div>

<style>
  /* Chromium copies nothing from a field that is a pixel wide. */
  input {
    position: fixed;
    opacity: 0;
    pointer-events: none;
  }
</style>
