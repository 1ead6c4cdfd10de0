<script lang="ts">
  import { untrack } from 'svelte';
  import Arrows from './Arrows.svelte';
  import type { DrawnMesh, MeshLink } from './drawn-mesh.ts';
  import FlightMarks from './flights/FlightMarks.svelte';
  import type { Box, Point } from './layout/geometry.ts';
  import MeshLinks from './MeshLinks.svelte';
  import MeshNodes from './MeshNodes.svelte';
  import { MeshInput, type MeshInputActions } from './mesh-input.ts';
  import { MeshStage } from './mesh-stage.svelte.ts';
  import type { FlightSource, MotionCount } from './flights/flight-source.ts';
  import Wall from './Wall.svelte';
  import { smooth } from './wall.ts';

  interface Props extends MeshInputActions {
    label: string;
    mesh: DrawnMesh;
    motion: FlightSource | null;
    /** Margins in pixels, in which no node is placed. */
    insets: { readonly top: number; readonly bottom: number };
    selectedNodes: ReadonlySet<string>;
    /** The nodes to draw a box around: the team that the space-time diagram shows. */
    outlinedNodes: readonly { readonly id: string }[];
    /** Keys of links. */
    selectedLinks: ReadonlySet<string>;
    sides: ReadonlyMap<string, 'one' | 'other'> | null;
    stroke: readonly Point[];
    oncount: (count: MotionCount) => void;
  }
  const props: Props = $props();
  const { label, mesh, motion, insets, selectedNodes, selectedLinks } = $derived(props);
  const { sides, outlinedNodes, drawing, stroke, oncount } = $derived(props);

  const stage = new MeshStage();
  const input = new MeshInput(stage, () => props);
  let width = $state(0);
  let height = $state(0);
  let hoveredLink = $state<string | null>(null);
  const box = $derived<Box>({
    left: 4,
    top: insets.top,
    right: width - 4,
    bottom: height - insets.bottom,
  });
  /** The keys of highlighted links, and the ids of nodes whose links are all highlighted. */
  const highlighted = $derived(
    new Set([...selectedNodes, ...selectedLinks, ...(hoveredLink === null ? [] : [hoveredLink])]),
  );
  const isHighlighted = ({ key, a, b }: MeshLink): boolean =>
    highlighted.has(key) || highlighted.has(a) || highlighted.has(b);
  /** With more links than this, those across a wall aren't drawn as stubs. They would only blur the picture. */
  const MAX_WITH_STUBS = 500;
  const unhighlightedLinks = $derived(
    mesh.links.filter((link) => !isHighlighted(link) && (!link.walled || mesh.links.length <= MAX_WITH_STUBS)),
  );

  const FRAME_PX = 4;
  const frame = $derived.by(() => {
    const places = outlinedNodes.flatMap(({ id }) => stage.places.get(id) ?? []);
    if (places.length === 0) return null;
    const [xs, ys] = [places.map(({ x }) => x), places.map(({ y }) => y)];
    const margin = places[0]!.radius + FRAME_PX;
    const [x, y] = [Math.min(...xs) - margin, Math.min(...ys) - margin];
    return { x, y, width: Math.max(...xs) + margin - x, height: Math.max(...ys) + margin - y, rx: margin };
  });

  // An effect, not a derived value, because the stage remembers where everything was.
  $effect(() => {
    if (width === 0 || box.bottom <= box.top) return;
    const inputs = [mesh, box] as const;
    untrack(() => stage.arrange(...inputs));
  });
</script>

<div class="picture" class:drawing bind:clientWidth={width} bind:clientHeight={height}>
  {#if width > 0 && height > 0}
    <svg
      {width}
      {height}
      viewBox="0 0 {width} {height}"
      role="group"
      aria-label={label}
      onpointerdown={(event) => input.down(event)}
      onpointermove={(event) => {
        input.move(event);
        hoveredLink = drawing || input.busy ? null : input.hoveredLink;
      }}
      onpointerup={(event) => input.up(event)}
      onpointercancel={() => input.cancel()}
      onpointerleave={() => (hoveredLink = null)}
      ondblclick={(event) => input.doubleClick(event)}
      class:over={hoveredLink !== null}
    >
      {#if mesh.isPartitioned}<Wall {stage} />{:else if frame}<rect class="team-outline" {...frame} />{/if}
      <MeshLinks
        links={unhighlightedLinks}
        places={stage.places}
        look={highlighted.size > 0 || mesh.arrows?.length ? 'faint' : undefined}
      />
      <MeshLinks links={mesh.links.filter(isHighlighted)} places={stage.places} look="strong" />
      {#if mesh.arrows}<Arrows arrows={mesh.arrows} places={stage.places} />{/if}
      <MeshNodes
        nodes={mesh.nodes}
        {stage}
        selected={selectedNodes}
        {sides}
        onkey={(event, id) => input.key(event, id)}
        onpress={(id) => input.press(id)}
      />
      {#if stroke.length > 1}<path class="stroke" d={smooth(stroke)} />{/if}
    </svg>
    {#if motion}<FlightMarks {stage} {motion} {oncount} />{/if}
  {/if}
</div>

<style>
  .picture {
    position: absolute;
    inset: 0;
    overflow: hidden;
  }

  .drawing {
    cursor: crosshair;
    touch-action: none;
  }

  svg {
    position: absolute;
    inset: 0;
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
    stroke: var(--ink);
    stroke-width: 3;
    stroke-linecap: round;
    stroke-linejoin: round;
    pointer-events: none;
  }
</style>
