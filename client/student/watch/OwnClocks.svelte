<script lang="ts">
  import type { OwnWatchProps } from './own-watch.ts';
  const { snapshot }: OwnWatchProps = $props();
</script>

{snapshot.self.name}
