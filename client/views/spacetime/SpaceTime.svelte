<script lang="ts">
  import { untrack } from 'svelte';
  import { MAX_CLOCK_ENTRIES } from '#src/node/clocks/vector-clock.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { LinkQueue } from '#src/lesson/observer/observed.ts';
  import Button from '../../ui/Button.svelte';
  import Choice from '../../ui/Choice.svelte';
  import Traffic from './Traffic.svelte';
  import Diagram from './Diagram.svelte';
  import EventDetails from './EventDetails.svelte';
  import EventTable from './EventTable.svelte';
  import { eventLabel } from './picture.ts';
  import { type SpaceTimeProps, SpaceTimeView } from './space-time.svelte.ts';
  import { getHidden } from '../hidden-words.ts';
  import { eventText } from './event-text.ts';

  /**
   * The panel that shows a class's recorded events (its trace), in three tabs: as a space-time (Lamport) diagram, as a
   * table, and as charts of the traffic.
   */
  interface Props extends SpaceTimeProps {
    /** What waits to be sent on each link. Null in a replay, because queues aren't recorded. */
    queues: readonly LinkQueue[] | null;
    /** In a large class, only these nodes have a line, until somebody asks for all. */
    subset?: { readonly title: string; readonly nodes: SpaceTimeProps['nodes'] } | null;
  }
  const { subset = null, queues, nodes, ...rest }: Props = $props();
  const hidden = getHidden();
  let showsAll = $state(false);
  const diagramProps = $derived({ ...rest, nodes: subset === null || showsAll ? nodes : subset.nodes });
  const { traceIndex, traceVersion, now, selected, secondSelected = null } = $derived(rest);
  const view = new SpaceTimeView(() => diagramProps);

  const TABS = [
    { value: 'time', name: 'Time' },
    { value: 'events', name: 'Events' },
    { value: 'traffic', name: 'Traffic' },
  ] as const;
  let tab = $state<(typeof TABS)[number]['value']>('time');
  function showTab(newTab: typeof tab): void {
    tab = newTab;
    // Nobody can read rows that keep moving.
    if (newTab === 'events') view.follow(false);
  }

  const nameOf = (id: NodeId): string => nodes.find((node) => node.id === id)?.name ?? id;

  const isMeasured = $derived(view.width > 0);
  let panel = $state<HTMLElement>();
  // Brings events that were selected elsewhere into the picture.
  $effect(() => {
    const events = [selected, secondSelected].filter((event) => event !== null);
    if (isMeasured && events.length > 0) untrack(() => view.bringIntoView(events));
    if (secondSelected === null) return;
    tab = 'time';
    // On a phone, the diagram is further down.
    panel?.scrollIntoView({ block: 'nearest' });
  });

  const caption = $derived.by(() => {
    if (selected === null) {
      if (subset !== null && !showsAll) return `${subset.title}. Select another node to see theirs.`;
      const { messageCount, arrows } = view.picture;
      if (arrows.length < messageCount) return `One in ${Math.round(messageCount / arrows.length)} messages is drawn.`;
      return arrows.some(({ isLost }) => isLost) ? 'A message that ends in a cross was lost.' : '';
    }
    if (secondSelected === null) return 'Bold: what could have caused it. Faint: what it knew nothing of.';
    const order = traceIndex.causality.order(selected, secondSelected);
    const [a, b] = [selected, secondSelected].map((event) => eventLabel(event, nameOf));
    // A vector clock of the maximum size may have dropped entries, so it can't prove that events are concurrent.
    if (order === 'concurrent' && Object.keys(secondSelected.vector).length >= MAX_CLOCK_ENTRIES)
      return `${a} and ${b} seem concurrent. In a class this large, the page may have missed a message between them.`;
    if (order === 'concurrent') return `${a} and ${b} are concurrent: neither could know of the other.`;
    return order === 'before' ? `${a} happened before ${b}.` : `${b} happened before ${a}.`;
  });
</script>

{#snippet tool(label: string, key: string, symbol: string, act: () => void)}
  <Button look="plain" aria-label={label} title="{label} ({key})" onclick={act}>{symbol}</Button>
{/snippet}

<section class="spacetime" aria-label="Space and time" bind:this={panel}>
  <header class="beside wrap">
    <Choice label="What has happened" options={TABS} chosen={tab} onchoose={showTab} />
    {#if tab !== 'traffic' && traceVersion > 0}
      <div class="beside" role="toolbar" aria-label="The space-time diagram">
        {@render tool('Previous event', ',', '‹', () => view.step(-1))}
        {@render tool('Next event', '.', '›', () => view.step(1))}
        {@render tool('Less detail', '−', '−', () => view.zoomBy(-1))}
        {@render tool('More detail', '+', '+', () => view.zoomBy(1))}
      </div>
      {#if tab === 'time' && caption !== ''}<p class="dim">{caption}</p>{/if}
      {#if subset !== null}
        <Button look="plain" onclick={() => (showsAll = !showsAll)}>
          {showsAll ? `Only ${subset.title}` : `Show all ${nodes.length}`}
        </Button>
      {/if}
      {#if !view.isFollowing}
        <Button look="plain" onclick={() => view.follow(true)}>Back to now</Button>
      {/if}
    {/if}
  </header>
  <!-- The traffic tab is hidden rather than removed, so that it keeps the queue sizes that it has seen. -->
  <div class="rest" hidden={tab !== 'traffic'}><Traffic {traceIndex} {now} {queues} {nameOf} /></div>
  {#if traceVersion === 0 && tab !== 'traffic'}
    <p class="nothing dim">
      Nothing has happened yet. Each node will be a line here, and each message an arrow from one line to another.
    </p>
  {:else if tab === 'events'}
    <EventTable
      events={view.events}
      start={view.recordedPeriod.from}
      {selected}
      {nameOf}
      onselect={(event) => view.select(event)}
    />
  {:else if tab === 'time'}
    <Diagram
      {...diagramProps}
      {view}
      announcement={selected ? `${eventLabel(selected, nameOf)} ${eventText(hidden(), selected, nameOf)}` : ''}
    />
  {/if}
  {#if selected !== null && tab !== 'traffic'}
    <EventDetails event={selected} start={view.recordedPeriod.from} {nameOf} onclose={() => view.select(null)} />
  {/if}
</section>

<style>
  .spacetime {
    height: 100%;
    min-height: 0;
    display: flex;
    flex-direction: column;
  }

  header {
    flex: none;
    gap: 0 var(--gap-4);
    padding-inline: var(--gap-2);
    border-bottom: 1px solid var(--line);
  }

  header p {
    flex: 1 1 14rem;
    padding-inline-start: var(--gap-3);
  }

  header > :global(button) {
    margin-inline-start: auto;
  }

  [role='toolbar'] {
    gap: 0;
    font-size: 1.4rem;
  }

  .rest:not([hidden]) {
    flex: 1;
    min-height: 0;
  }

  .nothing {
    max-width: 60ch;
    padding: var(--gap-3) var(--gap-4);
  }

  @media (max-width: 899px) {
    .spacetime {
      font-size: var(--size-small);
    }
  }
</style>
