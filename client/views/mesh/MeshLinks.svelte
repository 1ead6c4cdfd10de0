<script lang="ts">
  import type { DrawnLink } from './drawn-parts.ts';
  import { addLink, type LinkPaths } from './link-paths.ts';
  import Paths from './LinkPaths.svelte';
  import type { Places } from './layout/ring.ts';

  interface Props {
    links: readonly DrawnLink[];
    places: Places;
    /** `strong` if these links are highlighted, and `faint` if other links are. */
    look?: 'faint' | 'strong' | undefined;
  }
  const { links, places, look }: Props = $props();

  /** With more links than a full mesh of twelve, open ones get thinner, so that the others stand out. */
  const openWidth = $derived(Math.max(0.3, 1.4 * Math.min(1, Math.sqrt(66 / links.length))));
  const paths = $derived.by(() => {
    const all: LinkPaths = {};
    for (const link of links) {
      const [a, b] = [places.get(link.a), places.get(link.b)];
      if (a && b) addLink(all, link, a, b);
    }
    return all;
  });
</script>

<g class={look} style:--open-width={openWidth} aria-hidden="true"><Paths {paths} /></g>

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
