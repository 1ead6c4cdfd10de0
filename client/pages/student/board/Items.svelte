<script lang="ts">
  import { MAX_POSITION, type BoardAction } from '#src/protocols/merge/edit.ts';
  import Button from '../../../ui/Button.svelte';
  import { drawnItem } from '../../../views/board/drawn-text.ts';
  import type { ShownField } from './view-model.ts';

  /** The items of a set or a list on the shared board. A student can add and remove them, and move those of a list. */
  interface Props {
    field: ShownField;
    /** Returns why the edit was refused, or null. */
    onedit: (action: BoardAction) => string | null;
  }
  const { field, onedit }: Props = $props();
  const { key } = $derived(field);
  const items = $derived(field.values.map(String));
  const isList = $derived(field.kind === 'list');

  let draft = $state('');
  let scrollBox: HTMLElement;
  /** Whether the student has added an item that isn't drawn yet. */
  let awaitsOwnItem = false;

  $effect(() => {
    void items;
    if (awaitsOwnItem) scrollBox.scrollTop = scrollBox.scrollHeight;
    awaitsOwnItem = false;
  });

  function add(event: SubmitEvent): void {
    event.preventDefault();
    const item = draft.trim();
    if (item === '') return;
    // `MAX_POSITION` is past the end of any list, so it appends.
    if (onedit(isList ? { do: 'insert', key, position: MAX_POSITION, item } : { do: 'add', key, item }) !== null)
      return;
    draft = '';
    awaitsOwnItem = isList;
  }

  function removeItem(item: string, position: number): void {
    onedit(isList ? { do: 'drop', key, position } : { do: 'remove', key, item });
  }
</script>

<!-- The input comes first and the items scroll in a box, so that others' items move nothing on the page. -->
<form class="flex-row" onsubmit={add}>
  <input class="in-place" aria-label="Add to {key}" placeholder="Another item…" autocomplete="off" bind:value={draft} />
  <Button type="submit">Add</Button>
</form>
<div class="items" bind:this={scrollBox}>
  <ul class:list={isList}>
    {#each items as item, n (isList ? n : item)}
      <li>
        <span>{drawnItem(item)}</span>
        <span class="do">
          {#if isList && n > 0}
            <button
              type="button"
              aria-label="Move {item} up"
              title="Up"
              onclick={() => onedit({ do: 'move', key, from: n, to: n - 1 })}>↑</button
            >
          {/if}
          <button
            type="button"
            aria-label="Take {item} out of {key}"
            title="Take it out"
            onclick={() => removeItem(item, n)}>×</button
          >
        </span>
      </li>
    {/each}
  </ul>
  {#if field.omittedCount > 0}<p class="tiny muted">and {field.omittedCount} more</p>{/if}
  {#if items.length === 0}<p class="small muted">There’s nothing here yet.</p>{/if}
</div>

<style>
  /* Half of a row shows at the edge, as a sign that there are more. */
  .items {
    height: 8rem;
    margin-top: var(--gap-1);
    overflow: hidden auto;
  }

  ul {
    display: flex;
    flex-wrap: wrap;
  }

  .list {
    display: grid;
    counter-reset: place;
  }

  li {
    display: flex;
    min-width: 0;
    align-items: baseline;
  }

  /* Keeps a stack of combining marks from covering the items around it. */
  li > span:first-child {
    overflow-y: clip;
  }

  .list li {
    justify-content: space-between;
    counter-increment: place;
  }

  .list li > span:first-child::before {
    content: counter(place) '. ';
    color: var(--text-muted);
  }

  .do {
    flex: none;
    display: flex;
  }

  button {
    width: 24px;
    height: 28px;
    color: var(--text-muted);
  }

  button:hover {
    color: var(--text);
  }

  @media (hover: hover) {
    button:not(:focus-visible) {
      opacity: 0;
    }

    li:hover button {
      opacity: 1;
    }
  }

  @media (pointer: coarse) {
    button {
      width: 32px;
      height: 36px;
    }
  }
</style>
