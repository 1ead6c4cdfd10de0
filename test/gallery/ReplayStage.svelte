<script lang="ts">
  import type { OpenRecording, ReplayState } from '#client/session/replay/replay.svelte.ts';
  import ReplayPage from '#client/pages/replay/ReplayPage.svelte';

  /** The page of recordings. You can move its recording to any moment, but not play it. */
  interface Props {
    opened: OpenRecording | null;
  }
  const { opened }: Props = $props();

  // reason: a scene has one recording, and its moment is whoever looks'.
  // svelte-ignore state_referenced_locally (reason: a test never changes it)
  let state = $state.raw(stateOf(opened));

  function stateOf(of: OpenRecording | null): ReplayState {
    return of === null ? { status: 'empty' } : { status: 'open', recording: of, frame: of.currentFrame() };
  }
</script>

<ReplayPage
  {state}
  problem={null}
  onopen={() => {}}
  oncontrol={(act) => {
    if (opened === null) return;
    act(opened.playback);
    state = stateOf(opened);
  }}
/>
