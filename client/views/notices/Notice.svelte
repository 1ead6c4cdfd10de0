<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A line with a warning sign, for a problem that doesn't stop the page. */
  interface Props {
    children: Snippet;
    /** A button after the text. */
    action?: Snippet;
    'data-testid'?: string;
  }
  const { children, action, 'data-testid': testId }: Props = $props();
</script>

<div role="status" data-testid={testId}>
  <svg width="18" height="18" viewBox="0 0 18 18" aria-hidden="true">
    <circle cx="9" cy="9" r="7.5" /><path d="M9 4.5v5.5M9 12.6v.9" />
  </svg>
  <p>{@render children()}</p>
  {@render action?.()}
</div>

<style>
  div {
    display: flex;
    align-items: start;
    gap: var(--gap-3);
    padding: var(--gap-3) var(--gap-5);
    border-bottom: 1px solid var(--border-subtle);
    background: var(--surface-sunken);
  }

  p {
    flex: 1;
  }

  svg {
    flex: none;
    margin-top: 2px;
    fill: none;
    stroke: var(--alarm);
    stroke-width: 1.8;
    stroke-linecap: round;
  }
</style>
