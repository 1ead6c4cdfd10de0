<!-- @component Loads a component on demand, inside an error boundary. It says so while loading, or if that fails. -->
<script lang="ts" generics="Props extends Record<string, unknown>">
  import type { Component } from 'svelte';
  import Boundary from './Boundary.svelte';

  interface LazyProps {
    /** What the component is called within a sentence, such as 'the merge lab'. */
    what: string;
    /** Imports the component. */
    from: () => Promise<{ readonly default: Component<Props> }>;
    props: Props;
  }
  const { what, from, props }: LazyProps = $props();
</script>

{#await from()}
  <p data-testid="fetching" class="small muted">Fetching {what}…</p>
{:then { default: Loaded }}
  <Boundary {what}><Loaded {...props} /></Boundary>
{:catch}
  <p data-testid="not-fetched" class="small alarm">
    I could not fetch {what}. Reload this page when the server is back.
  </p>
{/await}

<style>
  p {
    padding: var(--gap-3) var(--gap-5);
  }
</style>
