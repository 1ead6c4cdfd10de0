<script lang="ts">
  import { untrack } from 'svelte';
  import type { CompareOptions } from '#src/protocols/merge/comparison/comparison.ts';
  import type { Edit } from '#src/protocols/merge/edit.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import Button from '../../../ui/Button.svelte';
  import type { AuthorOf } from '../authors.ts';
  import type { MoreRows } from '../comparison/result-row.ts';
  import { ShownCrdt } from './shown-crdt.svelte.ts';

  /** Lets the teacher choose one of the CRDTs that students have offered. No code runs before that. */
  interface Props {
    /** The code by its author. */
    offers: ReadonlyMap<NodeId, string>;
    /** The edits that the comparison shows, in causal order. */
    edits: readonly Edit[];
    wasShared: CompareOptions['wasShared'];
    authorOf: AuthorOf;
    /** Gets the rows for the comparison, or null if no CRDT is shown. */
    onrows: (rowsOf: ((folds: boolean) => MoreRows) | null) => void;
  }
  const { offers, edits, wasShared, authorOf, onrows }: Props = $props();

  /** More offers than this go into a menu. */
  const MAX_BUTTONS = 3;

  /** The code stays as it was when the teacher chose it, even if its author offers another. */
  let chosen = $state.raw<{ readonly node: NodeId; readonly code: string; readonly crdt: ShownCrdt } | null>(null);
  const titleOf = (node: NodeId) => `${authorOf(node)!.name}’s CRDT`;
  const choices = $derived(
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
    if (!chosen) return;
    const { node, crdt } = chosen;
    untrack(() =>
      onrows((folds) => (field) => [
        crdt.rowOf(titleOf(node), field, authorOf, wasShared ? { folds, wasShared } : { folds }),
      ]),
    );
    return () => {
      crdt.stop();
      onrows(null);
    };
  });

  $effect(() => {
    const [crdt, shown] = [chosen?.crdt, edits];
    untrack(() => crdt?.show(shown));
  });
</script>

{#if chosen}<Button aria-pressed="true" onclick={() => (chosen = null)}>Hide {titleOf(chosen.node)}</Button>{/if}
{#if choices.length <= MAX_BUTTONS}
  {#each choices as node (node)}<Button onclick={() => choose(node)}>{labelOf(node)}</Button>{/each}
{:else}
  <select
    aria-label="Show a student’s CRDT"
    onchange={({ currentTarget: menu }) => {
      choose(menu.value as NodeId);
      menu.value = '';
    }}
  >
    <option value="">Show a student’s CRDT…</option>
    {#each choices as node (node)}<option value={node}>{labelOf(node)}</option>{/each}
  </select>
{/if}

<style>
  select {
    min-height: max(36px, var(--finger));
    padding-inline: var(--gap-2);
    font: inherit;
  }
</style>
