<script lang="ts">
  import { MAX_PULLED_AT_ONCE } from '#src/room/plugs/pulled-plugs.ts';
  import NodeDisc from '../marks/NodeDisc.svelte';
  import type { MomentNode } from '#src/lesson/observer/class-moment.ts';
  import { unpluggerOf } from './class-groups.ts';

  /** Students can cut a classmate's node off from the network (‘pull its plug’). This says who has unplugged whom. */
  const { nodes }: { nodes: readonly MomentNode[] } = $props();
  // The server limits how many nodes are unplugged at once, but a recording is untrusted and may claim more.
  const unpluggedNodes = $derived(nodes.filter(unpluggerOf).slice(0, MAX_PULLED_AT_ONCE));
</script>

<div role="status">
  {#each unpluggedNodes as node (node.id)}
    <p data-testid="pulled-plug">
      <NodeDisc look="unplugged" face={node.face} size={30} /><span>
        <b>{unpluggerOf(node)}</b> unplugged <b>{node.name}</b>
      </span>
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
