<script lang="ts">
  import type { ClassViewProps } from '../lab-view.ts';
  import Grid from '../../../../ui/Grid.svelte';
  import NodeDisc from '../../../../views/marks/NodeDisc.svelte';
  import VerdictMark from '../../../../views/marks/VerdictMark.svelte';
  import { nodesForTable, SELECT_FIRST_HINT } from '../../table-limit.ts';
  import { drawnMesh } from '../../../../views/mesh/drawn-mesh.ts';
  import { beliefSummary, beliefTable } from './belief-table.ts';

  /** The failure detectors of the whole class, as a table: each row has one node's verdicts on the others. */
  const { classSnapshot, snapshot, selection }: ClassViewProps = $props();
  const nodes = $derived(nodesForTable(snapshot.nodes, selection.nodes));
  const partitionSides = $derived(drawnMesh(classSnapshot.classMoment).groups);
  const table = $derived(beliefTable(nodes, snapshot.beliefs, partitionSides));
  /** A cell is highlighted if its verdict is wrong. */
  const hasMistakes = $derived(table.rows.some(({ cells }) => cells.some((cell) => cell?.isHighlighted)));
</script>

<section>
  {#if nodes.length === 0}
    <p>{SELECT_FIRST_HINT}</p>
  {:else}
    <p data-testid="belief-summary" role="status">{beliefSummary(table)}</p>
    <p class="tiny muted legend-items">
      <span>Rows believe, columns are believed of.</span>
      <span><VerdictMark verdict="alive" /> alive</span>
      <span><VerdictMark verdict="suspect" /> suspected</span>
      <span><VerdictMark verdict="dead" /> dead</span>
      {#if hasMistakes}<span><i></i> false</span>{/if}
    </p>
    <Grid label="Who believes whom dead" {...table} selected={selection.nodes} cellKind="nodes">
      <!-- Only the cells of the last row have a `look`: the node's true state. -->
      {#snippet mark({ verdict, look })}
        {#if look}
          <NodeDisc {look} size={18} />
        {:else if verdict === 'tie'}
          ½
        {:else if verdict}
          <VerdictMark {verdict} />
        {/if}
      {/snippet}
    </Grid>
  {/if}
</section>

<style>
  [role='status'] {
    font-size: var(--size-large);
    font-weight: 600;
    line-height: 1.25;
  }

  i {
    width: 14px;
    height: 14px;
    border: 1.5px solid var(--alarm);
  }
</style>
