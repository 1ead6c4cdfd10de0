<script lang="ts">
  import { ConnectionCheck } from './connection-check.svelte.ts';
  import CheckPage from './CheckPage.svelte';

  const check = new ConnectionCheck();
  void check.start();
</script>

<CheckPage findings={check.findings} />
