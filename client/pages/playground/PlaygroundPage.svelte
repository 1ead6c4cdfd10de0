<script lang="ts">
  import Boundary from '../../ui/Boundary.svelte';
  import CopyButton from '../../ui/CopyButton.svelte';
  import PageHeader from '../../views/page/PageHeader.svelte';
  import Copies from '../../views/playground/Copies.svelte';
  import Examples from './Examples.svelte';
  import { fragmentOf } from '../../views/playground/playground-address.ts';
  import type { Playground } from '../../views/playground/playground.svelte.ts';

  /**
   * The page at /merge, where somebody edits replicas of a value concurrently, and sees how each merge algorithm merges
   * them. It needs no room, and its address carries the open case: the starting value and all edits.
   */
  const { playground }: { playground: Playground } = $props();

  /** The address is only updated after this pause, because browsers limit how often a page may change it. */
  const ADDRESS_DEBOUNCE_MS = 400;

  // Keeps the edits in the address, so that a reload loses none.
  $effect(() => {
    const fragment = fragmentOf(playground.openCase);
    const timer = setTimeout(() => history.replaceState(null, '', fragment), ADDRESS_DEBOUNCE_MS);
    return () => clearTimeout(timer);
  });

  let main: HTMLElement;

  function openFromAddress(): void {
    playground.open(location.hash);
    // On a phone, the list of examples is at the bottom, so the chosen one would open out of sight.
    main.scrollTo(0, 0);
    scrollTo(0, 0);
  }
</script>

<svelte:window onhashchange={openFromAddress} />
<svelte:head><title>Merge playground · Netsplit</title></svelte:head>

<div class="page">
  <PageHeader code="" subtitle="Merge playground" />
  <main bind:this={main}>
    <Boundary what="the copies">
      <Copies {playground} onnext={(name) => (location.hash = name)}>
        <CopyButton
          text={() => new URL(fragmentOf(playground.openCase), location.href).href}
          copied="Copied. The link carries these edits."
          refused="Your browser didn’t copy it. Copy this page’s address instead."
        >
          Copy a link
        </CopyButton>
      </Copies>
    </Boundary>
  </main>
  <aside>
    <Boundary what="the examples">
      <Examples current={playground.example} />
    </Boundary>
  </aside>
</div>

<style>
  main {
    padding: var(--gap-4) clamp(var(--gap-4), 2.5 * var(--vw), 40px) var(--gap-5);
  }

  aside {
    border-top: 1px solid var(--border-subtle);
  }

  @media (min-width: 900px) {
    .page {
      display: grid;
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) 15rem;
      height: calc(100 * var(--vh));
    }

    .page > :global(header) {
      grid-column: 1 / -1;
    }

    main,
    aside {
      overflow-y: auto;
    }

    aside {
      border-top: 0;
      border-inline-start: 1px solid var(--border-subtle);
    }
  }
</style>
