<script lang="ts">
  import { site } from '../../../route.ts';
  import type { RecordingView } from '../../../session/observer/recording.ts';
  import Button from '../../../ui/Button.svelte';
  import { clockLabel } from '../../../views/spacetime/clock.ts';

  interface Props {
    recording: RecordingView;
    onexport: () => Promise<string | null>;
    now: number;
  }
  const { recording, onexport, now }: Props = $props();

  let problem = $state<string | null>(null);
  let busy = $state(false);
  const length = $derived(recording.since === null ? null : clockLabel(now - recording.since, 1_000));
  const summary = $derived(
    [
      `${recording.events.toLocaleString('en')} events are saved on this device.`,
      recording.dropped > 0 ? `${recording.dropped.toLocaleString('en')} older ones are no longer in it.` : '',
    ].join(' '),
  );

  async function save(): Promise<void> {
    busy = true;
    problem = await onexport();
    busy = false;
  }
</script>

<section class="stack" aria-labelledby="recording">
  <h2 id="recording">Recording</h2>
  <p>
    {#if length === null}
      The recording has not begun yet.
    {:else}
      <span class="dot" aria-hidden="true">●</span> <span class="mono">{length}</span>
      <span class="dim">{summary}</span>
    {/if}
  </p>
  {#if recording.problem !== null}<p class="alarm">{recording.problem}</p>{/if}
  {#if problem !== null}<p class="alarm" role="alert">{problem}</p>{/if}
  <p class="beside">
    <Button disabled={busy || length === null} onclick={() => void save()}>
      {busy ? 'Exporting…' : 'Export'}
    </Button>
    <a href={site.replay} target="_blank">Open a recording</a>
  </p>
</section>

<style>
  .dot {
    color: var(--alarm);
  }

  a {
    display: inline-block;
    padding-block: 14px;
  }
</style>
