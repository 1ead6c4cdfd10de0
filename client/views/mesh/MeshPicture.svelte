<script lang="ts">
  import type { Snippet } from 'svelte';
  import NodeMark from '../marks/NodeMark.svelte';
  import type { DrawnLink, DrawnNode } from './drawn.ts';
  import MeshLinks from './MeshLinks.svelte';
  import { nameAround } from './name.ts';
  import NodeName from './NodeName.svelte';
  import { placeAround } from './ring.ts';

  interface Props {
    label: string;
    nodes: readonly DrawnNode[];
    links: readonly DrawnLink[];
    centreId: string;
    upon: Snippet<[node: DrawnNode, radius: number]>;
  }
  const { label, nodes, links, centreId, upon }: Props = $props();

  let width = $state(0);
  let height = $state(0);
  const box = $derived({ left: 0, top: 0, right: width, bottom: height });
  const places = $derived(
    placeAround(
      centreId,
      nodes.map(({ id }) => id),
      box,
    ),
  );
</script>

<div class="picture" bind:clientWidth={width} bind:clientHeight={height}>
  {#if width > 0 && height > 0}
    <svg {width} {height} viewBox="0 0 {width} {height}" role="group" aria-label={label}>
      <MeshLinks {links} {places} />
      {#each nodes as node (node.id)}
        {@const place = places.get(node.id)!}
        {@const { x, y, radius } = place}
        <g transform="translate({x.toFixed(1)} {y.toFixed(1)})">
          <NodeMark look={node.look} {radius} />
          {@render upon(node, radius)}
          {#if place.isNameless}
            <title>{node.name}: {node.words}</title>
          {:else}
            <NodeName {node} name={nameAround(node, place, box)} overLinks={node.id === centreId} />
          {/if}
        </g>
      {/each}
    </svg>
  {/if}
</div>

<style>
  .picture {
    position: relative;
    min-height: 0;
    overflow: hidden;
  }

  svg {
    position: absolute;
    inset: 0;
  }
</style>
