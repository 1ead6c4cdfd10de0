<script lang="ts">
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { TraceEvent } from '#src/node/trace/event.ts';
  import type { Playback } from '../../session/replay/playback.ts';
  import type { ReplayFrame, OpenRecording } from '../../session/replay/replay.svelte.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import { shortcut } from '../../ui/dom/shortcut.ts';
  import LabPanel from '../teacher/lab/LabPanel.svelte';
  import RoundStatus from '../teacher/lab/RoundStatus.svelte';
  import LabCover from '../teacher/lab/LabCover.svelte';
  import { Cover, StageState } from '../../views/stage/stage-state.svelte.ts';
  import { rulesOf } from '../../views/stage/class-groups.ts';
  import Stage from '../../views/stage/Stage.svelte';
  import PlaybackBar from './PlaybackBar.svelte';

  /**
   * Shows a recorded lesson as the projector did: the stage (the live class, a slide, or the faces and their messages), the
   * playback controls, and a panel for the lab that was open.
   */
  interface Props {
    recording: OpenRecording;
    /** The state of the class at the playback's position, with the lab that was open then (`activity`). */
    frame: ReplayFrame;
    /** Runs `act` on the playback, and then updates the page. */
    oncontrol: (act: (playback: Playback) => void) => void;
  }
  const { recording, frame, oncontrol }: Props = $props();

  /** In a recording, selecting an event also seeks to it. */
  class ReplayPageState extends StageState {
    override selectEvent(event: TraceEvent | null): void {
      super.selectEvent(event);
      if (event) seek(event.at);
    }
  }
  const pageState = new ReplayPageState();
  const { activity } = $derived(frame);
  const { traceIndex } = $derived(recording);
  /** A lab's question or result, which can cover the picture. `content` names which of the two. */
  const cover = new Cover(() => frame.activity);
  const classSnapshot = $derived({
    classMoment: frame.classMoment,
    traceIndex,
    version: traceIndex.changeCount,
    // Recordings don't have the sizes of links' send queues.
    queues: null,
  });
  const { nodes, links } = $derived(frame.classMoment);
  const faults = $derived({
    rules: rulesOf(links),
    conditions: nodes.map(({ id, condition }) => ({ ...condition, id })),
  });
  const nameOf = (id: NodeId) => nodes.find((node) => node.id === id)?.name;
  /** The viewer has put the live class aside, to see the faces and their messages. */
  let showsClass = $state(false);
  const isLiveShown = $derived(frame.live !== null && !showsClass);

  function seek(timeMs: number): void {
    oncontrol((playback) => {
      playback.pause();
      playback.seek(timeMs);
    });
  }

  function onKeydown(keyEvent: KeyboardEvent): void {
    const name = shortcut(keyEvent);
    if (name === ' ') oncontrol((playback) => (playback.isPlaying ? playback.pause() : playback.play()));
    else if (name === '.') oncontrol((playback) => playback.step(1));
    else if (name === ',') oncontrol((playback) => playback.step(-1));
    else if (name === 'Escape') pageState.clear();
    else return;
    keyEvent.preventDefault();
  }
</script>

<svelte:window onkeydown={onKeydown} />

{#snippet playback()}
  <div>
    {#if frame.live}
      <p class="switch">
        <Button aria-pressed={showsClass} onclick={() => (showsClass = !showsClass)}>Look closer</Button>
      </p>
    {/if}
    <PlaybackBar {recording} {frame} {oncontrol} />
  </div>
{/snippet}
{#snippet liveClass()}
  {#if frame.live}
    <LazyComponent
      what="the live class"
      from={() => import('../teacher/live/LiveSlide.svelte')}
      props={{ view: frame.live, nodes, faults, nameOf, controls: null }}
    />
  {/if}
{/snippet}
{#snippet labCover()}{#if activity}<Boundary what="the lab">
      <LabCover {activity} {cover} {classSnapshot} openVariant={null} />
    </Boundary>{/if}{/snippet}

<main class="stage-layout">
  <Stage
    label="The nodes, as they were"
    {classSnapshot}
    {activity}
    {pageState}
    cover={isLiveShown ? liveClass : cover.isShown ? labCover : null}
    {playback}
  />
  {#if recording.activity && !frame.live}
    <aside aria-label="The lab">
      {#if activity}
        <Boundary what="the lab’s details">
          <LabPanel {activity} lesson={null} />
          <section><RoundStatus {activity} /></section>
        </Boundary>
        {#if cover.content}
          <section>
            <Button onclick={() => cover.setShown(!cover.isShown)}>
              Show the {cover.isShown ? 'class' : cover.content}
            </Button>
          </section>
        {/if}
      {:else}
        <section class="muted">No lab was open at this moment. Play on, or choose another one.</section>
      {/if}
    </aside>
  {/if}
</main>

<style>
  .switch {
    padding: var(--gap-1) var(--gap-5);
  }
</style>
