<!-- @component A button that opens the browser's file chooser. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import Button from './Button.svelte';

  interface Props extends ComponentProps<typeof Button> {
    /** The kinds of file to offer, such as '.ts,.js'. */
    accept: string;
    onopen: (file: File) => unknown;
  }
  const { accept, onopen, ...buttonProps }: Props = $props();

  let input: HTMLInputElement;

  function openChosenFile(): void {
    const [file] = input.files ?? [];
    // Without this reset, choosing the same file again after mending it would fire no change event.
    input.value = '';
    if (file) onopen(file);
  }
</script>

<Button {...buttonProps} onclick={() => input.click()} />
<input bind:this={input} type="file" {accept} hidden onchange={openChosenFile} />
