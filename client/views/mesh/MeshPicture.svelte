<script lang="ts">
  import type { Snippet } from 'svelte';
  import NodeMark from '../marks/NodeMark.svelte';
  import type { DrawnLink, DrawnNode } from './drawn-parts.ts';
  import { distance } from './layout/geometry.ts';
  import MeshLinks from './MeshLinks.svelte';
  import { nameAround } from './layout/name-position.ts';
  import NodeName from './NodeName.svelte';
  import { type NodePlace, placeAround } from './layout/ring.ts';

  interface Props {
    label: string;
    nodes: readonly DrawnNode[];
    links: readonly DrawnLink[];
    centreId: string;
    overlay: Snippet<[node: DrawnNode, radius: number]>;
    /** What a tap on a node, or on the link to it, does. */
    taps: ReadonlyMap<string, { readonly label: string; readonly act: () => void }>;
  }
  const { label, nodes, links, centreId, overlay, taps }: Props = $props();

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

  /** From the middle of a disc to beyond its name. */
  const REACH_PX = 34;

  /** A wedge from the centre over the link, the disc and its name, so that a finger needn't hit a hairline. */
  function wedgeTo(place: NodePlace): string {
    const centre = places.get(centreId)!;
    const length = distance(centre, place) || 1;
    const [dx, dy] = [(place.x - centre.x) / length, (place.y - centre.y) / length];
    const half = Math.min(place.spacing / 2, REACH_PX);
    const corner = (along: number, aside: number) =>
      `${(place.x + dx * along - dy * aside).toFixed(1)},${(place.y + dy * along + dx * aside).toFixed(1)}`;
    const start = centre.radius - length;
    const narrow = (half * centre.radius) / length;
    return [
      corner(start, narrow),
      corner(0, half),
      corner(REACH_PX, half),
      corner(REACH_PX, -half),
      corner(0, -half),
      corner(start, -narrow),
    ].join(' ');
  }

  function onkeydown(event: KeyboardEvent, act: () => void): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    act();
  }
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
          {@render overlay(node, radius)}
          {#if place.isNameless}
            <title>{node.name}: {node.words}</title>
          {:else}
            <NodeName {node} name={nameAround(node, place, box)} overLinks={node.id === centreId} />
          {/if}
        </g>
      {/each}
      {#each nodes as node (node.id)}
        {@const tap = taps.get(node.id)}
        {#if tap}
          <polygon
            points={wedgeTo(places.get(node.id)!)}
            role="button"
            tabindex="0"
            aria-label={tap.label}
            onclick={tap.act}
            onkeydown={(event) => onkeydown(event, tap.act)}><title>{node.words}</title></polygon
          >
        {/if}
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

  polygon {
    fill: var(--ink);
    fill-opacity: 0;
    outline: none;
    cursor: pointer;
    touch-action: manipulation;
    -webkit-tap-highlight-color: transparent;
  }

  polygon:focus-visible {
    stroke: var(--accent);
    stroke-width: 2;
  }

  @media (hover: hover) {
    polygon:hover {
      fill-opacity: 0.06;
    }
  }
</style>
