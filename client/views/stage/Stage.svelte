<script lang="ts">
  import { onDestroy, type Snippet, untrack } from 'svelte';
  import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
  import type { ClassSnapshot } from '../../session/observer/class-view.svelte.ts';
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import AfterFrames from '../../ui/AfterFrames.svelte';
  import { linkKey } from '../mesh/drawn-parts.ts';
  import { type DrawnMesh, drawnMesh, NEW_NODES_PER_FRAME, nodesForDiagram } from '../mesh/drawn-mesh.ts';
  import MeshLegend from '../mesh/MeshLegend.svelte';
  import { flightsIn, type FlightCounts } from '../mesh/flights/flight-source.ts';
  import SpaceTime from '../spacetime/SpaceTime.svelte';
  import { setElectionWatch } from './raft-checks/election-context.ts';
  import { ElectionWatch } from './raft-checks/election-watch.ts';
  import ElectionProblems from './raft-checks/ElectionProblems.svelte';
  import MeshArea from './MeshArea.svelte';
  import type { StageTools } from './stage-tools.ts';
  import type { StageState } from './stage-state.svelte.ts';

  /**
   * The main area of a page that shows the whole class: the picture of its nodes and links, above its space-time
   * diagram. The class may be live or recorded.
   */
  interface Props {
    /** For screen readers. */
    label: string;
    classSnapshot: ClassSnapshot;
    /** Returns the time for which messages in flight are drawn. Null if they aren't animated. */
    animationTime: (() => Milliseconds) | null;
    /** The lab or question that is open. */
    activity: TeacherActivityView | null;
    /** The nodes, links and events that the viewer has selected. */
    pageState: StageState;
    /** The teacher's tools for injecting faults. Null if the viewer can't change the network. */
    tools?: StageTools | null;
    /** Lies over the top of the picture. */
    toolbar?: Snippet;
    /** Replaces the picture: a table, or a lab's own view. */
    view?: Snippet | null;
    /** Replaces the picture, such as with a lab's question or the live class. */
    cover?: Snippet | null;
    /** A recording's playback controls, between the picture and the diagram. */
    playback?: Snippet;
    /** By default, a cover takes the diagram's place, too. */
    hasDiagram?: boolean;
    /** The nodes that the diagram begins with. By default, that's all of them, unless the class is too large. */
    inFocus?: { readonly title: string; readonly ids: readonly NodeId[] } | null;
  }
  const props: Props = $props();
  const { label, classSnapshot, activity, pageState } = $derived(props);
  const { tools = null, toolbar, view = null, cover = null, playback, inFocus = null } = $derived(props);
  const hasDiagram = $derived(props.hasDiagram ?? cover === null);
  const { classMoment, traceIndex, version, queues } = $derived(classSnapshot);

  /**
   * Checks Raft's invariants. It's created here and not in a view, because views are removed whenever a lab's question
   * covers the stage, and a new checker would have to read all election events again. `traceIndex` never changes.
   */
  const electionWatch = new ElectionWatch(untrack(() => traceIndex));
  setElectionWatch(electionWatch);
  electionWatch.start();
  onDestroy(() => electionWatch.stop());

  /** A link counts as in use for this long after a message, so one with a heartbeat every second stays visible. */
  const LINK_ACTIVE_MS = 1_500;

  /** The name of the lab that is being played, which is also the name of its protocol. Null if none is. */
  const runningLab = $derived(activity !== null && activity.groups.length > 0 ? activity.name : null);
  /** The keys of the links that the lab is using. In a large group only these are drawn, as all would be a tangle. */
  const activeLinkKeys = $derived.by(() => {
    // `traceIndex` isn't reactive, but `version` increases when it changes.
    void version;
    if (runningLab === null) return new Set<string>();
    const flights = traceIndex.flightsDuring(classMoment.at - LINK_ACTIVE_MS, classMoment.at);
    return new Set(flights.flatMap(({ protocol, from, to }) => (protocol === runningLab ? linkKey(from, to) : [])));
  });
  const mesh = $derived(drawnMesh(classMoment, activity, activeLinkKeys));
  /** A large class is drawn over several frames: first the page, then the picture, its nodes, and last the diagram. */
  const framesToFill = $derived(Math.floor(mesh.nodes.length / NEW_NODES_PER_FRAME));
  /** The messages to animate along the links: only the lab's, if one is being played. */
  const flightSource = $derived(props.animationTime && flightsIn(traceIndex, props.animationTime, runningLab));
  const { selection } = $derived(pageState);
  const selectedEventNodes = $derived(
    [pageState.selectedEvent, pageState.conflictingEvent].flatMap((event) => event?.node ?? []),
  );
  /** The nodes that the diagram shows. Null if it shows all. */
  const diagramSubset = $derived.by(() => {
    if (inFocus === null) return nodesForDiagram(mesh, activity, selection.nodes, selectedEventNodes);
    const ids = [...new Set([...inFocus.ids, ...selectedEventNodes])];
    return { title: inFocus.title, nodes: ids.flatMap((id) => mesh.nodes.find((node) => node.id === id) ?? []) };
  });
  /** The height of the toolbar and the election problems, which cover the top of the picture. */
  let topInsetPx = $state(0);
</script>

{#snippet legend(shownMesh: DrawnMesh, flightCounts: FlightCounts | null)}
  <MeshLegend mesh={shownMesh} {flightCounts} />
{/snippet}

<section class="stage" class:covered={!hasDiagram} aria-label="The class">
  {#if cover}
    <div class="cover">{@render cover()}</div>
  {:else}
    <div class="picture" class:with-view={view !== null}>
      <div class="over" bind:offsetHeight={topInsetPx}>
        {@render toolbar?.()}
        <Boundary what="the election’s problems">
          <ElectionProblems
            watch={electionWatch}
            {version}
            {classMoment}
            onshow={(events) => pageState.showInDiagram(events)}
          />
        </Boundary>
      </div>
      {#if view}
        <div class="view scroll-x">{@render view()}</div>
      {:else}
        <AfterFrames frames={Math.min(1, framesToFill)}>
          {@const outlinedNodes = diagramSubset !== null && runningLab !== null ? diagramSubset.nodes : []}
          <Boundary what="the mesh">
            <MeshArea {label} {mesh} {flightSource} {pageState} {tools} {topInsetPx} {outlinedNodes} {legend} />
          </Boundary>
        </AfterFrames>
      {/if}
    </div>
  {/if}
  {@render playback?.()}
  {#if hasDiagram}
    <div class="time">
      <AfterFrames frames={2 * framesToFill}>
        <Boundary what="the space-time diagram">
          <SpaceTime
            {traceIndex}
            traceVersion={version}
            nodes={mesh.nodes}
            formerNameOf={classSnapshot.formerNameOf}
            subset={diagramSubset}
            now={classMoment.at}
            {queues}
            selected={pageState.selectedEvent}
            secondSelected={pageState.conflictingEvent}
            selectedNode={selection.nodes[0] ?? null}
            onselect={(event) => pageState.selectEvent(event)}
            onselectnode={(id) => selection.selectNode(id)}
          />
        </Boundary>
      </AfterFrames>
    </div>
  {/if}
</section>

<style>
  .stage {
    --side: var(--gap-5);
    display: grid;
    grid-template: minmax(300px, 1fr) auto clamp(220px, 32 * var(--vh), 420px) / minmax(0, 1fr);
    min-width: 0;
    min-height: 0;
  }

  .covered {
    grid-template-rows: minmax(0, 1fr) auto;
  }

  .cover {
    min-height: 0;
    overflow: hidden auto;
  }

  .picture {
    position: relative;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }

  .with-view {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  }

  .view {
    min-height: 0;
    overflow: auto;
    padding: 0 var(--side) var(--gap-4);
  }

  .time {
    grid-row: -2 / -1;
    min-height: 0;
    border-top: 1px solid var(--border-subtle);
  }

  /* On a student's page, sections have padding. Here, they fill their area. */
  .time :global(section) {
    padding: 0;
  }

  .over {
    z-index: 1;
    padding: var(--gap-3) var(--side) var(--gap-2);
  }

  :not(.with-view) > .over {
    position: absolute;
    inset-inline: 0;
    pointer-events: none;
  }

  .over {
    top: 0;
  }

  .over :global(:is(button, p)) {
    pointer-events: auto;
  }

  @media (max-width: 899px) {
    .stage {
      grid-template-rows: calc(68 * var(--vh)) auto 320px;
    }

    .stage:has(.cover) {
      grid-template-rows: auto auto 320px;
    }

    .stage.covered {
      grid-template-rows: auto;
    }
  }

  @media (max-width: 599px) {
    .stage {
      --side: var(--gap-3);
    }
  }
</style>
