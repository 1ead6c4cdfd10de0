<script lang="ts">
  import type { TraceEvent } from '#src/node/trace/event.ts';
  import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
  import Button from '../../ui/Button.svelte';
  import { formatElapsed } from './time-axis.ts';
  import { eventName } from './picture.ts';
  import { getHidden } from '../hidden-words.ts';
  import { eventText } from './event-text.ts';

  /** The events of the space-time diagram as a table, one page at a time: thousands of rows would freeze the tab. */
  interface Props {
    events: readonly TraceEvent[];
    /** The time at which the recording begins. Times are shown relative to it. */
    start: Milliseconds;
    selected: TraceEvent | null;
    nameOf: (node: NodeId) => string;
    onselect: (event: TraceEvent) => void;
  }
  const { events, start, selected, nameOf, onselect }: Props = $props();
  const wordsHiddenByTeacher = getHidden();

  const PAGE_SIZE = 50;
  let requestedPage = $state(0);
  const lastPage = $derived(Math.max(0, Math.ceil(events.length / PAGE_SIZE) - 1));
  const currentPage = $derived(Math.min(requestedPage, lastPage));
  const pageEvents = $derived(events.slice(currentPage * PAGE_SIZE, (currentPage + 1) * PAGE_SIZE));
</script>

<section aria-label="The picture as a table">
  <div class="scroll-x">
    <table aria-label="Events in the picture, by time">
      <thead><tr><th>Time</th><th>Event</th><th>What happened</th><th>Lamport</th></tr></thead>
      <tbody>
        {#each pageEvents as event (event)}
          <tr class={{ selected: event === selected }}>
            <td class="mono">{formatElapsed(event.at - start, 1)}</td>
            <th scope="row">
              <button type="button" aria-pressed={event === selected} onclick={() => onselect(event)}>
                {eventName(event, nameOf)}
              </button>
            </th>
            <td>{eventText(wordsHiddenByTeacher(), event, nameOf)}</td>
            <td class="mono">{event.lamport}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  <nav class="flex-row" aria-label="Pages of the table">
    <Button look="plain" disabled={currentPage === 0} onclick={() => (requestedPage = currentPage - 1)}>Earlier</Button>
    <span class="muted">
      {events.length === 0
        ? 'Nothing happened in this window.'
        : `${currentPage * PAGE_SIZE + 1} to ${currentPage * PAGE_SIZE + pageEvents.length} of ${events.length}`}
    </span>
    <Button look="plain" disabled={currentPage === lastPage} onclick={() => (requestedPage = currentPage + 1)}>
      Later
    </Button>
  </nav>
</section>

<style>
  section {
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
  }

  .scroll-x {
    flex: 1;
    overflow: auto;
    padding-inline: var(--gap-4);
  }

  table {
    border-collapse: collapse;
    font-size: var(--size-small);
  }

  th,
  td {
    padding-inline: var(--gap-2);
    border-bottom: 1px solid var(--border-subtle);
    text-align: start;
    white-space: nowrap;
  }

  button {
    min-height: 28px;
    text-decoration: underline 1px;
  }

  .selected {
    background: var(--surface-sunken);
  }

  nav {
    justify-content: center;
  }
</style>
