<script lang="ts">
  import type { Snippet } from 'svelte';
  import { innerWidth } from 'svelte/reactivity/window';
  import { parseNodeId } from '#src/node/vocabulary.ts';
  import type { DrawnMesh } from '../mesh/drawn-mesh.ts';
  import type { FlightSource, FlightCounts } from '../mesh/flights/flight-source.ts';
  import MeshView from '../mesh/MeshView.svelte';
  import type { StageTools } from './stage-tools.ts';
  import PulledPlugs from './PulledPlugs.svelte';
  import type { StageState } from './stage-state.svelte.ts';

  /**
   * The picture of the class's nodes and links, with its legend. It passes clicks on to the selection or to the
   * teacher's tools, which also get the strokes that are drawn to split the class. The parent must be positioned.
   */
  interface Props {
    /** For screen readers. */
    label: string;
    mesh: DrawnMesh;
    /** The messages to animate along the links. Null for none. */
    flightSource: FlightSource | null;
    /** The nodes and links that the viewer has selected or is pointing at. */
    pageState: StageState;
    /** The teacher's tools for injecting faults. Null if the viewer can't change the network. */
    tools: StageTools | null;
    /** How many pixels at the top are covered by something else. */
    topInsetPx?: number;
    /** The nodes to draw a box around: the team that the space-time diagram shows. */
    outlinedNodes?: readonly { readonly id: string }[];
    /** Draws the legend. It gets the counts of the messages in flight, or null if none are animated. */
    legend?: Snippet<[count: FlightCounts | null]> | undefined;
  }
  const { label, mesh, flightSource, pageState, tools, topInsetPx = 0, outlinedNodes = [], legend }: Props = $props();

  const { selection } = $derived(pageState);
  const selectedNodes = $derived(new Set<string>(selection.nodes));
  const selectedLinks = $derived(
    pageState.hoveredLinkKey === null ? selection.linkKeys : new Set([...selection.linkKeys, pageState.hoveredLinkKey]),
  );
  let flightCounts = $state.raw<FlightCounts | null>(null);
  let legendHeightPx = $state(0);
  /**
   * The height reserved for `PulledPlugs`, which says who has cut whose node off. It never shrinks, or the nodes would
   * move whenever a notice comes or goes.
   */
  let unplugNoticesPx = $state(0);
  /** On a phone, there's no room for the legend next to the picture. */
  const isNarrow = $derived((innerWidth.current ?? Infinity) < 600);

  function onnode(id: string, extendsSelection: boolean): void {
    const node = parseNodeId(id);
    if (node === undefined) return;
    if (tools) tools.clickNode(node, extendsSelection);
    else selection.selectNode(node, extendsSelection);
  }

  function onlink(key: string): void {
    // A link's key is the ids of its two nodes, with a space between them.
    const [a, b] = key.split(' ').map(parseNodeId);
    if (a !== undefined && b !== undefined) tools?.clickLink(a, b);
  }

  function onnodekey(key: string, id: string): boolean {
    const node = parseNodeId(id);
    return node !== undefined && tools?.pressKeyOnNode(key, node) === true;
  }
</script>

<MeshView
  {label}
  {mesh}
  {flightSource}
  insets={{ top: topInsetPx + unplugNoticesPx, bottom: legendHeightPx }}
  {selectedNodes}
  {selectedLinks}
  {outlinedNodes}
  {onnode}
  {onnodekey}
  onbackground={() => selection.clear()}
  oncount={(latestCounts) => (flightCounts = latestCounts)}
  {onlink}
  sides={tools?.sides ?? null}
  isDrawing={tools?.isDrawing ?? false}
  stroke={tools?.stroke ?? []}
  onstroke={(...strokeArgs) => tools?.draw(...strokeArgs)}
/>
<div
  class="pulled"
  style:top="{topInsetPx}px"
  bind:offsetHeight={null, (px: number) => (unplugNoticesPx = Math.max(unplugNoticesPx, px))}
>
  <PulledPlugs nodes={mesh.nodes} />
</div>
{#if legend}
  <div class="legend" bind:offsetHeight={legendHeightPx}>
    {#if isNarrow}
      <details>
        <summary class="tiny">What the marks mean</summary>
        {@render legend(flightSource && flightCounts)}
      </details>
    {:else}
      {@render legend(flightSource && flightCounts)}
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

  /* The walls of a partition run from edge to edge, so text needs a background. */
  .legend :global(li) {
    background: var(--surface);
  }

  summary {
    min-height: 30px;
    background: var(--surface);
    pointer-events: auto;
  }
</style>
