<script lang="ts">
  import Button from '../../ui/Button.svelte';

  /** A button that opens the browser's file chooser, for a recording of a lesson. */
  interface Props {
    label: string;
    isMain?: boolean;
    onopen: (file: File) => void;
  }
  const { label, isMain = false, onopen }: Props = $props();

  let input = $state<HTMLInputElement>();

  function openChosenFile(): void {
    const file = input?.files?.[0];
    if (file) onopen(file);
    // Otherwise, choosing the same file again wouldn't fire an event.
    if (input) input.value = '';
  }
</script>

<input
  bind:this={input}
  class="visually-hidden"
  type="file"
  accept=".ndjson,application/x-ndjson"
  tabindex="-1"
  aria-label={label}
  onchange={openChosenFile}
/>
<Button {...isMain ? { look: 'main' } : {}} onclick={() => input?.click()}>{label}</Button>
