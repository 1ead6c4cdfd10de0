<script lang="ts">
  import type { Playback } from '../../session/replay/playback.ts';
  import { SPEEDS, type Speed } from '../../session/replay/playback.ts';
  import type { Moment, OpenRecording } from '../../session/replay/replay.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { clockLabel } from '../../views/spacetime/clock.ts';

  interface Props {
    opened: OpenRecording;
    moment: Moment;
    onturn: (act: (playback: Playback) => void) => void;
  }
  const { opened, moment, onturn }: Props = $props();

  const SPEED_WORDS: { readonly [speed in Speed]: string } = { 0.25: '¼ ×', 1: '1 ×', 4: '4 ×' };
  const { from, to } = $derived(opened.playback);
  const { order } = $derived(moment.scene);
  const told = $derived(order === null ? '' : `The teacher ${order.title}`);
  const labs = $derived(opened.lesson?.labs ?? []);
  const share = (at: number): string => `${(100 * (Math.min(to, Math.max(from, at)) - from)) / (to - from)}%`;
  const since = (at: number): string => clockLabel(at - from, 100);
</script>

<section class="beside wrap" aria-label="Playing">
  <Button
    look="main"
    title="Play or pause (Space)"
    onclick={() => onturn((playback) => (moment.playing ? playback.pause() : playback.play()))}
  >
    {moment.playing ? 'Pause' : 'Play'}
  </Button>
  <Button title="One event back (,)" onclick={() => onturn((playback) => playback.step(-1))}>Back</Button>
  <Button title="One event on (.)" onclick={() => onturn((playback) => playback.step(1))}>On</Button>
  <div class="track">
    {#each labs as lab (lab.from)}
      <button
        type="button"
        class="tiny clip"
        title="{lab.title}: {since(lab.from)}"
        style:left={share(lab.from)}
        style:right="calc(100% - {share(lab.to)})"
        onclick={() => onturn((playback) => playback.seek(lab.from))}>{lab.title}</button
      >
    {/each}
    <input
      type="range"
      min={from}
      max={to}
      step="any"
      value={moment.at}
      aria-label="The moment that is shown"
      aria-valuetext="{since(moment.at)} of {since(to)}"
      oninput={({ currentTarget }) => onturn((playback) => playback.seek(currentTarget.valueAsNumber))}
    />
  </div>
  <span class="mono small">{since(moment.at)} <span class="dim">of {since(to)}</span></span>
  <label>
    <span class="unseen">Speed</span>
    <select
      value={moment.speed}
      onchange={({ currentTarget }) =>
        onturn((playback) => playback.setSpeed(SPEEDS[currentTarget.selectedIndex] ?? 1))}
    >
      {#each SPEEDS as speed (speed)}<option value={speed}>{SPEED_WORDS[speed]}</option>{/each}
    </select>
  </label>
  <span class="order dim small clip" title={told}>{told}</span>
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
