<script lang="ts">
  import type { Milliseconds } from '#src/node/vocabulary.ts';
  import { trueTime } from '../../../platform/time/true-time.ts';
  import { timeLeftText } from './own-result.ts';

  /** Counts down a student's time for a choice in a lab. `endsAt` is in true time, which clock faults don't affect. */
  const { endsAt }: { endsAt: Milliseconds } = $props();

  const TICK_MS: Milliseconds = 250;

  let now = $state(trueTime());
  $effect(() => {
    const timer = setInterval(() => (now = trueTime()), TICK_MS);
    return () => clearInterval(timer);
  });
</script>

<p class="muted" role="timer">{timeLeftText(endsAt - now)}</p>

<style>
  p {
    font-variant-numeric: tabular-nums;
  }
</style>
