<script lang="ts">
  import type { DrawnNode } from './drawn-parts.ts';
  import { LARGE_FONT_PX, LINE_PX, type PlacedName } from './layout/name-position.ts';

  /** A node's name, and a caption below it. The origin of the enclosing SVG group is the centre of the node's disc. */
  interface Props {
    node: DrawnNode;
    name: PlacedName;
    /** Whether links run behind the name, so that it has to stand out against them. */
    overLinks?: boolean;
  }
  const { node, name, overLinks = false }: Props = $props();
</script>

<!-- With `data-by`, the teacher can click on the name to hide it. -->
<g transform="translate({name.x.toFixed(1)} {name.y.toFixed(1)})">
  <text
    class:overLinks
    data-by={node.id}
    transform="rotate({name.rotation.toFixed(1)})"
    text-anchor={name.anchor}
    dy="0.35em"
    font-size={name.fontPx}
  >
    <title>{node.name}: {node.description}</title>
    {name.text}
  </text>
  {#if name.caption}
    <text
      class="more"
      y={Math.max(LINE_PX, 0.9 * name.fontPx)}
      dy="0.35em"
      text-anchor="middle"
      font-size={Math.min(LARGE_FONT_PX, name.fontPx)}>{name.caption}</text
    >
  {/if}
</g>

<style>
  text {
    font-weight: 600;
    fill: var(--text);
    stroke: var(--surface);
    stroke-width: 4px;
    stroke-linejoin: round;
    paint-order: stroke;
    pointer-events: none;
    user-select: none;
  }

  .more {
    font-weight: 400;
    fill: var(--text-muted);
  }

  .overLinks {
    stroke-width: 12px;
  }
</style>
