<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Service } from '#src/room/protocol-options.ts';
  import type { DrawnMesh } from '../../../views/mesh/drawn-mesh.ts';
  import { flightsIn } from '../../../views/mesh/flights/flight-source.ts';
  import type { FlightCounts } from '../../../views/mesh/flights/flight-source.ts';
  import MeshArea from '../../../views/stage/MeshArea.svelte';
  import ToolBar from '../network/ToolBar.svelte';
  import UnplugSwitch from '../network/UnplugSwitch.svelte';
  import OnPhones from './OnPhones.svelte';
  import type { ServiceViewProps } from './service-view.ts';
  import Sentence from '../../../views/slides/Sentence.svelte';
  import type { Words } from '#src/room/slides/words.ts';

  /**
   * The layout of the projector's view of leader election: a headline, the mesh with its messages in flight, and
   * `children` beside it.
   */
  interface Props {
    service: Service;
    viewProps: ServiceViewProps;
    /** A sentence that says what is happening now. */
    headline: string | Words;
    mesh: DrawnMesh;
    /** The protocol whose messages are animated in the mesh. */
    protocol: string;
    /** The share of the width that the mesh gets, from 0 to 1. */
    meshShare: number;
    /** The teacher's settings for this protocol. They're left out when a recording is replayed. */
    controls?: Snippet | undefined;
    /** Draws the mesh's legend, and is given what is drawn, and the count of the animated messages. */
    legend?: Snippet<[DrawnMesh, FlightCounts | null]>;
    children: Snippet;
  }
  const { service, viewProps, headline, mesh, protocol, meshShare, controls, legend, children }: Props = $props();

  /** Up to this many nodes, there is room for names that are large enough for the back of the classroom. */
  const MAX_NODES_FOR_LARGE_NAMES = 12;

  /** `teacher` has the teacher's controls, and is null when a recording is replayed. */
  const { classSnapshot, pageState, teacher } = $derived(viewProps);
  const flightSource = $derived(
    viewProps.animationTime && flightsIn(classSnapshot.traceIndex, viewProps.animationTime, protocol),
  );
</script>

<div class="watch" style:--columns="minmax(0, {meshShare}fr) minmax(0, {1 - meshShare}fr)">
  {#if teacher}
    {@const { snapshot } = teacher}
    <div class="tools tool">
      <div>
        <ToolBar
          hint={teacher.pageState.toolHint}
          networkTools={teacher.pageState.networkTools}
          canUndo={snapshot.canUndo}
          offline={snapshot.server !== 'connected'}
          isMeshShown
        />
      </div>
      <div class="class flex-row wrap">
        <UnplugSwitch {snapshot} actions={teacher.actions} />
        <OnPhones name={service} {teacher} />
      </div>
    </div>
  {/if}
  <h2 data-testid="headline" aria-live="polite">
    <span><Sentence words={[headline].flat()} cast={classSnapshot.classMoment.nodes} /></span>
  </h2>
  <div class="mesh" class:large={meshShare > 0.5 && mesh.nodes.length <= MAX_NODES_FOR_LARGE_NAMES}>
    <MeshArea
      label={teacher ? 'The mesh as the nodes report it' : 'The mesh as it was'}
      {mesh}
      {flightSource}
      {pageState}
      tools={teacher?.pageState.networkTools ?? null}
      {legend}
    />
  </div>
  <div class="own">{@render children()}</div>
  {#if teacher && controls}<div class="controls tool flex-row wrap">{@render controls()}</div>{/if}
</div>

<style>
  .watch {
    display: grid;
    grid-template: 'tools tools' auto 'says says' auto 'mesh own' minmax(0, 1fr) 'controls controls' auto / var(
        --columns
      );
    gap: var(--gap-2) var(--gap-5);
    height: 100%;
    padding: var(--gap-3) clamp(var(--gap-4), 2.5 * var(--vw), 40px);
    container-type: inline-size;
  }

  .tools {
    grid-area: tools;
    display: flex;
    justify-content: space-between;
    align-items: start;
    gap: var(--gap-3);
  }

  .class {
    justify-content: end;
  }

  /* Always as high as two lines, so that the mesh doesn't move when the headline changes. */
  h2 {
    grid-area: says;
    display: grid;
    align-content: center;
    min-height: 2.24em;
    color: var(--text);
    font-size: clamp(1.3rem, 3.1cqw, 2.7rem);
    font-weight: 700;
    line-height: 1.12;
    letter-spacing: -0.015em;
  }

  .mesh {
    grid-area: mesh;
    position: relative;
    min-height: 300px;
  }

  /* This is a container query and not a media query, because the page may be zoomed already. */
  @container (min-width: 1300px) {
    @media (min-height: 800px) {
      .large {
        zoom: 1.3;
      }
    }
  }

  .own {
    grid-area: own;
    min-height: 0;
    display: flex;
    flex-direction: column;
    gap: var(--gap-1);
    overflow: hidden auto;
  }

  .controls {
    grid-area: controls;
    gap: var(--gap-1) var(--gap-6);
    padding-top: var(--gap-1);
    border-top: 1px solid var(--border-subtle);
  }

  @media (max-width: 899px) {
    .watch {
      grid-template: 'tools' 'says' 'mesh' calc(55 * var(--vh)) 'own' minmax(420px, auto) 'controls' / minmax(0, 1fr);
      height: auto;
    }

    .tools {
      flex-wrap: wrap;
    }
  }
</style>
