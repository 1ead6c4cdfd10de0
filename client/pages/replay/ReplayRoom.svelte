<script lang="ts">
  import { LABS } from '#src/course/contents.ts';
  import { WATCH_TITLES, WATCHES, type Watch } from '#src/room/choices.ts';
  import type { TraceEvent } from '#src/node/trace/event.ts';
  import type { Playback } from '../../session/replay/playback.ts';
  import type { ReplayFrame, OpenRecording } from '../../session/replay/replay.svelte.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import Choice from '../../ui/Choice.svelte';
  import LazyComponent from '../../ui/LazyComponent.svelte';
  import { shortcut } from '../../ui/dom/shortcut.ts';
  import LabPanel from '../teacher/lab/LabPanel.svelte';
  import RoundStatus from '../teacher/lab/RoundStatus.svelte';
  import LabCover from '../teacher/lab/LabCover.svelte';
  import { Cover, StageState } from '../../views/stage/stage-state.svelte.ts';
  import Stage from '../../views/stage/Stage.svelte';
  import { WATCH_STAGES } from '../teacher/watch/stages.ts';
  import PlaybackBar from './PlaybackBar.svelte';

  interface Props {
    opened: OpenRecording;
    moment: ReplayFrame;
    oncontrol: (act: (playback: Playback) => void) => void;
  }
  const { opened, moment, oncontrol }: Props = $props();

  class ReplayPageState extends StageState {
    override select(event: TraceEvent | null): void {
      super.select(event);
      if (event) seek(event.at);
    }

    /** Shows the evidence of a broken rule in the space-time diagram, and seeks to its last event. */
    override showInTime(events: readonly TraceEvent[]): void {
      super.showInTime(events);
      seek(events.at(-1)?.at ?? moment.at);
    }
  }
  const pageState = new ReplayPageState();
  const { lesson } = $derived(moment);
  const { traceIndex } = $derived(opened);
  const cover = new Cover(() => moment.lesson);
  const motion = () => opened.playback.position;
  const classSnapshot = $derived({ scene: moment.scene, traceIndex, version: traceIndex.changes, queues: null });
  /** For each view, the protocol whose notes it's drawn from. */
  const PROTOCOLS = { gossip: 'epidemic', clocks: 'notes', leader: 'election', board: 'board' };
  const options = $derived([
    { value: 'picture', name: 'Picture' } as const,
    ...WATCHES.filter((name) =>
      [PROTOCOLS[name], ...LABS.flatMap((lab) => (lab.watch === name ? lab.name : []))].some(
        (protocol) => traceIndex.notesOf(protocol).length > 0,
      ),
    ).map((value) => ({ value, name: WATCH_TITLES[value] })),
  ]);
  let shown = $state<Watch | 'picture'>('picture');

  function seek(at: number): void {
    oncontrol((playback) => {
      playback.pause();
      playback.seek(at);
    });
  }

  function onKeydown(pressed: KeyboardEvent): void {
    const name = shortcut(pressed);
    if (name === ' ') oncontrol((playback) => (playback.playing ? playback.pause() : playback.play()));
    else if (name === '.') oncontrol((playback) => playback.step(1));
    else if (name === ',') oncontrol((playback) => playback.step(-1));
    else if (name === 'Escape') pageState.clear();
    else return;
    pressed.preventDefault();
  }
</script>

<svelte:window onkeydown={onKeydown} />

{#snippet playback()}
  <div>
    {#if options.length > 1}
      <div class="switch">
        <Choice label="What the stage shows" {options} chosen={shown} onchoose={(name) => (shown = name)} />
      </div>
    {/if}
    <PlaybackBar {opened} {moment} {oncontrol} />
  </div>
{/snippet}
{#snippet watch()}
  {#if shown !== 'picture'}
    <LazyComponent
      what="this view"
      from={WATCH_STAGES[shown]}
      props={{ classSnapshot, motion, pageState, lesson, teacher: null }}
    />
  {/if}
{/snippet}
{#snippet question()}{#if lesson}<Boundary what="the lab">
      <LabCover {lesson} {cover} {classSnapshot} open={null} />
    </Boundary>{/if}{/snippet}

<main class="staged">
  <Stage
    label="The mesh as it was"
    {classSnapshot}
    {motion}
    {lesson}
    {pageState}
    cover={shown !== 'picture' ? watch : cover.isShown ? question : null}
    {playback}
  />
  {#if opened.lesson}
    <aside aria-label="The lab">
      {#if lesson}
        <Boundary what="the lab’s details">
          <LabPanel {lesson} actions={null} />
          <section><RoundStatus {lesson} /></section>
        </Boundary>
        {#if cover.content}
          <section>
            <Button onclick={() => cover.show(!cover.isShown)}
              >Show the {cover.isShown ? 'class' : cover.content}</Button
            >
          </section>
        {/if}
      {:else}
        <section class="dim">No lab was open at this moment. Play on, or choose another one.</section>
      {/if}
    </aside>
  {/if}
</main>

<style>
  .switch {
    padding: var(--gap-1) var(--gap-5);
  }
</style>
