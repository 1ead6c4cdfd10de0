<script lang="ts">
  import type { Playback } from '../../session/replay/playback.ts';
  import { SPEEDS, type Speed } from '../../session/replay/playback.ts';
  import type { ReplayFrame, OpenRecording } from '../../session/replay/replay.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { formatElapsed } from '../../views/spacetime/time-axis.ts';

  /** The controls for playing a recorded lesson: play, step, speed, and a slider on which each lab is marked. */
  interface Props {
    recording: OpenRecording;
    /** The state of the class at the playback's `position`, which is a time in milliseconds. */
    frame: ReplayFrame;
    /** Runs `act` on the playback, and then updates the page. */
    oncontrol: (act: (playback: Playback) => void) => void;
  }
  const { recording, frame, oncontrol }: Props = $props();

  const SPEED_WORDS: { readonly [speed in Speed]: string } = { 0.25: '¼ ×', 1: '1 ×', 4: '4 ×' };
  const { startTime, endTime } = $derived(recording.playback);
  /** The teacher's latest change to the room before this frame, such as a partition. */
  const { latestChange } = $derived(frame.classMoment);
  const latestChangeText = $derived(latestChange === null ? '' : `The teacher ${latestChange}`);
  const recordedLabs = $derived(recording.activity?.labs ?? []);
  /** Where a time is on the track, as a CSS percentage. */
  const trackPosition = (timeMs: number): string =>
    `${(100 * (Math.min(endTime, Math.max(startTime, timeMs)) - startTime)) / (endTime - startTime)}%`;
  const LABEL_PRECISION_MS = 100;
  const elapsedLabel = (timeMs: number): string => formatElapsed(timeMs - startTime, LABEL_PRECISION_MS);
</script>

<section class="flex-row wrap" aria-label="Playing">
  <Button
    look="main"
    title="Play or pause (Space)"
    onclick={() => oncontrol((playback) => (frame.isPlaying ? playback.pause() : playback.play()))}
  >
    {frame.isPlaying ? 'Pause' : 'Play'}
  </Button>
  <Button title="One event back (,)" onclick={() => oncontrol((playback) => playback.step(-1))}>Back</Button>
  <Button title="One event on (.)" onclick={() => oncontrol((playback) => playback.step(1))}>On</Button>
  <div class="track">
    {#each recordedLabs as lab, nth (nth)}
      <button
        type="button"
        class="tiny truncate"
        title="{lab.title}: {elapsedLabel(lab.from)}"
        style:left={trackPosition(lab.from)}
        style:right="calc(100% - {trackPosition(lab.to)})"
        onclick={() => oncontrol((playback) => playback.seek(lab.from))}
      >
        {lab.title}
      </button>
    {/each}
    <input
      type="range"
      min={startTime}
      max={endTime}
      step="any"
      value={frame.position}
      aria-label="The moment that is shown"
      aria-valuetext="{elapsedLabel(frame.position)} of {elapsedLabel(endTime)}"
      oninput={({ currentTarget }) => oncontrol((playback) => playback.seek(currentTarget.valueAsNumber))}
    />
  </div>
  <span class="mono small">{elapsedLabel(frame.position)} <span class="muted">of {elapsedLabel(endTime)}</span></span>
  <label>
    <span class="visually-hidden">Speed</span>
    <select
      value={frame.speed}
      onchange={({ currentTarget }) =>
        oncontrol((playback) => playback.setSpeed(SPEEDS[currentTarget.selectedIndex] ?? 1))}
    >
      {#each SPEEDS as speed (speed)}<option value={speed}>{SPEED_WORDS[speed]}</option>{/each}
    </select>
  </label>
  <span data-testid="last-order" class="order muted small truncate" title={latestChangeText}>{latestChangeText}</span>
</section>

<style>
  section {
    padding: var(--gap-2) var(--gap-5);
    border-top: 1px solid var(--border-subtle);
  }

  .track {
    position: relative;
    flex: 1 1 200px;
  }

  .track:has(button) {
    padding-top: 24px;
  }

  input {
    width: 100%;
    margin: 0;
  }

  .track button {
    position: absolute;
    top: 0;
    height: 24px;
    padding-inline: 6px 2px;
    border-inline-start: 2px solid var(--text);
    text-align: start;
  }

  select {
    min-height: var(--touch-target-size);
    padding: 0 var(--gap-2);
    color: var(--text);
  }

  .order {
    flex: 0 1 16rem;
  }
</style>
