<script lang="ts">
  import SpaceTime from '#client/views/spacetime/SpaceTime.svelte';
  import type { SpaceTimeFixture } from './spacetime-fixtures.ts';

  /** The diagram as a page has it: beneath a mesh, or filling the window. */
  interface Props {
    fixture: SpaceTimeFixture;
  }
  const { fixture }: Props = $props();
  // reason: only the first selection is the fixture's; then it is whoever looks.
  // svelte-ignore state_referenced_locally (reason: a test never changes it)
  let selected = $state.raw(fixture.selected);
</script>

<main class={{ tall: fixture.tall }}>
  <h1 class="visually-hidden">Space and time</h1>
  <SpaceTime
    traceIndex={fixture.traceIndex}
    traceVersion={fixture.traceIndex.changeCount}
    nodes={fixture.nodes}
    now={fixture.traceIndex.timeRange?.to ?? 0}
    queues={null}
    {selected}
    selectedNode={selected?.node ?? null}
    onselect={(event) => (selected = event)}
  />
</main>

<style>
  main {
    position: fixed;
    inset: auto 0 0;
    height: 320px;
    border-top: 1px solid var(--border-subtle);
  }

  .tall {
    height: calc(100 * var(--vh));
    border: 0;
  }
</style>
