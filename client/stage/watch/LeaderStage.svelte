<script lang="ts">
  import type { WatchProps } from './watch.ts';
  const watch: WatchProps = $props();
</script>

{watch.seen.version}
