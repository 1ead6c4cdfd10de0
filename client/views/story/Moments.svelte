<script lang="ts">
  import type { StoryView } from '#src/room/lesson/story.ts';

  /** A story's sentences, in their order, above a picture that has no place for their marks. */
  const { moments }: { moments: StoryView['moments'] } = $props();
</script>

<ol>
  {#each moments as { says }, nth (nth)}<li><b class="numbered">{nth + 1}</b>{says}</li>{/each}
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
