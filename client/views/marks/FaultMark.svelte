<script lang="ts">
  import type { FaultIcon } from './fault-icons.ts';

  /**
   * A small icon for one of a node's faults, drawn around the origin of its SVG group: a clock, an hourglass, a warning
   * sign, or a broken arrow for lost messages, outgoing (`mute`) or incoming (`deaf`).
   */
  const { icon }: { icon: FaultIcon } = $props();
</script>

<circle class="ground" r="8" />
{#if icon === 'clock'}
  <circle r="5.4" /><path d="M0-3.2V0l2.4 1.6" />
{:else if icon === 'slow'}
  <path d="M-3.6-5.4h7.2M-3.6 5.4h7.2M-2.8-5.4c0 3.4 5.6 7.4 5.6 10.8M2.8-5.4c0 3.4-5.6 7.4-5.6 10.8" />
{:else if icon === 'links'}
  <path class="warning" d="M0-8l8 14H-8z" /><path class="on-warning" d="M0-3v3.6M0 3.6v.1" />
{:else if icon === 'mute'}
  <path d="M-5.4 0h3M1.4 0h4M3-2.4L5.4 0 3 2.4M-2.2-4.4L.8 4.4" />
{:else}
  <path d="M5.4 0h-3M-1.4 0h-4M-3-2.4L-5.4 0-3 2.4M2.2-4.4L-.8 4.4" />
{/if}

<style>
  circle,
  path {
    fill: none;
    stroke: var(--alarm);
    stroke-width: 1.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .warning {
    fill: var(--alarm);
  }

  .on-warning {
    stroke: var(--surface);
    stroke-width: 2;
  }

  .ground {
    fill: var(--surface);
    stroke: none;
  }
</style>
