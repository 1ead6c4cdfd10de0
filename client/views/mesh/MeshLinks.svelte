<script lang="ts">
  import type { DrawnLink } from './drawn-parts.ts';
  import { addLink, type LinkPaths } from './link-paths.ts';
  import Paths from './LinkPaths.svelte';
  import type { NodePlaces } from './layout/places.ts';
  import { endsOfLink } from './layout/route.ts';

  /** Draws links between the nodes' discs. `places` has each node's position and radius. */
  interface Props {
    links: readonly DrawnLink[];
    places: NodePlaces;
    /** `strong` if these links are highlighted, and `faint` if other links are. */
    emphasis?: 'faint' | 'strong' | undefined;
    /** Faults are bold in a crowd, where they're all that is drawn. */
    isInCrowd?: boolean | undefined;
  }
  const { links, places, emphasis, isInCrowd = false }: Props = $props();

  /** The stroke gets thinner above 66 links (twelve nodes), so that faulty ones stand out. */
  const healthyWidth = $derived(Math.max(0.3, 1.4 * Math.min(1, Math.sqrt(66 / links.length))));
  const paths = $derived.by(() => {
    const pathsByKind: LinkPaths = {};
    for (const link of links) {
      const [a, b] = [places.get(link.a), places.get(link.b)];
      if (a && b) addLink(pathsByKind, link, ...endsOfLink(a, b, places), isInCrowd ? places : null);
    }
    return pathsByKind;
  });
</script>

<g class={emphasis} class:bold={isInCrowd} style:--open-width={healthyWidth} aria-hidden="true"><Paths {paths} /></g>

<style>
  .faint {
    opacity: 0.45;
  }

  .bold > :global(:is(.link-lossy, .link-garbled, .link-split, .link-scissors, .link-dead)) {
    stroke-width: 3;
  }

  .bold > :global(.link-slow) {
    stroke: var(--text);
    stroke-width: 3;
    stroke-dasharray: 0.1 7;
  }

  .bold > :global(.link-arrow) {
    fill: var(--text);
  }

  .bold > :global(.link-stub) {
    stroke: var(--alarm);
    stroke-width: 2.2;
    stroke-dasharray: 5 5;
  }

  .strong > :global(:is(.link-open, .link-relay, .link-dead)) {
    stroke: var(--text);
    stroke-width: 2;
  }

  .strong > :global(:is(.link-slow, .link-connecting, .link-stub)) {
    stroke: var(--text);
  }

  .strong > :global(.link-arrow) {
    fill: var(--text);
  }

  .strong > :global(:is(.link-lossy, .link-garbled)) {
    stroke-width: 2.2;
  }
</style>
