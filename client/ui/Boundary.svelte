<!--
@component
If a part of a page throws, a notice takes its place, and the rest of the page goes on. A `$derived` counts for the
component that declares it, and the `then` branch of an `{#await}` needs a boundary of its own.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Failure from './Failure.svelte';

  interface Props {
    /** What the part is called within a sentence, such as 'the lesson'. */
    what: string;
    children: Snippet;
  }
  const { what, children }: Props = $props();
</script>

<!-- `reportError` shows the error in the console, and to tests, as if nothing had caught it. -->
<svelte:boundary onerror={(error) => reportError(error)}>
  {@render children()}
  {#snippet failed(_error, reset)}<Failure onretry={reset}>Netsplit couldn’t show {what}.</Failure>{/snippet}
</svelte:boundary>
