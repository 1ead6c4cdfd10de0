<script lang="ts">
  import type { PresetId } from './presets.ts';

  /** The icon of a ready-made fault in the menu of presets. Small circles are nodes, and a `wall` is a partition. */
  const { id }: { id: PresetId } = $props();
</script>

<svg width="52" height="40" viewBox="-26 -20 52 40" aria-hidden="true">
  {#if id === 'clean-cut' || id === 'bridge' || id === 'minority'}
    {const wallX = $derived(id === 'minority' ? -9 : 0)}
    <path
      class="wall"
      d={id === 'bridge' ? `M0-19V-8M0 8V19` : `M${wallX}-19C${wallX - 3}-6 ${wallX + 3} 6 ${wallX} 19`}
    />
    <circle cx="-19" cy="-10" r="4" /><circle cx="-19" cy="10" r="4" />
    <circle cx="17" cy="-12" r="4" /><circle cx="19" cy="9" r="4" />
    {#if id === 'bridge'}<circle class="strong" r="4.5" />
      <path d="M-15-8l10 5M-15 8l10-5M13-9L5-3M15 7L5 3" />
    {:else}<circle cx="6" cy="0" r="4" />{/if}
    {#if id === 'minority'}<path class="solid" d="M-23-16l1-5 3 2.5 1.5-4 1.5 4 3-2.5 1 5z" />{/if}
  {:else if id === 'one-way' || id === 'slow'}
    <circle cx="-19" r="5" /><circle cx="19" r="5" />
    {#if id === 'one-way'}<path d="M-13 0h20" /><path class="solid" d="M13 0l-9-4.5v9z" />
    {:else}<path class="dots" d="M-12 0h6M8 0h5" />
      <path d="M-4-6h10M-4 6h10M-2-6v12M1-6v12M4-6v12" />{/if}
  {:else if id === 'flaky'}
    <circle r="5" cx="-17" cy="0" /><circle cx="18" cy="-13" r="4" /><circle cx="18" cy="13" r="4" />
    <path class="lossy" d="M-12-2L14-12M-12 2L14 12" />
  {:else if id === 'clock-ahead'}
    <circle r="14" /><path d="M0-9V0l6 4" /><path class="strong" d="M-4-19A19 19 0 0 1 14-12" />
    <path class="solid" d="M17-7l-6.5-3.5 5-5z" />
  {:else if id === 'long-pause'}
    <circle r="14" /><path class="solid" d="M-5-7h3.5v14H-5zM1.5-7H5v14H1.5z" />
  {/if}
</svg>

<style>
  svg {
    flex: none;
  }

  circle,
  path {
    fill: none;
    stroke: var(--border-strong);
    stroke-width: 1.5;
  }

  .wall {
    stroke: var(--text);
    stroke-width: 2;
    stroke-dasharray: 5 4;
  }

  .strong {
    stroke: var(--accent);
    stroke-width: 2;
  }

  .solid {
    fill: var(--text-muted);
    stroke: none;
  }

  .dots {
    stroke-width: 2.6;
    stroke-dasharray: 0.1 5;
    stroke-linecap: round;
  }

  .lossy {
    stroke: var(--alarm);
    stroke-dasharray: 6 2 1.5 2;
  }
</style>
