<script lang="ts">
  import type { TraceEvent } from '#src/trace/event.ts';
  import type { Playback } from '../../session/replay/playback.ts';
  import type { Moment, OpenRecording } from '../../session/replay/replay.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Fetched from '../../ui/Fetched.svelte';
  import { shortcut } from '../../ui/shortcut.ts';
  import LabPanel from '../LabPanel.svelte';
  import LabCover from '../LabCover.svelte';
  import { Cover, StageState } from '../stage-state.svelte.ts';
  import Stage from '../Stage.svelte';
  import PlaybackBar from './PlaybackBar.svelte';

  interface Props {
    opened: OpenRecording;
    moment: Moment;
    onturn: (act: (playback: Playback) => void) => void;
  }
  const { opened, moment, onturn }: Props = $props();

  class ReplayDesk extends StageState {
    override select(event: TraceEvent | null): void {
      super.select(event);
      if (event) seek(event.at);
    }

    /** The last event is when the problem became evident. */
    override showInTime(events: readonly TraceEvent[]): void {
      super.showInTime(events);
      seek(events.at(-1)?.at ?? moment.at);
    }
  }
  const desk = new ReplayDesk();
  const { lesson } = $derived(moment);
  const { traceIndex } = $derived(opened);
  const cover = new Cover(() => moment.lesson);
  const seen = $derived({ scene: moment.scene, traceIndex, version: traceIndex.changes, queues: null });
  const hasBoard = $derived(traceIndex.notesOf('board').some(({ kind }) => kind === 'has'));
  const loadBoard = () => import('../../board/ClassBoard.svelte');
  let showsBoard = $state(false);

  function seek(at: number): void {
    onturn((playback) => {
      playback.pause();
      playback.seek(at);
    });
  }

  function key(pressed: KeyboardEvent): void {
    const name = shortcut(pressed);
    if (name === ' ') onturn((playback) => (playback.playing ? playback.pause() : playback.play()));
    else if (name === '.') onturn((playback) => playback.step(1));
    else if (name === ',') onturn((playback) => playback.step(-1));
    else if (name === 'Escape') desk.clear();
    else return;
    pressed.preventDefault();
  }
</script>

<svelte:window onkeydown={key} />

{#snippet playback()}
  <div>
    {#if hasBoard}
      <p class="switch">
        <Button aria-pressed={showsBoard} onclick={() => (showsBoard = !showsBoard)}>Show the board</Button>
      </p>
    {/if}
    <PlaybackBar {opened} {moment} {onturn} />
  </div>
{/snippet}
{#snippet board()}
  <div class="board"><Fetched what="the board" from={loadBoard} props={{ seen, edition: null }} /></div>
{/snippet}
{#snippet question()}{#if lesson}<LabCover {lesson} {seen} open={null} />{/if}{/snippet}

<main class="staged">
  <Stage
    label="The mesh as it was"
    {seen}
    motion={() => opened.playback.position}
    {lesson}
    {desk}
    cover={showsBoard ? board : cover.isShown ? question : null}
    {playback}
  />
  {#if opened.lesson}
    <aside aria-label="The lab">
      {#if lesson}
        <LabPanel {lesson} actions={null} />
        {#if cover.what}
          <section>
            <Button onclick={() => cover.show(!cover.isShown)}>Show the {cover.isShown ? 'class' : cover.what}</Button>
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

  .board {
    display: flex;
    min-height: 100%;
    padding: var(--gap-4) var(--gap-5);
  }
</style>
