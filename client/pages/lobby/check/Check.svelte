<script lang="ts">
  import { ConnectionCheck } from './connection-check.svelte.ts';
  import CheckPage from './CheckPage.svelte';

  /** Runs the check of whether a class can work on this network, and shows its findings as they come in. */

  const check = new ConnectionCheck();
  void check.start();
</script>

<CheckPage findings={check.findings} />
