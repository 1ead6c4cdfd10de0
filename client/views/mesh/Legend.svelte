<script lang="ts">
  import type { Snippet } from 'svelte';
  import { LOOK_WORDS, type NodeLook } from '../marks/node-look.ts';
  import NodeDisc from '../marks/NodeDisc.svelte';
  import { COMBINED_WORDS, combinedLookOf, linkSample, type LinkShape } from './link-paths.ts';
  import LinkPaths from './LinkPaths.svelte';

  /** The legend for a picture of the mesh, with an entry for each look (drawn state) of its nodes and links. */
  interface Props {
    nodes: readonly { readonly look: NodeLook }[];
    links: readonly LinkShape[];
    /** Further entries, as `li` elements. */
    children?: Snippet;
  }
  const { nodes, links, children }: Props = $props();

  const nodeLooks = $derived([...new Set(nodes.map(({ look }) => look))].sort());
  /** One link for each look, which combines a link's state with the faults in its two directions. */
  const sampleLinks = $derived([...new Map(links.map((link) => [combinedLookOf(link), link]))]);
</script>

<ul class="tiny muted legend-items" aria-label="What the marks mean">
  {#each nodeLooks as look (look)}
    <li><NodeDisc {look} size={24} />{LOOK_WORDS[look]}</li>
  {/each}
  {#each sampleLinks as [look, link] (look)}
    <li>
      <svg width="46" height="16" viewBox="0 -8 46 16" aria-hidden="true"><LinkPaths paths={linkSample(link)} /></svg>
      {COMBINED_WORDS[look]}
    </li>
  {/each}
  {@render children?.()}
</ul>

<style>
  /* On the projector, the legend has to be readable from the back of the room. */
  @media (min-width: 900px) {
    :global([data-for='class']) ul {
      font-size: var(--size-text);
    }
  }
</style>
