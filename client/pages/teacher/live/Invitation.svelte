<script lang="ts">
  import type { Milliseconds } from '#src/node/vocabulary.ts';
  import { ticking } from '../../../ui/ticking.ts';
  import { formatElapsed } from '../../../views/spacetime/time-axis.ts';

  /** Asks the class to break its own system, and shows how long it has. Nothing stops when the time is up. */
  const { endsAt }: { endsAt: Milliseconds } = $props();

  const leftMs = $derived(endsAt - ticking(Date.now));
</script>

<p class="flex-row">
  <span>Your turn: break it! Cut links, pull plugs, keep editing, and mend it again.</span>
  <span role="timer">{leftMs > 0 ? formatElapsed(leftMs, 1_000) : 'Time’s up'}</span>
</p>

<style>
  p {
    justify-content: space-between;
    padding: 0.15em 0.5em;
    border-radius: var(--radius);
    background: var(--text);
    color: var(--surface);
    font-size: 28px;
    font-weight: 700;
    font-variant-numeric: tabular-nums;
  }
</style>
