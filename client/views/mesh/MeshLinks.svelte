<script lang="ts">
  import type { DrawnLink } from './drawn-parts.ts';
  import { addLink, type LinkPaths } from './link-paths.ts';
  import Paths from './LinkPaths.svelte';
  import type { NodePlaces } from './layout/ring.ts';

  /** Draws links between the nodes' discs. `places` has each node's position and radius. */
  interface Props {
    links: readonly DrawnLink[];
    places: NodePlaces;
    /** `strong` if these links are highlighted, and `faint` if other links are. */
    emphasis?: 'faint' | 'strong' | undefined;
  }
  const { links, places, emphasis }: Props = $props();

  /** With more than 66 links, a full mesh of twelve nodes, open links get thinner, so that the others stand out. */
  const openWidth = $derived(Math.max(0.3, 1.4 * Math.min(1, Math.sqrt(66 / links.length))));
  const paths = $derived.by(() => {
    const pathsByKind: LinkPaths = {};
    for (const link of links) {
      const [a, b] = [places.get(link.a), places.get(link.b)];
      if (a && b) addLink(pathsByKind, link, a, b);
    }
    return pathsByKind;
  });
</script>

<g class={emphasis} style:--open-width={openWidth} aria-hidden="true"><Paths {paths} /></g>

<style>
  .faint {
    opacity: 0.45;
  }

  .strong > :global(:is(.link-open, .link-relay, .link-dead)) {
    stroke: var(--ink);
    stroke-width: 2;
  }

  .strong > :global(:is(.link-slow, .link-connecting, .link-stub)) {
    stroke: var(--ink);
  }

  .strong > :global(.link-arrow) {
    fill: var(--ink);
  }

  .strong > :global(:is(.link-lossy, .link-garbled)) {
    stroke-width: 2.2;
  }
</style>
