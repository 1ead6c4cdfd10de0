<script lang="ts">
  import type { Watch } from '#src/room/choices.ts';
  import Button from '../../ui/Button.svelte';
  import type { Teaching } from './watch.ts';

  /** Takes what the projector shows off the phones, or puts it there. During a lab, the phones belong to the lab. */
  const { name, teacher }: { name: Watch; teacher: Teaching } = $props();
  const { snapshot, desk } = $derived(teacher);
  const offline = $derived(snapshot.server !== 'connected');
</script>

{#if snapshot.lesson === null}
  {#if snapshot.network.choices.watching === name}
    <Button look="plain" disabled={offline} onclick={() => void desk.watch(null)}>Take it away</Button>
  {:else}
    <Button look="main" disabled={offline} onclick={() => void desk.watch(name)}>Put it on the phones</Button>
  {/if}
{/if}
