<script lang="ts">
  import Button from '../../ui/Button.svelte';
  import Diamond from './Diamond.svelte';
  import type { Marks } from './marks.svelte.ts';

  /** Says what the marks in the picture mean, and how far the search for them has got. */
  interface Props {
    marks: Marks;
    /** The number of the selected message. */
    chosen: number | null;
    onchoose: (message: number) => void;
  }
  const { marks, chosen, onchoose }: Props = $props();

  const kinds = $derived([...marks.byMessage.values()]);
  const jump = (by: 1 | -1) => onchoose(marks.next(chosen, by)!);
</script>

<div class="legend" role="group" aria-label="Messages that change the ending">
  <p>
    {#if kinds.includes('message')}<span data-testid="marks-of-messages"
        ><Diamond /> A change to this message changes the ending.</span
      >{/if}
    {#if kinds.includes('node')}
      <span><Diamond mark="node" /> A reload or a pause right after this message changes the ending.</span>
    {/if}
    <span role="status">
      {#if marks.isSearching}
        <span class="dim">Looking for messages that change the ending …</span>
      {:else if marks.tried < marks.total}
        The search stopped after {marks.tried} of {marks.total} changes, so a message without a mark may matter, too.
      {:else if kinds.length === 0}
        No single change to a message in this picture changes the ending. Make one, go on from there, and add another.
      {/if}
    </span>
  </p>
  {#if marks.strongest}
    <div class="jumps">
      <Button look="plain" aria-label="The marked message before" onclick={() => jump(-1)}
        >← <Diamond mark={marks.strongest} /></Button
      >
      <Button look="plain" aria-label="The next marked message" onclick={() => jump(1)}
        ><Diamond mark={marks.strongest} /> →</Button
      >
    </div>
  {/if}
  {#if marks.isSearching}
    <div class="jumps">
      <progress value={marks.tried} max={marks.total} aria-label="Changes tried so far"></progress>
      <Button look="plain" onclick={() => marks.stop()}>Stop looking</Button>
    </div>
  {/if}
</div>

<style>
  .legend,
  .jumps {
    display: flex;
    align-items: center;
    gap: 0 var(--gap-2);
  }

  .legend {
    flex-wrap: wrap;
    min-height: 36px;
  }

  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-4);
  }

  progress {
    accent-color: var(--accent);
  }
</style>
