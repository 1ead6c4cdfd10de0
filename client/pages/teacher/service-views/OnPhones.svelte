<script lang="ts">
  import type { Service } from '#src/room/protocol-options.ts';
  import Button from '../../../ui/Button.svelte';
  import type { TeacherControls } from './service-view.ts';

  /**
   * A button that shows a service (gossip, clocks, leader or board) on the students' phones, or takes it away. It's
   * hidden during a lab. The room's option `watching` names the service that the phones show.
   */
  const { name, teacher }: { name: Service; teacher: TeacherControls } = $props();
  const { snapshot, pageState } = $derived(teacher);
  const offline = $derived(snapshot.server !== 'connected');
</script>

{#if snapshot.activity === null}
  {#if snapshot.roomState.choices.watching === name}
    <Button look="plain" disabled={offline} onclick={() => void pageState.openService(null)}>Take it away</Button>
  {:else}
    <Button look="main" disabled={offline} onclick={() => void pageState.openService(name)}>Put it on the phones</Button
    >
  {/if}
{/if}
