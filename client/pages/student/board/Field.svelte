<script lang="ts">
  import { untrack } from 'svelte';
  import { splitKey } from '#src/lesson/lab-kit/board-round.ts';
  import type { BoardAction } from '#src/protocols/merge/edit.ts';
  import Button from '../../../ui/Button.svelte';
  import { safeToDraw } from '../../../views/board/drawn-text.ts';
  import InPlace from './InPlace.svelte';
  import Items from './Items.svelte';
  import type { BoardActions, ShownField } from './view-model.ts';
  import TextInPlace from './TextInPlace.svelte';

  /** An editable field of the class's shared board: a value, a counter, a text, a list or a set. */
  interface Props {
    field: ShownField;
    /** Identifies the board. It goes up each time that the teacher wipes the board. */
    edition: number;
    actions: BoardActions;
    /** Whether a field of another kind has the same name. The heading then names the kind, too. */
    hasAmbiguousName: boolean;
    /** Goes below a text, and says who shares it. */
    caption?: string;
  }
  const { field, edition, actions, hasAmbiguousName, caption = '' }: Props = $props();
  /**
   * The edition that this field was made for. An input saves its draft when it loses the focus, even if a new board has
   * replaced it, and that edit must not land on the new board.
   */
  const initialEdition = untrack(() => edition);
  /** `key` is the field's name. `omittedCount` counts the values, or a text's letters, that are too many to draw. */
  const { kind, key, values, omittedCount } = $derived(field);
  /** Siblings are concurrent writes to one value, of which the CRDT keeps all. */
  const hasSiblings = $derived(kind === 'value' && values.length > 1);
  let refusal = $state<string | null>(null);

  function edit(action: BoardAction): string | null {
    return actions.edit([action], initialEdition);
  }
</script>

<div class="field">
  <!-- `splitKey` drops the tag that a lab adds to a key. `safeToDraw` tames endless words and piles of accents. -->
  <h3 class="small muted truncate" title={key}>
    {safeToDraw(splitKey(key).name)}{hasAmbiguousName ? ` · ${kind}` : ''}
  </h3>
  {#if kind === 'value'}
    <div class="stack">
      {#each values as sibling, nth (nth)}
        <InPlace
          value={sibling}
          label={key}
          isSibling={hasSiblings}
          onsave={(value) => edit({ do: 'set', key, value })}
        />
      {/each}
    </div>
    {#if omittedCount > 0}<p class="tiny muted">and {omittedCount} more</p>{/if}
    {#if hasSiblings}<p class="small muted">These were written at the same time. Press one to choose it.</p>{/if}
  {:else if kind === 'counter'}
    <div class="flex-row">
      {#each [-1, 1] as delta (delta)}
        {@const label = delta > 0 ? '+1' : '−1'}
        <Button aria-label="{label} {key}" onclick={() => (refusal = edit({ do: 'increment', key, by: delta }))}
          >{label}</Button
        >
      {/each}
      <!-- The count comes after the buttons, so that another digit doesn't move them. -->
      <b>{values[0]}</b>
    </div>
  {:else if kind === 'text'}
    <!--
      Atoms are the CRDT's ids of the letters. A large class is divided into teams with a text each, and `pinTeam` keeps
      a student who begins to write from being moved to another.
    -->
    <TextInPlace
      boardText={{
        key,
        read: () => actions.currentText(key),
        atoms: () => actions.currentAtoms(key),
        edit: (action) => actions.edit([action], initialEdition, { isAlreadyShown: true }),
      }}
      changeToken={field}
      {caption}
      onfocus={() => actions.pinTeam(key, initialEdition)}
    />
    {#if omittedCount > 0}
      <p class="tiny muted rest">
        Only the beginning is shown. This text has {omittedCount.toLocaleString('en')} more letters.
      </p>
    {/if}
  {:else}
    <Items {field} onedit={(action) => (refusal = edit(action))} />
  {/if}
  {#if refusal !== null}<p class="small alarm" role="alert">{refusal}</p>{/if}
</div>

<style>
  .field {
    min-width: 0;
    font-size: var(--size-large);
  }

  h3 {
    padding-bottom: 2px;
    font-weight: 400;
  }

  .field :global(.in-place) {
    display: block;
    width: 100%;
    padding: var(--gap-2) var(--gap-3);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
    text-align: start;
    overflow: hidden auto;
    overflow-wrap: anywhere;
  }

  .field :global(button.in-place) {
    cursor: text;
  }

  .field :global(.in-place[aria-invalid='true']) {
    border-color: var(--alarm);
  }

  .rest {
    margin-top: var(--gap-1);
  }
</style>
