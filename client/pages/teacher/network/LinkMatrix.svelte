<script lang="ts">
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { ClassMoment } from '#src/lesson/observer/class-moment.ts';
  import Grid from '../../../ui/Grid.svelte';
  import { lookOfDirection } from '../../../views/marks/link-look.ts';
  import { nodesForTable, SELECT_FIRST_HINT } from '../table-limit.ts';
  import { drawnMesh } from '../../../views/mesh/drawn-mesh.ts';
  import { ruleWords } from '../../../views/words/rule-words.ts';
  import type { LinkDirection } from '../../../views/stage/stage-state.svelte.ts';
  import type { NetworkTools } from './network-tools.svelte.ts';

  /**
   * The mesh as an adjacency matrix. A cell is one direction of a link: it shows the fault that the teacher has put on
   * that direction or, if there is none (`clear`), the link's state.
   */
  interface Props {
    networkTools: NetworkTools;
    classMoment: ClassMoment;
  }
  const { networkTools, classMoment }: Props = $props();

  const SYMBOLS: Readonly<Record<string, string>> = {
    open: '●',
    relayed: '◇',
    connecting: '◌',
    closed: '–',
    cut: '×',
    blackhole: '◉',
    lossy: '⌁',
    slow: '⋯',
    garbled: '≈',
    // In a partial mesh, most pairs of nodes have no link.
    'no neighbours': '',
  };
  const { selection } = $derived(networkTools);
  const nodes = $derived(nodesForTable(classMoment.nodes, selection.nodes));
  const selectedKeys = $derived(new Set(selection.directions.map(directionKey)));
  /** Each direction's state as its sender reports it (`ends`), or `relayed` if the link goes through the server. */
  const linkStatesByKey = $derived(
    new Map(
      drawnMesh(classMoment).links.flatMap(({ a, b, ends, look }) => [
        [directionKey({ from: a, to: b }), look === 'relayed' ? look : ends.a] as const,
        [directionKey({ from: b, to: a }), look === 'relayed' ? look : ends.b] as const,
      ]),
    ),
  );
  const rows = $derived(
    nodes.map((from) => ({
      id: from.id,
      name: from.name,
      title: `${from.name} → everyone`,
      cells: nodes.map((to) => {
        if (from === to) return null;
        const direction = { from: from.id, to: to.id };
        const rule = networkTools.ruleOf(direction);
        const look = lookOfDirection(rule);
        const symbolName = look === 'clear' ? (linkStatesByKey.get(directionKey(direction)) ?? 'no neighbours') : look;
        const words = look === 'clear' ? symbolName : ruleWords(rule);
        const label = `${from.name} to ${to.name}: ${words}`;
        return { look, symbolName, words, label, isSelected: selectedKeys.has(directionKey(direction)) };
      }),
    })),
  );

  function directionKey({ from, to }: { readonly from: string; readonly to: string }): string {
    return `${from} ${to}`;
  }

  /** Selects the directions of a cell, or of a whole row or column. Null stands for all senders, or all receivers. */
  function selectCells(sender: NodeId | null, receiver: NodeId | null): void {
    const directions = nodes.flatMap(({ id: from }) =>
      nodes.flatMap(({ id: to }): LinkDirection[] =>
        from !== to && (sender ?? from) === from && (receiver ?? to) === to ? [{ from, to }] : [],
      ),
    );
    const nameOf = (id: NodeId | null) => nodes.find((node) => node.id === id)?.name;
    const title = `${nameOf(sender) ?? 'Everyone'} → ${nameOf(receiver) ?? 'everyone'}`;
    if (directions.length > 1) selection.selectDirections(title, directions);
    else if (directions[0]) selection.selectLink(directions[0]);
  }
</script>

<section>
  <p class="tiny muted legend-items">
    <span>Rows send, columns receive. Choose a cell, or a name for all of its ways.</span>
    <span>● open</span> <span>◇ relayed by the server</span> <span>◌ connecting</span>
    <span>– closed</span> <span>× cut</span>
    <span>◉ black hole</span> <span>⌁ lossy</span> <span>⋯ slow</span>
    <span>≈ doubles, swaps or damages</span>
  </p>
  {#if nodes.length === 0}
    <p>{SELECT_FIRST_HINT}</p>
  {:else}
    <Grid
      label="The mesh as a table"
      columns={nodes.map(({ id, name }) => ({ id, name, title: `Everyone → ${name}` }))}
      {rows}
      selected={selection.nodes}
      cellKind="nodes"
      onchoose={selectCells}
    >
      {#snippet mark({ look, symbolName, words }, isRoomy)}
        <span class={look}>{SYMBOLS[symbolName]}</span>
        {#if isRoomy && look !== 'clear' && look !== 'cut'}
          <span class="tiny truncate {look}">{words}</span>
        {/if}
      {/snippet}
    </Grid>
  {/if}
</section>

<style>
  .truncate {
    display: block;
  }

  .clear {
    color: var(--text-muted);
  }

  .cut,
  .blackhole,
  .lossy,
  .garbled {
    color: var(--alarm);
  }
</style>
