<script lang="ts">
  import Button from '../../ui/Button.svelte';
  import Diamond from './Diamond.svelte';
  import type { MarkSearch } from './marks.svelte.ts';

  /**
   * Explains the diamonds in the panel ‘What if …?’, and jumps between them. They mark the messages of a simulated
   * round at which one change, such as a loss, gives another ending.
   */
  interface Props {
    search: MarkSearch;
    /** The number of the selected message. */
    selectedNumber: number | null;
    onchoose: (message: number) => void;
  }
  const { search, selectedNumber, onchoose }: Props = $props();

  const markKinds = $derived([...search.marksByMessage.values()]);
  const jump = (direction: 1 | -1) => onchoose(search.nextMarked(selectedNumber, direction)!);
</script>

<div class="legend" role="group" aria-label="Messages that change the ending">
  <p>
    {#if markKinds.includes('message')}<span data-testid="marks-of-messages">
        <Diamond /> A change to this message changes the ending.
      </span>{/if}
    {#if markKinds.includes('node')}
      <span><Diamond mark="node" /> A reload or a pause right after this message changes the ending.</span>
    {/if}
    <span role="status">
      {#if search.isSearching}
        <span class="muted">Looking for messages that change the ending …</span>
      {:else if search.triedCount < search.trialCount}
        The search stopped after {search.triedCount} of {search.trialCount} changes, so a message without a mark may matter,
        too.
      {:else if markKinds.length === 0}
        No single change to a message in this picture changes the ending. Make one, go on from there, and add another.
      {/if}
    </span>
  </p>
  {#if search.markKindToJumpTo}
    <div class="jumps">
      <Button look="plain" aria-label="The marked message before" onclick={() => jump(-1)}>
        ← <Diamond mark={search.markKindToJumpTo} />
      </Button>
      <Button look="plain" aria-label="The next marked message" onclick={() => jump(1)}>
        <Diamond mark={search.markKindToJumpTo} /> →
      </Button>
    </div>
  {/if}
  {#if search.isSearching}
    <div class="jumps">
      <progress value={search.triedCount} max={search.trialCount} aria-label="Changes tried so far"></progress>
      <Button look="plain" onclick={() => search.stop()}>Stop looking</Button>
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
