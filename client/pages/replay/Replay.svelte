<script lang="ts">
  import { onMount } from 'svelte';
  import { ReplaySession } from '../../session/replay/replay.svelte.ts';
  import ReplayPage from './ReplayPage.svelte';

  /** The root of /replay, which plays a recorded lesson. It owns the session, and `ReplayPage` only draws. */

  const replay = new ReplaySession();

  onMount(() => {
    replay.start();
    // The address's fragment may describe a run of the simulator, which is then shown instead of a file.
    void replay.openSimulatedRun(location.hash);
    return () => replay.stop();
  });
</script>

<ReplayPage
  state={replay.state}
  problem={replay.problem}
  onopen={(file) => void replay.open(file)}
  oncontrol={(act) => replay.control(act)}
/>
