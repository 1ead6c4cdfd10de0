<script lang="ts">
  import ClassBoard from '../../../../views/board/ClassBoard.svelte';
  import { unpluggerOf } from '../../../../views/mesh/drawn-mesh.ts';
  import PulledPlugs from '../../../../views/stage/PulledPlugs.svelte';
  import LiveBoard from './LiveBoard.svelte';
  import type { ServiceViewProps } from '../service-view.ts';

  /**
   * The view of the board, a text that the whole class edits. `teacher` is null in a recording, which has no controls.
   * `PulledPlugs` says which student has disconnected whose node.
   */
  const { classSnapshot, teacher }: ServiceViewProps = $props();
  const nodes = $derived(
    classSnapshot.classMoment.nodes.map((node) => ({ id: node.id, name: node.name, unpluggedBy: unpluggerOf(node) })),
  );
</script>

{#if teacher}
  <LiveBoard {classSnapshot} {teacher} />
{:else}
  <!-- Each wipe of the board begins a new edition. Null picks the one that was in use at the moment shown. -->
  <div class="recorded"><ClassBoard {classSnapshot} edition={null} /></div>
{/if}
<div class="pulled"><PulledPlugs {nodes} /></div>

<style>
  /* The notice of pulled plugs stays at the lower edge. It takes no room, so the board doesn't move. */
  .pulled {
    position: sticky;
    bottom: 0;
    display: flex;
    align-items: end;
    height: 0;
    padding-inline: var(--gap-5);
    translate: 0 calc(-1 * var(--gap-2));
  }

  .recorded {
    display: flex;
    min-height: 100%;
    padding: var(--gap-4) var(--gap-5);
  }
</style>
