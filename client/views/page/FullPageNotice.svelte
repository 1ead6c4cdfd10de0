<script lang="ts">
  import { site } from '../../route.ts';
  import type { Snippet } from 'svelte';
  import Wordmark from './Wordmark.svelte';

  /** A page that only says one thing, such as why a room can't be entered. */
  interface Props {
    title: string;
    explanation: string;
    /** A picture above the title. */
    mark?: Snippet;
    /** Buttons or links below the explanation. */
    children?: Snippet;
    'data-testid'?: string;
  }
  const { title, explanation, mark, children, 'data-testid': testId }: Props = $props();
</script>

<svelte:head><title>{title} · Netsplit</title></svelte:head>

<main>
  <header><a href={site.home} aria-label="Netsplit, to the start"><Wordmark /></a></header>
  <div class="face">
    {#if mark}<div class="mark">{@render mark()}</div>{/if}
    <h1 data-testid={testId}>{title}</h1>
    <p role="status">{explanation}</p>
    {#if children}<div class="do flex-row wrap">{@render children()}</div>{/if}
  </div>
</main>

<style>
  main {
    min-height: calc(100 * var(--vh));
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr);
  }

  header {
    padding: var(--gap-2) var(--gap-5);
    border-bottom: 1px solid var(--border-subtle);
  }

  header a {
    display: inline-flex;
    align-items: center;
    min-height: var(--touch-target-size);
    color: inherit;
    text-decoration: none;
  }

  .face {
    place-self: center;
    width: min(30rem, 100%);
    padding: var(--gap-6) var(--gap-5) calc(14 * var(--vh));
  }

  .mark {
    margin-bottom: var(--gap-5);
  }

  h1 {
    font-size: var(--size-title);
    letter-spacing: -0.02em;
  }

  p {
    margin-top: var(--gap-3);
    font-size: var(--size-large);
    color: var(--text-muted);
  }

  .do {
    gap: var(--gap-2) var(--gap-5);
    margin-top: var(--gap-6);
  }

  .do :global(a) {
    display: inline-flex;
    align-items: center;
    min-height: var(--touch-target-size);
  }
</style>
