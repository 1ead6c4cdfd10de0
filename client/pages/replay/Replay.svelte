<script lang="ts">
  import { onMount } from 'svelte';
  import { ReplaySession } from '../../session/replay/replay.svelte.ts';
  import ReplayPage from './ReplayPage.svelte';

  const replay = new ReplaySession();

  onMount(() => {
    replay.start();
    void replay.simulate(location.hash);
    return () => replay.stop();
  });
</script>

<ReplayPage
  state={replay.state}
  problem={replay.problem}
  onopen={(file) => void replay.open(file)}
  oncontrol={(act) => replay.control(act)}
/>
