<script lang="ts">
  import type { IntentId } from '#src/merge/intent.ts';
  import type { LostPicture } from './picture.ts';

  /** Pieces that an engine has lost from a field, struck through. Press one to learn why. */
  interface Props {
    lost: readonly LostPicture[];
    /** How many more there are. */
    more: number;
    /** Why this engine loses edits. */
    why: string;
    selected: readonly IntentId[];
    onselect: (intent: IntentId) => void;
  }
  const { lost, more, why, selected, onselect }: Props = $props();

  function words({ author, by }: LostPicture): string {
    return by === null ? `lost: ${author} wrote it` : `lost: ${author}’s, erased by ${by}: ${why}`;
  }
</script>

{#if lost.length > 0}
  <div class="lost">
    {#each lost as piece (piece.intent)}
      <button
        type="button"
        title={words(piece)}
        aria-pressed={selected.includes(piece.intent)}
        onclick={() => onselect(piece.intent)}
        ><del>{piece.text}</del> <span class="tiny">{piece.author}’s</span></button
      >
    {/each}
    {#if more > 0}<span class="tiny">and {more} more</span>{/if}
  </div>
{/if}

<style>
  .lost {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--gap-3);
    color: var(--alarm);
  }

  button {
    max-width: 100%;
    min-height: 26px;
    padding: 0 2px;
    margin-inline: -2px;
    border-radius: 4px;
    color: inherit;
    text-align: start;
  }

  span {
    margin-inline-start: 0.3em;
  }

  del {
    text-decoration-thickness: 1.5px;
    overflow-wrap: anywhere;
  }

  button:hover {
    background: var(--sunk);
  }

  [aria-pressed='true'] {
    box-shadow: 0 0 0 2px var(--alarm);
  }

  @media (pointer: coarse) {
    button {
      min-height: 32px;
    }
  }
</style>
