<svelte:options namespace="svg" />

<script lang="ts">
  import NodeMark from '../marks/NodeMark.svelte';
  import Bricks from '../marks/Bricks.svelte';
  import type { Ink, Mark, Paint } from './layout/marks.ts';
  import { SIGN_PATHS, SIGN_SIZE } from './signs.ts';

  /** Draws a layout's marks in their order, inside an SVG. */
  const { marks, onselect }: { marks: readonly Mark[]; onselect?: ((number: number) => void) | undefined } = $props();

  const COLOURS: { readonly [ink in Ink]: string } = {
    blue: 'var(--hue-blue)',
    pink: 'var(--hue-pink)',
    good: 'var(--good)',
    bad: 'var(--alarm)',
    text: 'var(--text)',
    muted: 'var(--text-muted)',
    faint: 'var(--border-strong)',
    paper: 'var(--surface-raised)',
    panel: 'var(--panel-color)',
    light: 'var(--seen-color)',
    crown: 'var(--crown-color)',
    accent: 'var(--accent)',
  };

  /** One string, because Svelte takes much longer to spread attributes. */
  const styleOf = ({ fill, opacity = 1, stroke, strokeWidth = 2, isDashed }: Paint) =>
    `fill: ${fill ? COLOURS[fill] : 'none'}; fill-opacity: ${opacity}; stroke: ${stroke ? COLOURS[stroke] : 'none'}; ` +
    `stroke-width: ${strokeWidth}px; stroke-dasharray: ${isDashed ? '9 7' : 'none'}`;

  /** A mark keeps its element while others come and go, so faces aren't loaded again, and a thing only travels once. */
  const keyed = $derived.by(() => {
    const counts: { [name: string]: number } = {};
    return marks.map((mark) => {
      const name =
        mark.kind === 'travelling' ? mark.key : mark.kind === 'face' ? `${mark.face} ${mark.radius}` : mark.kind;
      counts[name] = (counts[name] ?? 0) + 1;
      return { mark, key: `${name} ${counts[name]}` };
    });
  });
</script>

{#snippet draw(mark: Mark)}
  {#if mark.kind === 'box'}
    {const { left, top, right, bottom } = $derived(mark.box)}
    <rect x={left} y={top} width={right - left} height={bottom - top} rx={mark.radius} style={styleOf(mark)} />
  {:else if mark.kind === 'path'}
    <path d={mark.d} style={styleOf(mark)} />
  {:else if mark.kind === 'target'}
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (reason: buttons next to the picture do the same) -->
    {#if onselect}<path class="target" d={mark.d} onclick={() => onselect(mark.number)} />{/if}
  {:else if mark.kind === 'sign'}
    {const { x, y, size } = $derived(mark)}
    <path
      d={SIGN_PATHS[mark.sign]}
      fill={COLOURS[mark.ink]}
      transform="translate({x - size / 2} {y - size / 2}) scale({size / SIGN_SIZE})"
    />
  {:else if mark.kind === 'text'}
    <text
      x={mark.x}
      y={mark.y}
      dy="0.34em"
      font-size={mark.fontPx}
      text-anchor={mark.anchor}
      fill={COLOURS[mark.ink]}
      data-by={mark.quote?.by ?? mark.nameOf}
      data-hidden={mark.quote?.hiddenIndexes?.join(' ')}
      data-words={mark.quote?.text}
    >
      {mark.text}
    </text>
  {:else if mark.kind === 'face'}
    <g
      transform="translate({mark.x} {mark.y})"
      class={{ toned: mark.tone }}
      style:--node-color={COLOURS[mark.tone ?? 'text']}
      style:--disc-color={mark.isDark ? COLOURS.text : null}
    >
      <NodeMark look={mark.state ?? 'joined'} face={mark.face} radius={mark.radius} isBold={mark.tone !== undefined} />
    </g>
  {:else if mark.kind === 'wall'}
    <Bricks from={mark.from} to={mark.to} />
  {:else if mark.kind === 'enlarged'}
    <g transform="translate({mark.x} {mark.y}) scale({mark.scale})">
      {#each mark.marks as part, i (i)}{@render draw(part)}{/each}
    </g>
  {:else}
    <g class="travelling" style:--from="translate({mark.from.x}px, {mark.from.y}px)">
      {#each mark.marks as part, i (i)}{@render draw(part)}{/each}
    </g>
  {/if}
{/snippet}

{#each keyed as { mark, key } (key)}{@render draw(mark)}{/each}

<style>
  /* A click on words that are struck out must reach them. */
  path {
    pointer-events: none;
  }

  .target {
    fill: none;
    stroke: transparent;
    stroke-width: 34;
    cursor: pointer;
    pointer-events: stroke;
  }

  .target:hover {
    stroke: var(--focus);
    stroke-opacity: 0.15;
  }

  text {
    font-weight: 600;
  }

  /* On the full colour, a dark face couldn't be seen. */
  @supports (color: color-mix(in srgb, red, red)) {
    .toned {
      --disc-color: color-mix(in srgb, var(--node-color) 22%, var(--face-ground));
    }
  }

  .travelling {
    animation: travel 600ms ease-out;
  }

  @keyframes travel {
    from {
      transform: var(--from);
    }
  }
</style>
