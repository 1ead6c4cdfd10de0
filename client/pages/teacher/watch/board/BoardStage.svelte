<script lang="ts">
  import { shownScene } from '#src/room/shown-scene.ts';
  import ClassBoard from '../../../../views/board/ClassBoard.svelte';
  import { unpluggerOf } from '../../../../views/mesh/drawn-mesh.ts';
  import PulledPlugs from '../../../../views/stage/PulledPlugs.svelte';
  import LiveBoard from './LiveBoard.svelte';
  import LiveScene from './LiveScene.svelte';
  import type { WatchProps } from '../watch.ts';

  const { classSnapshot, teacher }: WatchProps = $props();
  const scene = $derived(teacher && shownScene(teacher.snapshot.network.choices));
  const nodes = $derived(
    classSnapshot.scene.nodes.map((node) => ({ id: node.id, name: node.name, unpluggedBy: unpluggerOf(node) })),
  );
</script>

{#if teacher && scene}
  <LiveScene {scene} {classSnapshot} {teacher}><PulledPlugs {nodes} /></LiveScene>
{:else if teacher}
  <LiveBoard {classSnapshot} {teacher} />
{:else}
  <div class="recorded"><ClassBoard {classSnapshot} edition={null} /></div>
{/if}
{#if !scene}<div class="pulled"><PulledPlugs {nodes} /></div>{/if}

<style>
  /* At the lower edge, however far the board is scrolled. It takes no room, so the board doesn't move. */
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
