<script lang="ts">
  import { untrack } from 'svelte';
  import type { Edit } from '#src/protocols/merge/edit.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import Button from '../../../../ui/Button.svelte';
  import type { AuthorOf } from '../../../../views/board/authors.ts';
  import type { ResultRow } from '../../../../views/board/comparison/result-row.ts';
  import { ShownCrdt } from './shown-crdt.svelte.ts';

  /**
   * Lets the teacher add a student's own CRDT to the comparison of merge engines. Students write these CRDTs and offer
   * them to the class. No code runs before the teacher has chosen it.
   */
  interface Props {
    /** The source code of each offered CRDT, by its author. */
    offers: ReadonlyMap<NodeId, string>;
    /** The edits that the comparison shows, in causal order. */
    edits: readonly Edit[];
    authorOf: AuthorOf;
    /** The chosen CRDT's result, or null if none is chosen. */
    row: ResultRow | null;
  }
  let { offers, edits, authorOf, row = $bindable() }: Props = $props();

  /** More offers than this go into a menu. */
  const MAX_BUTTONS = 3;

  /** The code stays as it was when the teacher chose it, even if its author offers another. */
  let chosen = $state.raw<{ readonly node: NodeId; readonly code: string; readonly crdt: ShownCrdt } | null>(null);
  const titleOf = (node: NodeId) => `${authorOf(node)!.name}’s CRDT`;
  const selectableAuthors = $derived(
    [...offers].flatMap(([node, code]) => (node === chosen?.node && code === chosen.code ? [] : node)),
  );
  const labelOf = (node: NodeId) => (node === chosen?.node ? 'Show its new version' : `Show ${titleOf(node)}`);

  function choose(node: NodeId): void {
    const code = offers.get(node);
    if (code !== undefined) chosen = { node, code, crdt: new ShownCrdt(code) };
  }

  $effect(() => {
    if (chosen && !offers.has(chosen.node)) chosen = null;
  });

  $effect(() => {
    const crdt = chosen?.crdt;
    return () => crdt?.stop();
  });

  $effect(() => {
    row = chosen && offers.has(chosen.node) ? chosen.crdt.rowOf(titleOf(chosen.node), authorOf) : null;
    return () => (row = null);
  });

  $effect(() => {
    const [crdt, currentEdits] = [chosen?.crdt, edits];
    untrack(() => crdt?.setEdits(currentEdits));
  });
</script>

{#if chosen}<Button aria-pressed="true" onclick={() => (chosen = null)}>Hide {titleOf(chosen.node)}</Button>{/if}
{#if selectableAuthors.length <= MAX_BUTTONS}
  {#each selectableAuthors as node (node)}<Button onclick={() => choose(node)}>{labelOf(node)}</Button>{/each}
{:else}
  <select
    aria-label="Show a student’s CRDT"
    onchange={({ currentTarget: menu }) => {
      choose(menu.value as NodeId);
      menu.value = '';
    }}
  >
    <option value="">Show a student’s CRDT…</option>
    {#each selectableAuthors as node (node)}<option value={node}>{labelOf(node)}</option>{/each}
  </select>
{/if}

<style>
  select {
    min-height: max(36px, var(--min-control-size));
    padding-inline: var(--gap-2);
    font: inherit;
  }
</style>
