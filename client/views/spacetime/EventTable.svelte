<script lang="ts">
  import type { TraceEvent } from '#src/node/trace/event.ts';
  import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
  import Button from '../../ui/Button.svelte';
  import Grid from '../../ui/Grid.svelte';
  import { clockLabel } from './clock.ts';
  import { labelOf } from './picture.ts';
  import { getHidden } from '../hidden-words.ts';
  import { shownEvent } from './shown-event.ts';

  /** Lists events, one page at a time: thousands of rows would freeze the tab. */
  interface Props {
    events: readonly TraceEvent[];
    start: Milliseconds;
    selected: TraceEvent | null;
    nameOf: (node: NodeId) => string;
    onselect: (event: TraceEvent) => void;
  }
  const { events, start, selected, nameOf, onselect }: Props = $props();
  const hidden = getHidden();

  const PAGE = 50;
  let page = $state(0);
  const lastPage = $derived(Math.max(0, Math.ceil(events.length / PAGE) - 1));
  const shownPage = $derived(Math.min(page, lastPage));
  const shown = $derived(events.slice(shownPage * PAGE, (shownPage + 1) * PAGE));
</script>

<section aria-label="The picture as a table">
  <div class="scroll">
    <Grid
      label="Events in the picture, by time"
      columns={['Event', 'What happened', 'Lamport'].map((name) => ({ id: name, name }))}
      rows={shown.map((event, i) => ({
        id: String(i),
        name: clockLabel(event.at - start, 1),
        cells: [
          { label: labelOf(event, nameOf) },
          { label: shownEvent(hidden(), event, nameOf) },
          { label: String(event.lamport) },
        ],
      }))}
      selected={selected ? [String(shown.indexOf(selected))] : []}
      onchoose={(row) => row !== null && onselect(shown[Number(row)]!)}
    >
      {#snippet mark({ label })}{label}{/snippet}
    </Grid>
  </div>
  <nav class="beside" aria-label="Pages of the table">
    <Button look="plain" disabled={shownPage === 0} onclick={() => (page = shownPage - 1)}>Earlier</Button>
    <span class="dim">
      {events.length === 0
        ? 'Nothing happened in this window.'
        : `${shownPage * PAGE + 1} to ${shownPage * PAGE + shown.length} of ${events.length}`}
    </span>
    <Button look="plain" disabled={shownPage === lastPage} onclick={() => (page = shownPage + 1)}>Later</Button>
  </nav>
</section>

<style>
  section {
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
  }

  .scroll {
    flex: 1;
    --side: var(--gap-4);
    overflow: auto;
    padding-inline: var(--side);
  }

  nav {
    justify-content: center;
  }
</style>
