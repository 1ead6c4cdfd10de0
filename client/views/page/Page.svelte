<!-- @component Wraps every page, and shows an error if drawing it throws, or if its data has stopped updating. -->
<script lang="ts" generics="Props extends Record<string, unknown>">
  import type { Component } from 'svelte';
  import Boundary from '../../ui/Boundary.svelte';
  import Failure from '../../ui/Failure.svelte';
  import { stalledSources } from '../../session/publishing/stalled.svelte.ts';

  const { Content, props }: { Content: Component<Props>; props: Props } = $props();
</script>

<Boundary what="this page"><Content {...props} /></Boundary>
<!-- A source publishes state to the page on animation frames. It has stalled if its last update threw. -->
{#if stalledSources().length > 0}
  <div>
    <Failure onretry={() => stalledSources().forEach((source) => source.publishNextFrame())}>
      This page couldn’t update, so what you see may be out of date.
    </Failure>
  </div>
{/if}

<style>
  /* The warning floats above the page, so that nothing moves under a finger. It leaves a wide header's buttons free. */
  div {
    position: fixed;
    inset: 0 auto auto 0;
    z-index: 10;
    border: solid var(--border-subtle);
    border-width: 0 1px 1px 0;
    background: var(--surface-raised);
  }
</style>
