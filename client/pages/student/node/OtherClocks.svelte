<script lang="ts">
  import type { OtherClockView } from '../../../session/student/snapshot/other-clocks.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';

  /** Few students open this, so its table isn't part of the first download. */
  const { clocks }: { clocks: readonly OtherClockView[] } = $props();
  let open = $state(false);
</script>

<details bind:open>
  <summary class="small">Other clocks against mine</summary>
  {#if open}
    <LazyComponent what="the other clocks" from={() => import('./ClockOffsets.svelte')} props={{ clocks }} />
  {/if}
</details>

<style>
  details {
    margin-top: var(--gap-2);
  }
</style>
