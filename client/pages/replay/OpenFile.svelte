<script lang="ts">
  import Button from '../../ui/Button.svelte';

  interface Props {
    label: string;
    main?: boolean;
    onopen: (file: File) => void;
  }
  const { label, main = false, onopen }: Props = $props();

  let input = $state<HTMLInputElement>();

  function chosen(): void {
    const file = input?.files?.[0];
    if (file) onopen(file);
    // Otherwise, choosing the same file again wouldn't fire an event.
    if (input) input.value = '';
  }
</script>

<input
  bind:this={input}
  class="unseen"
  type="file"
  accept=".ndjson,application/x-ndjson"
  tabindex="-1"
  aria-label={label}
  onchange={chosen}
/>
<Button {...main ? { look: 'main' } : {}} onclick={() => input?.click()}>{label}</Button>
