<script lang="ts">
  import { untrack } from 'svelte';
  import type { DrawnMesh, MeshLink } from './drawn-mesh.ts';
  import FlightMarks from './flights/FlightMarks.svelte';
  import type { Box, Point } from './layout/geometry.ts';
  import MeshLinks from './MeshLinks.svelte';
  import MeshNodes from './MeshNodes.svelte';
  import { MeshInput, type MeshInputActions } from './mesh-input.ts';
  import { MeshLayout } from './mesh-layout.svelte.ts';
  import type { FlightSource, FlightCounts } from './flights/flight-source.ts';
  import Wall from './Wall.svelte';
  import { smoothPath } from './wall.ts';

  /**
   * The interactive picture of the whole class: nodes, links, messages in flight, and the wall of a partition. Nodes
   * can be selected and dragged, and the teacher can draw a line to split the class.
   */
  interface Props extends MeshInputActions {
    /** For screen readers. */
    label: string;
    mesh: DrawnMesh;
    /** The messages to animate along the links. Null for none. */
    flightSource: FlightSource | null;
    /** Margins in pixels, in which no node is placed. */
    insets: { readonly top: number; readonly bottom: number };
    selectedNodes: ReadonlySet<string>;
    /** The nodes to draw a box around: the team that the space-time diagram shows. */
    outlinedNodes: readonly { readonly id: string }[];
    /** The keys of the selected links. */
    selectedLinks: ReadonlySet<string>;
    /** The side that each node would be on, while the teacher prepares a partition. Otherwise null. */
    sides: ReadonlyMap<string, 'one' | 'other'> | null;
    /** The line that the teacher is drawing to split the class. */
    stroke: readonly Point[];
    /** Is called with the counts of the messages in flight, for the legend. */
    oncount: (counts: FlightCounts) => void;
  }
  const props: Props = $props();
  const { label, mesh, flightSource, insets, selectedNodes, selectedLinks } = $derived(props);
  const { sides, outlinedNodes, isDrawing, stroke, oncount } = $derived(props);

  const layout = new MeshLayout();
  const input = new MeshInput(layout, () => props);
  let width = $state(0);
  let height = $state(0);
  let hoveredLinkKey = $state<string | null>(null);
  const nodeArea = $derived<Box>({
    left: 4,
    top: insets.top,
    right: width - 4,
    bottom: height - insets.bottom,
  });
  /** The keys of highlighted links, and the ids of nodes whose links are all highlighted. */
  const highlighted = $derived(
    new Set([...selectedNodes, ...selectedLinks, ...(hoveredLinkKey === null ? [] : [hoveredLinkKey])]),
  );
  const isHighlighted = ({ key, a, b }: MeshLink): boolean =>
    highlighted.has(key) || highlighted.has(a) || highlighted.has(b);
  /** A link across a wall is drawn as a stub at each end. With more links than this, stubs only blur the picture. */
  const MAX_LINKS_WITH_STUBS = 500;
  const unhighlightedLinks = $derived(
    mesh.links.filter(
      (link) => !isHighlighted(link) && (!link.isAcrossWall || mesh.links.length <= MAX_LINKS_WITH_STUBS),
    ),
  );

  /** More terms than this clutter the picture. Those of leaders and candidates are always shown. */
  const MAX_NODES_WITH_TERMS = 24;

  const OUTLINE_MARGIN_PX = 4;
  const outline = $derived.by(() => {
    const circles = outlinedNodes.flatMap(({ id }) => layout.places.get(id) ?? []);
    if (circles.length === 0) return null;
    const [xs, ys] = [circles.map(({ x }) => x), circles.map(({ y }) => y)];
    const margin = circles[0]!.radius + OUTLINE_MARGIN_PX;
    const [x, y] = [Math.min(...xs) - margin, Math.min(...ys) - margin];
    return { x, y, width: Math.max(...xs) + margin - x, height: Math.max(...ys) + margin - y, rx: margin };
  });

  // An effect, not a derived value, because the layout depends on where the nodes were before.
  $effect(() => {
    if (width === 0 || nodeArea.bottom <= nodeArea.top) return;
    const inputs = [mesh, nodeArea] as const;
    untrack(() => layout.arrange(...inputs));
  });
</script>

{#snippet links()}
  <MeshLinks
    links={unhighlightedLinks}
    places={layout.places}
    isInCrowd={mesh.isCrowd}
    emphasis={highlighted.size > 0 ? 'faint' : undefined}
  />
  <MeshLinks
    links={mesh.links.filter(isHighlighted)}
    places={layout.places}
    isInCrowd={mesh.isCrowd}
    emphasis="strong"
  />
{/snippet}

<div class="picture" class:drawing={isDrawing} bind:clientWidth={width} bind:clientHeight={height}>
  {#if width > 0 && height > 0}
    <svg
      {width}
      {height}
      viewBox="0 0 {width} {height}"
      role="group"
      aria-label={label}
      onpointerdown={(event) => input.onPointerDown(event)}
      onpointermove={(event) => {
        input.onPointerMove(event);
        hoveredLinkKey = isDrawing || input.isPressed ? null : input.hoveredLinkKey;
      }}
      onpointerup={(event) => input.onPointerUp(event)}
      onpointercancel={() => input.onPointerCancel()}
      onpointerleave={() => (hoveredLinkKey = null)}
      ondblclick={(event) => input.onDoubleClick(event)}
      class:crowd={mesh.isCrowd}
      class:over={hoveredLinkKey !== null}
    >
      {#if mesh.isPartitioned}<Wall {layout} />{:else if outline}<rect class="team-outline" {...outline} />{/if}
      {#if !mesh.isCrowd}{@render links()}{/if}
      <MeshNodes
        nodes={mesh.nodes}
        showsAllTerms={mesh.isAboutTerms || mesh.nodes.length <= MAX_NODES_WITH_TERMS}
        {layout}
        selectedIds={selectedNodes}
        {sides}
        onkey={(event, id) => input.onKeyDown(event, id)}
        onpress={(id) => input.activate(id)}
      >
        <!-- In a crowd, a link that passed under a face would seem to end there. -->
        {#if mesh.isCrowd}{@render links()}{/if}</MeshNodes
      >
      {#if stroke.length > 1}<path class="stroke" d={smoothPath(stroke)} />{/if}
    </svg>
    {#if flightSource}<FlightMarks {layout} {flightSource} {oncount} />{/if}
  {/if}
</div>

<style>
  .picture {
    position: absolute;
    inset: 0;
    overflow: hidden;
    isolation: isolate;
  }

  .drawing {
    cursor: crosshair;
    touch-action: none;
  }

  svg {
    position: absolute;
    inset: 0;
    user-select: none;
  }

  /* Messages pass over a ring's links, but under a crowd's faces and names. */
  .crowd {
    z-index: 1;
  }

  .over {
    cursor: pointer;
  }

  .team-outline {
    fill: var(--accent);
    opacity: 0.2;
  }

  .stroke {
    fill: none;
    stroke: var(--text);
    stroke-width: 3;
    stroke-linecap: round;
    stroke-linejoin: round;
    pointer-events: none;
  }
</style>
