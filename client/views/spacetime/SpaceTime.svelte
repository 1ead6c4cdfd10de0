<script lang="ts">
  import { untrack } from 'svelte';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { LinkQueue } from '#src/lesson/observer/observed.ts';
  import Button from '../../ui/Button.svelte';
  import Choice from '../../ui/Choice.svelte';
  import Traffic from './Traffic.svelte';
  import Diagram from './Diagram.svelte';
  import EventDetails from './EventDetails.svelte';
  import EventTable from './EventTable.svelte';
  import { eventName } from './picture.ts';
  import { type SpaceTimeProps, SpaceTimeView } from './space-time.svelte.ts';
  import { getHidden } from '../hidden-words.ts';
  import { eventText } from './event-text.ts';

  /** Shows a class's trace in three tabs: as a space-time (Lamport) diagram, as a table, and as traffic charts. */
  interface Props extends SpaceTimeProps {
    /** What waits to be sent on each link. Null in a replay, because queues aren't recorded. */
    queues: readonly LinkQueue[] | null;
    /** Looks up the name of a node that has left. */
    formerNameOf?: ((id: NodeId) => string | undefined) | undefined;
    /** In a large class, only these nodes have a line, until somebody asks for all. */
    subset?: { readonly title: string; readonly nodes: SpaceTimeProps['nodes'] } | null;
  }
  const { subset = null, queues, nodes, formerNameOf, ...rest }: Props = $props();
  const wordsHiddenByTeacher = getHidden();
  let showsAll = $state(false);
  const diagramProps = $derived({ ...rest, nodes: subset === null || showsAll ? nodes : subset.nodes });
  /** `traceVersion` is 0 while the trace is empty. */
  const { traceIndex, traceVersion, now, selected } = $derived(rest);
  const view = new SpaceTimeView(() => diagramProps);

  const TABS = [
    { value: 'time', name: 'Time' },
    { value: 'events', name: 'Events' },
    { value: 'traffic', name: 'Traffic' },
  ] as const;
  let tab = $state<(typeof TABS)[number]['value']>('time');
  function showTab(newTab: typeof tab): void {
    tab = newTab;
    // The table stops following new events, because nobody can read rows that keep moving.
    if (newTab === 'events') view.followPresent(false);
  }

  const nameOf = (id: NodeId): string => nodes.find((node) => node.id === id)?.name ?? formerNameOf?.(id) ?? id;

  const hasWidth = $derived(view.width > 0);
  // Scrolls the diagram to an event that was selected elsewhere on the page.
  $effect(() => {
    const event = selected;
    if (hasWidth && event !== null) untrack(() => view.bringIntoView(event));
  });

  const caption = $derived.by(() => {
    if (selected === null) {
      const { messageCount, arrows } = view.picture;
      if (arrows.length < messageCount) return `One in ${Math.round(messageCount / arrows.length)} messages is drawn.`;
      if (arrows.some(({ fate }) => fate === 'lost')) return 'A message that ends in a cross was lost.';
      return arrows.some(({ carries }) => carries.tone) ? 'Edits are blue, and the election is pink.' : '';
    }
    return 'Bold: what could have caused it. Faint: what it knew nothing of.';
  });
</script>

{#snippet tool(label: string, shortcutKey: string, symbol: string, act: () => void)}
  <Button look="plain" aria-label={label} title="{label} ({shortcutKey})" onclick={act}>{symbol}</Button>
{/snippet}

<section class="spacetime" aria-label="Space and time">
  <header class="flex-row wrap">
    <Choice label="What has happened" options={TABS} chosen={tab} onchoose={showTab} />
    {#if tab !== 'traffic' && traceVersion > 0}
      <div class="flex-row" role="toolbar" aria-label="The space-time diagram">
        {@render tool('Previous event', ',', '‹', () => view.stepToEvent(-1))}
        {@render tool('Next event', '.', '›', () => view.stepToEvent(1))}
        {@render tool('Less detail', '−', '−', () => view.zoomInBySteps(-1))}
        {@render tool('More detail', '+', '+', () => view.zoomInBySteps(1))}
      </div>
      {#if tab === 'time' && caption !== ''}<p class="muted">{caption}</p>{/if}
      {#if subset !== null}
        <Button look="plain" onclick={() => (showsAll = !showsAll)}>
          {showsAll ? `Only ${subset.title}` : `Show all ${nodes.length}`}
        </Button>
      {/if}
      {#if !view.isFollowingPresent}
        <Button look="plain" onclick={() => view.followPresent(true)}>Back to now</Button>
      {/if}
    {/if}
  </header>
  <!-- The traffic tab is hidden rather than removed, so that it keeps the queue sizes that it has seen. -->
  <div class="rest" hidden={tab !== 'traffic'}><Traffic {traceIndex} {now} {queues} {nameOf} /></div>
  {#if traceVersion === 0 && tab !== 'traffic'}
    <p class="nothing muted">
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
      {nameOf}
      announcement={selected
        ? `${eventName(selected, nameOf)} ${eventText(wordsHiddenByTeacher(), selected, nameOf)}`
        : ''}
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
    border-bottom: 1px solid var(--border-subtle);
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
