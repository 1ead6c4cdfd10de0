<script lang="ts">
  import { scrollable } from '../../ui/scrollable.ts';
  import type { IntentId } from '#src/merge/intent.ts';
  import EditBar from './EditBar.svelte';
  import LedgerList from './LedgerList.svelte';
  import Pane from './Pane.svelte';
  import type { BoardActions, LedgerLine, OpenBoard } from './picture.ts';

  /** The board by each way of merging, side by side, and what happened to each edit. */
  interface Props {
    view: OpenBoard;
    actions: BoardActions;
  }
  const { view, actions }: Props = $props();
  const { picture } = $derived(view);
  const { engines } = $derived(picture);
  const fields = $derived(engines[0]?.fields ?? []);

  let selected = $state.raw<readonly IntentId[]>([]);

  function select({ intent, by }: Pick<LedgerLine, 'intent' | 'by'>): void {
    selected = selected[0] === intent ? [] : by === null ? [intent] : [intent, by];
  }

  function selectLost(engine: (typeof engines)[number]['name'], intent: IntentId): void {
    actions.focusOn({ engine, fate: 'lost' });
    select({ intent, by: null });
  }
</script>

<svelte:window
  onkeydown={(event) => {
    if (event.key === 'Escape' && !event.defaultPrevented) selected = [];
  }}
/>

<div class="board">
  {#if view.lacks !== null}<p class="small lacks">{view.lacks}</p>{/if}
  <div class="bar"><EditBar {fields} onedit={(deed) => actions.edit([deed])} /></div>
  <h2 class="unseen">The board, by each way of merging</h2>
  <div
    class="panes scroll"
    {@attach scrollable}
    style:--panes={engines.length}
    style:grid-template-rows="auto {'auto '.repeat(fields.length)} minmax(0, 1fr)"
  >
    {#each engines as engine (engine.name)}
      <Pane {engine} {actions} {selected} onselect={(intent) => selectLost(engine.name, intent)} />
    {/each}
  </div>
  <div class="below">
    <LedgerList {picture} {selected} onfocus={(focus) => actions.focusOn(focus)} onselect={select} />
  </div>
</div>

<style>
  .board {
    display: flex;
    flex-direction: column;
  }

  .lacks {
    padding: var(--gap-2) var(--gap-5);
    border-bottom: 1px solid var(--line);
    background: var(--sunk);
  }

  .bar {
    padding: var(--gap-2) var(--gap-5);
    border-block: 1px solid var(--line);
  }

  .panes {
    flex: 1 0 auto;
    display: grid;
    grid-template-columns: repeat(var(--panes), minmax(0, 1fr));
    overflow-x: auto;
    /* What changes in the panes lays out nothing but them. */
    contain: layout paint style;
  }

  .below {
    padding: var(--gap-3) var(--gap-5) var(--gap-5);
    border-top: 1px solid var(--line);
  }

  /* This page's sections have margins, but the board's container already has some. */
  .below > :global(section) {
    padding: 0;
  }

  @media (max-width: 1199px) {
    .panes {
      grid-template-columns: repeat(var(--panes), min(76vw, 17rem));
      scroll-snap-type: x proximity;
    }
  }
</style>
