<script lang="ts">
  import type { Snippet } from 'svelte';
  import NodeMark from '../marks/NodeMark.svelte';
  import type { DrawnLink, DrawnNode } from './drawn-parts.ts';
  import { distance } from './layout/geometry.ts';
  import MeshLinks from './MeshLinks.svelte';
  import { nameOnOuterSide } from './layout/name-position.ts';
  import NodeName from './NodeName.svelte';
  import type { NodePlace } from './layout/places.ts';
  import { placeAround } from './layout/ring.ts';

  /** The mesh on a student's phone: their own node in the middle, and its peers on a ring around it. */
  interface Props {
    /** For screen readers. */
    label: string;
    nodes: readonly DrawnNode[];
    links: readonly DrawnLink[];
    centreId: string;
    /** Draws further SVG marks over a node's disc. */
    overlay: Snippet<[node: DrawnNode, radius: number]>;
    /** By node id: what a tap on that node, or on the link to it, does. */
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

  /** From the middle of a node's disc to beyond its name. */
  const WEDGE_REACH_PX = 34;

  /** A wedge from the centre over the link, the disc and its name, so that a finger needn't hit a hairline. */
  function wedgeTo(place: NodePlace): string {
    const centre = places.get(centreId)!;
    const length = distance(centre, place) || 1;
    const [dx, dy] = [(place.x - centre.x) / length, (place.y - centre.y) / length];
    const halfWidth = Math.min(place.spacing / 2, WEDGE_REACH_PX);
    // Corners are measured from the node's disc: `along` the link, away from the centre, and `sideways` from it.
    const corner = (along: number, sideways: number) =>
      `${(place.x + dx * along - dy * sideways).toFixed(1)},${(place.y + dy * along + dx * sideways).toFixed(1)}`;
    const innerEnd = centre.radius - length;
    const innerHalfWidth = (halfWidth * centre.radius) / length;
    return [
      corner(innerEnd, innerHalfWidth),
      corner(0, halfWidth),
      corner(WEDGE_REACH_PX, halfWidth),
      corner(WEDGE_REACH_PX, -halfWidth),
      corner(0, -halfWidth),
      corner(innerEnd, -innerHalfWidth),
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
          <NodeMark look={node.look} face={node.face} {radius} />
          {@render overlay(node, radius)}
          {#if place.isNameless}
            <title>{node.name}: {node.description}</title>
          {:else}
            <NodeName {node} name={nameOnOuterSide(node, place, box)} overLinks={node.id === centreId} />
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
            onkeydown={(event) => onkeydown(event, tap.act)}><title>{node.description}</title></polygon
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
    fill: var(--text);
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
