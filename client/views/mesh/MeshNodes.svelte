<script lang="ts">
  import BadgeMark from '../marks/BadgeMark.svelte';
  import HintMark from '../marks/HintMark.svelte';
  import NodeMark from '../marks/NodeMark.svelte';
  import RoleMark from '../marks/RoleMark.svelte';
  import { type MeshNode, NEW_NODES_PER_FRAME } from './drawn-mesh.ts';
  import type { MeshStage } from './mesh-stage.svelte.ts';
  import NodeName from './NodeName.svelte';

  interface Props {
    nodes: readonly MeshNode[];
    stage: MeshStage;
    selected: ReadonlySet<string>;
    sides: ReadonlyMap<string, 'one' | 'other'> | null;
    /** Handles a key press on a node. Returns true if the key did something. */
    onkey: (event: KeyboardEvent, id: string) => boolean;
    /** A click without a pointer, from a screen reader. */
    onpress: (id: string) => void;
  }
  const { nodes, stage, selected, sides, onkey, onpress }: Props = $props();

  let drawnCount = $state(NEW_NODES_PER_FRAME);
  $effect(() => {
    if (drawnCount >= nodes.length) return;
    const frame = requestAnimationFrame(() => (drawnCount += NEW_NODES_PER_FRAME));
    return () => cancelAnimationFrame(frame);
  });

  const SIDE_WORDS = { one: 'on the first side', other: 'on the second side' } as const;
  /** The SVG transform of a node's `i`th fault icon. They follow its ring clockwise, from the upper right. */
  function hintAt(i: number, radius: number): string {
    const distancePx = radius + 5;
    const angle = -0.9 + (i * 17) / distancePx;
    return `translate(${(distancePx * Math.cos(angle)).toFixed(1)} ${(distancePx * Math.sin(angle)).toFixed(1)})`;
  }

  function ariaLabelOf(node: MeshNode): string {
    const side = sides?.get(node.id);
    return side === undefined ? `${node.name}: ${node.words}` : `${node.name}: ${SIDE_WORDS[side]}, ${node.words}`;
  }
</script>

{#each nodes.slice(0, drawnCount) as node (node.id)}
  {@const place = stage.places.get(node.id)}
  {@const name = stage.names.get(node.id)}
  {#if place}
    {@const { x, y, radius } = place}
    <g
      style:--node={node.color}
      class="node {sides?.get(node.id) ?? ''}"
      transform="translate({x.toFixed(1)} {y.toFixed(1)})"
    >
      <g
        class="button"
        role="button"
        tabindex="0"
        data-node={node.id}
        aria-pressed={sides ? sides.get(node.id) === 'one' : selected.has(node.id)}
        aria-label={ariaLabelOf(node)}
        onclick={(event) => {
          if (event.detail === 0) onpress(node.id);
        }}
        onkeydown={(event) => {
          if (onkey(event, node.id)) event.preventDefault();
        }}
      >
        {#if !name}<title>{node.name}: {node.words}</title>{/if}
        <circle class="reach" r={Math.max(radius + 3, 13)} />
        {#if sides}<circle class="side" r={radius + 6} />{/if}
        <NodeMark look={node.look} {radius} selected={selected.has(node.id)} />
        {#if node.isFilled}<circle class="filled" r={radius} />{/if}
        {#if node.role}
          <RoleMark look={node.role} {radius} withTerm={node.look === 'joined'} />
        {/if}
        {#if node.badge}<BadgeMark badge={node.badge} {radius} onColor={node.isFilled === true} />{/if}
        {#each node.hints as hint, i (hint)}
          <g transform={hintAt(i, radius)}><HintMark {hint} /></g>
        {/each}
      </g>
      {#if name}<NodeName {node} {name} />{/if}
    </g>
  {/if}
{/each}

<style>
  .reach {
    fill: transparent;
  }

  .filled {
    fill: var(--node);
  }

  .button {
    cursor: pointer;
    outline-offset: 4px;
  }

  .side {
    fill: none;
    stroke-width: 3.5;
  }

  .one .side {
    stroke: var(--hue-blue);
  }

  .other .side {
    stroke: var(--hue-amber);
    stroke-dasharray: 3 4;
  }
</style>
