<!-- @component A modal dialog that is open for as long as it's mounted. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from './Button.svelte';

  interface Props {
    title: string;
    /** Fills the screen, for a projector. */
    fullScreen?: boolean;
    onclose: () => void;
    children: Snippet;
  }
  const { title, fullScreen = false, onclose, children }: Props = $props();
  const titleId = $props.id();

  function show(dialog: HTMLDialogElement): void {
    dialog.showModal();
  }
</script>

<dialog class={{ 'full-screen': fullScreen }} aria-labelledby={titleId} closedby="any" {onclose} {@attach show}>
  <div class="inside">
    <div class="head flex-row">
      <h2 id={titleId}>{title}</h2>
      <form method="dialog"><Button type="submit" look="plain">Close</Button></form>
    </div>
    {@render children()}
  </div>
</dialog>

<style>
  dialog {
    margin: auto;
    padding: 0;
    width: min(560px, calc(100 * var(--vw) - 32px));
    max-height: calc(100 * var(--vh) - 32px);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius-large);
    background: var(--surface);
    color: var(--text);
    overflow: auto;
  }

  dialog::backdrop {
    background: var(--backdrop-color);
  }

  .inside {
    padding: var(--gap-4) var(--gap-5) var(--gap-5);
    min-height: 100%;
    display: flex;
    flex-direction: column;
  }

  .full-screen {
    width: calc(100 * var(--vw));
    height: calc(100 * var(--vh));
    max-width: none;
    max-height: none;
    border: 0;
    border-radius: 0;
  }

  .full-screen .inside {
    height: 100%;
  }

  .head {
    justify-content: space-between;
    margin-bottom: var(--gap-3);
  }

  h2 {
    font-size: var(--size-large);
    color: var(--text);
  }
</style>
