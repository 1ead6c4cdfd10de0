<script lang="ts">
  import Button from '../../../ui/Button.svelte';

  /** Opens a second teacher's window, for the teacher's own screen. */
  const { url, look }: { url: () => string; look: 'normal' | 'plain' } = $props();
</script>

<Button
  {look}
  title="It has all tools and your notes. Move it to your own screen"
  onclick={() => open(url(), '_blank', 'popup,noopener')}
>
  Second window
</Button>
