<script lang="ts">
  import type { Watch } from '#src/room/choices.ts';
  import Button from '../../../ui/Button.svelte';
  import type { TeacherControls } from './watch.ts';

  /** A button that puts this demonstration on the students' phones, or takes it away. It's hidden during a lab. */
  const { name, teacher }: { name: Watch; teacher: TeacherControls } = $props();
  const { snapshot, pageState } = $derived(teacher);
  const offline = $derived(snapshot.server !== 'connected');
</script>

{#if snapshot.lesson === null}
  {#if snapshot.network.choices.watching === name}
    <Button look="plain" disabled={offline} onclick={() => void pageState.watch(null)}>Take it away</Button>
  {:else}
    <Button look="main" disabled={offline} onclick={() => void pageState.watch(name)}>Put it on the phones</Button>
  {/if}
{/if}
