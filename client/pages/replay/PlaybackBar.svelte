<script lang="ts">
  import type { Playback } from '../../session/replay/playback.ts';
  import { SPEEDS, type Speed } from '../../session/replay/playback.ts';
  import type { ReplayFrame, OpenRecording } from '../../session/replay/replay.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { clockLabel } from '../../views/spacetime/clock.ts';

  interface Props {
    opened: OpenRecording;
    moment: ReplayFrame;
    oncontrol: (act: (playback: Playback) => void) => void;
  }
  const { opened, moment, oncontrol }: Props = $props();

  const SPEED_WORDS: { readonly [speed in Speed]: string } = { 0.25: '¼ ×', 1: '1 ×', 4: '4 ×' };
  const { from, to } = $derived(opened.playback);
  const { order } = $derived(moment.scene);
  const orderText = $derived(order === null ? '' : `The teacher ${order.title}`);
  const labs = $derived(opened.lesson?.labs ?? []);
  /** Where a time is on the track, as a CSS percentage. */
  const share = (at: number): string => `${(100 * (Math.min(to, Math.max(from, at)) - from)) / (to - from)}%`;
  const elapsedLabel = (at: number): string => clockLabel(at - from, 100);
</script>

<section class="beside wrap" aria-label="Playing">
  <Button
    look="main"
    title="Play or pause (Space)"
    onclick={() => oncontrol((playback) => (moment.playing ? playback.pause() : playback.play()))}
  >
    {moment.playing ? 'Pause' : 'Play'}
  </Button>
  <Button title="One event back (,)" onclick={() => oncontrol((playback) => playback.step(-1))}>Back</Button>
  <Button title="One event on (.)" onclick={() => oncontrol((playback) => playback.step(1))}>On</Button>
  <div class="track">
    {#each labs as lab, nth (nth)}
      <button
        type="button"
        class="tiny clip"
        title="{lab.title}: {elapsedLabel(lab.from)}"
        style:left={share(lab.from)}
        style:right="calc(100% - {share(lab.to)})"
        onclick={() => oncontrol((playback) => playback.seek(lab.from))}>{lab.title}</button
      >
    {/each}
    <input
      type="range"
      min={from}
      max={to}
      step="any"
      value={moment.at}
      aria-label="The moment that is shown"
      aria-valuetext="{elapsedLabel(moment.at)} of {elapsedLabel(to)}"
      oninput={({ currentTarget }) => oncontrol((playback) => playback.seek(currentTarget.valueAsNumber))}
    />
  </div>
  <span class="mono small">{elapsedLabel(moment.at)} <span class="dim">of {elapsedLabel(to)}</span></span>
  <label>
    <span class="unseen">Speed</span>
    <select
      value={moment.speed}
      onchange={({ currentTarget }) =>
        oncontrol((playback) => playback.setSpeed(SPEEDS[currentTarget.selectedIndex] ?? 1))}
    >
      {#each SPEEDS as speed (speed)}<option value={speed}>{SPEED_WORDS[speed]}</option>{/each}
    </select>
  </label>
  <span data-testid="last-order" class="order dim small clip" title={orderText}>{orderText}</span>
</section>

<style>
  section {
    padding: var(--gap-2) var(--gap-5);
    border-top: 1px solid var(--line);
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
    border-inline-start: 2px solid var(--ink);
    text-align: start;
  }

  select {
    min-height: var(--touch);
    padding: 0 var(--gap-2);
    color: var(--ink);
  }

  .order {
    flex: 0 1 16rem;
  }
</style>
