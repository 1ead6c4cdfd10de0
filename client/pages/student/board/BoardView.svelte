<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { fieldId } from '#src/protocols/merge/edit.ts';
  import Button from '../../../ui/Button.svelte';
  import { inSight } from '../../../ui/dom/in-sight.ts';
  import Comparison from '../../../views/board/comparison/Comparison.svelte';
  import type { EngineLoader } from '../../../views/board/comparison/engines.svelte.ts';
  import EditBar from './EditBar.svelte';
  import Field from './Field.svelte';
  import LedgerList from './LedgerList.svelte';
  import {
    MAX_FIELDS_PER_AUTHOR,
    MAX_FIELDS_SHOWN,
    teammatesSentence,
    type BoardActions,
    type OpenBoard,
  } from './view-model.ts';

  /**
   * One node's replica of the class's shared board: the fields to write in, and a comparison of how each merge engine
   * (last write wins, and several CRDTs) has merged the same edits.
   */
  interface Props {
    view: OpenBoard;
    actions: BoardActions;
    /** Downloads the engines' code on demand. */
    engines: EngineLoader;
    /** Content to show below the fields. */
    children?: Snippet;
  }
  const { view, actions, engines, children }: Props = $props();
  /** `comparer` compares the engines' results. It's null until two people have written. */
  const { fields, comparer } = $derived(view);
  /** The keys (names) that fields of more than one kind use, such as a text and a counter. */
  const ambiguousKeys = $derived(
    new Set(fields.map(({ key }) => key).filter((key, nth, all) => all.indexOf(key) !== nth)),
  );
  let mergeSection: HTMLElement;
  /** The ledger lists what became of each edit, for example whether it was lost. */
  let isLedgerOpen = $state(false);
  let isMergeInSight = $state(false);
  /** The board as the comparison shows it. It's only updated while in sight, so typing on a phone stays fast. */
  let comparedView: OpenBoard | null = $state.raw(null);
  $effect.pre(() => {
    if (isMergeInSight) comparedView = view;
  });

  async function showMerge(): Promise<void> {
    comparedView = view;
    await tick();
    mergeSection.scrollIntoView();
  }
</script>

<div class="board">
  <div class="stack" role="group" aria-label="Write on the board">
    <p class="onward">
      <Button look="plain" disabled={comparer === null} onclick={() => void showMerge()}>See how it has merged ↓</Button
      >
    </p>
    <!-- Each wipe of the board begins a new edition, which gets fresh inputs. -->
    {#key view.edition}
      {#each fields as field (fieldId(field))}
        <!-- A large class is divided into teams, each with a text of its own. -->
        {@const caption = field.key === view.team?.key ? teammatesSentence(view.team) : ''}
        <Field {field} edition={view.edition} {actions} hasAmbiguousName={ambiguousKeys.has(field.key)} {caption} />
      {/each}
    {/key}
    {#if view.omittedFieldCount > 0}
      <p data-testid="hidden-fields" class="small muted">
        {view.omittedFieldCount === 1
          ? 'One more field isn’t'
          : `${view.omittedFieldCount.toLocaleString('en')} more fields aren’t`} shown. There’s room for {MAX_FIELDS_PER_AUTHOR}
        new fields from each of you, and {MAX_FIELDS_SHOWN} in all.
      </p>
    {/if}
    <details>
      <summary>Add another field</summary>
      <EditBar {fields} onedit={(action) => actions.edit([action], view.edition)} />
    </details>
    {@render children?.()}
  </div>
  <div class="stack merged" bind:this={mergeSection}>
    {#each view.engineProblems as sentence (sentence)}<p class="small muted" role="status">{sentence}</p>{/each}
    <h2>How the edits that I have were merged</h2>
    <div class="stack" {@attach inSight((isSeen) => (isMergeInSight = isSeen))}>
      {#if comparedView?.comparer}
        <Comparison
          comparer={comparedView.comparer}
          {engines}
          crdt={comparedView.crdt}
          authorOf={comparedView.authorOf}
        />
      {:else if comparer}
        <p class="muted">Merging…</p>
      {:else}
        <p class="muted">There’s nothing to merge until two of you have written.</p>
      {/if}
      <details bind:open={isLedgerOpen}>
        <summary>What became of each edit</summary>
        {#if isLedgerOpen && comparedView}<LedgerList view={comparedView} {engines} />{/if}
      </details>
    </div>
  </div>
</div>

<style>
  .board {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-5) var(--gap-6);
    padding: var(--gap-3) var(--gap-5) var(--gap-5);
  }

  .onward {
    margin-block: calc(-1 * var(--gap-3));
    text-align: end;
  }

  @media (min-width: 1000px) {
    .onward {
      display: none;
    }

    .board {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    }
  }

  /* This page's sections have margins, but the board already has some. */
  .board .merged :global(section) {
    padding: 0;
  }
</style>
