<script lang="ts">
  import { untrack } from 'svelte';
  import { splitKey } from '#src/lesson/lab-kit/board-round.ts';
  import type { BoardAction } from '#src/protocols/merge/edit.ts';
  import Button from '../../../ui/Button.svelte';
  import { legible } from '../../../views/board/drawn-text.ts';
  import InPlace from './InPlace.svelte';
  import Items from './Items.svelte';
  import type { BoardActions, FieldPicture } from './picture.ts';
  import TextInPlace from './TextInPlace.svelte';

  /** A field of the board, to write in. */
  interface Props {
    field: FieldPicture;
    edition: number;
    actions: BoardActions;
    /** A field of another kind has the same name. */
    ambiguous: boolean;
    /** Goes below a text, and says who shares it. */
    caption?: string;
  }
  const { field, edition, actions, ambiguous, caption = '' }: Props = $props();
  /**
   * The edition that this field was made for. An input saves its draft when it loses the focus, even if a new board has
   * replaced it, and that edit must not land on the new board.
   */
  const ownEdition = untrack(() => edition);
  const { kind, key, shown, hidden } = $derived(field);
  const siblings = $derived(kind === 'value' && shown.length > 1);
  let refused = $state<string | null>(null);

  function edit(action: BoardAction): string | null {
    return actions.edit([action], ownEdition);
  }
</script>

<div class="field">
  <h3 class="small dim clip" title={key}>{legible(splitKey(key).name)}{ambiguous ? ` · ${kind}` : ''}</h3>
  {#if kind === 'value'}
    <div class="stack">
      {#each shown as each, n (n)}
        <InPlace value={each} label={key} choosing={siblings} onsave={(value) => edit({ do: 'set', key, value })} />
      {/each}
    </div>
    {#if hidden > 0}<p class="tiny dim">and {hidden} more</p>{/if}
    {#if siblings}<p class="small dim">These were written at the same time. Press one to choose it.</p>{/if}
  {:else if kind === 'counter'}
    <div class="beside">
      {#each [-1, 1] as by (by)}
        {@const label = by > 0 ? '+1' : '−1'}
        <Button aria-label="{label} {key}" onclick={() => (refused = edit({ do: 'increment', key, by }))}
          >{label}</Button
        >
      {/each}
      <!-- Behind the buttons, so that another digit doesn't move them. -->
      <b>{shown[0]}</b>
    </div>
  {:else if kind === 'text'}
    <TextInPlace
      board={{
        key,
        read: () => actions.textNow(key),
        atoms: () => actions.atomsNow(key),
        edit: (action) => actions.edit([action], ownEdition, { isShown: true }),
      }}
      snapshot={field}
      {caption}
      onfocus={() => actions.stayWith(key, ownEdition)}
    />
    {#if hidden > 0}
      <p class="tiny dim rest">
        Only the beginning is shown. This text has {hidden.toLocaleString('en')} more letters.
      </p>
    {/if}
  {:else}
    <Items {field} onedit={(action) => (refused = edit(action))} />
  {/if}
  {#if refused !== null}<p class="small alarm" role="alert">{refused}</p>{/if}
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
    border: 1px solid var(--mark);
    border-radius: var(--radius);
    background: var(--raised);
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
