<script lang="ts">
  import type { Timeline } from '#src/room/activity/timeline.ts';

  /** The decisive moments of a lab's round as a numbered list of sentences, for above a picture without captions. */
  const { moments }: { moments: Timeline['moments'] } = $props();
</script>

<ol>
  {#each moments as { says }, index (index)}<li><b class="number-badge">{index + 1}</b>{says}</li>{/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(15rem, 100%), 1fr));
    gap: var(--gap-2) var(--gap-5);
    font-size: max(1.05rem, 0.85em);
    line-height: 1.25;
  }
</style>
