<script lang="ts">
  import type { Snippet } from 'svelte';
  import { innerWidth } from 'svelte/reactivity/window';
  import { parseNodeId } from '#src/node/vocabulary.ts';
  import type { DrawnMesh } from '../mesh/drawn-mesh.ts';
  import type { FlightSource, MotionCount } from '../mesh/flights/flight-source.ts';
  import MeshView from '../mesh/MeshView.svelte';
  import type { StageTools } from './stage-tools.ts';
  import PulledPlugs from './PulledPlugs.svelte';
  import type { StageState } from './stage-state.svelte.ts';

  /** The picture of the class, with the teacher's tools at work in it. It fills its parent, which must be positioned. */
  interface Props {
    /** For screen readers. */
    label: string;
    mesh: DrawnMesh;
    motion: FlightSource | null;
    pageState: StageState;
    /** Null if nothing can be changed. */
    tools: StageTools | null;
    /** How many pixels at the top are covered by something else. */
    top?: number;
    /** The nodes to draw a box around: the team that the space-time diagram shows. */
    outlinedNodes?: readonly { readonly id: string }[];
    /** Gets null if no messages are ever shown. */
    legend?: Snippet<[count: MotionCount | null]> | undefined;
  }
  const { label, mesh, motion, pageState, tools, top = 0, outlinedNodes = [], legend }: Props = $props();

  const { selection } = $derived(pageState);
  const selectedNodes = $derived(new Set<string>(selection.nodes));
  const selectedLinks = $derived(
    pageState.hoveredLink === null ? selection.linkKeys : new Set([...selection.linkKeys, pageState.hoveredLink]),
  );
  let count = $state.raw<MotionCount | null>(null);
  let bottom = $state(0);
  /**
   * The height reserved for saying who has pulled a plug. It never shrinks, or the class would move with every pull.
   */
  let pullsPx = $state(0);
  /** On a phone, there's no room for the legend next to the picture. */
  const narrow = $derived((innerWidth.current ?? Infinity) < 600);

  function onnode(id: string, extendsSelection: boolean): void {
    const node = parseNodeId(id);
    if (node === undefined) return;
    if (tools) tools.clickNode(node, extendsSelection);
    else selection.selectNode(node, extendsSelection);
  }

  function onlink(key: string): void {
    const [a, b] = key.split(' ').map(parseNodeId);
    if (a !== undefined && b !== undefined) tools?.clickLink(a, b);
  }

  function onnodekey(key: string, id: string): boolean {
    const node = parseNodeId(id);
    return node !== undefined && tools?.nodeKey(key, node) === true;
  }
</script>

<MeshView
  {label}
  {mesh}
  {motion}
  insets={{ top: top + pullsPx, bottom }}
  {selectedNodes}
  {selectedLinks}
  {outlinedNodes}
  {onnode}
  {onnodekey}
  onnothing={() => selection.clear()}
  oncount={(now) => (count = now)}
  {onlink}
  sides={tools?.sides ?? null}
  drawing={tools?.isDrawing ?? false}
  stroke={tools?.stroke ?? []}
  onstroke={(...drawn) => tools?.draw(...drawn)}
/>
<div class="pulled" style:top="{top}px" bind:offsetHeight={null, (px: number) => (pullsPx = Math.max(pullsPx, px))}>
  <PulledPlugs nodes={mesh.nodes} />
</div>
{#if legend}
  <div class="legend" bind:offsetHeight={bottom}>
    {#if narrow}
      <details>
        <summary class="tiny">What the marks mean</summary>
        {@render legend(motion && count)}
      </details>
    {:else}
      {@render legend(motion && count)}
    {/if}
  </div>
{/if}

<style>
  .pulled {
    position: absolute;
    inset-inline: var(--side, 0);
    z-index: 1;
    pointer-events: none;
  }

  .legend {
    position: absolute;
    inset: auto 0 0;
    z-index: 1;
    padding: var(--gap-3) var(--side, 0) var(--gap-2);
    pointer-events: none;
  }

  /* Walls run from edge to edge, so text needs a background. */
  .legend :global(li) {
    background: var(--surface);
  }

  summary {
    min-height: 30px;
    background: var(--surface);
    pointer-events: auto;
  }
</style>
