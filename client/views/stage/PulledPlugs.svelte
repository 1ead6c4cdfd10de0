<script lang="ts">
  import { MAX_PULLED_AT_ONCE } from '#src/room/plugs/pulled-plugs.ts';
  import NodeDisc from '../marks/NodeDisc.svelte';
  import type { MeshNode } from '../mesh/drawn-mesh.ts';

  /** Students can cut a classmate's node off from the network (‘pull its plug’). This says who has unplugged whom. */
  const { nodes }: { nodes: readonly Pick<MeshNode, 'id' | 'name' | 'face' | 'unpluggedBy'>[] } = $props();
  // The server limits how many nodes are unplugged at once, but a recording is untrusted and may claim more.
  const unpluggedNodes = $derived(nodes.filter(({ unpluggedBy }) => unpluggedBy).slice(0, MAX_PULLED_AT_ONCE));
</script>

<div role="status">
  {#each unpluggedNodes as { id, name, face, unpluggedBy } (id)}
    <p data-testid="pulled-plug">
      <NodeDisc look="unplugged" {face} size={30} /><span><b>{unpluggedBy}</b> unplugged <b>{name}</b></span>
    </p>
  {/each}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-5);
  }

  p {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
    background: var(--surface);
    color: var(--text);
    font-size: clamp(1rem, 1.6 * var(--vw), 1.5rem);
    line-height: 1.3;
  }
</style>
