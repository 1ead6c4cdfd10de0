<script lang="ts">
  import Picture from '../../../views/slides/Picture.svelte';
  import type { Panel } from '#src/room/slides/slide.ts';
  import type { Cast } from '#src/room/slides/words.ts';

  /** The one picture beside the mesh, as the labs draw it. It's laid out for the room that it gets. */
  const { panel, cast }: { panel: Panel; cast: Cast } = $props();
  /** In less room, the picture is scaled down. */
  const MIN_FRAME = { width: 520, height: 200 };
  let width = $state(0);
  let height = $state(0);
  const scale = $derived(Math.min(1, width / MIN_FRAME.width, height / MIN_FRAME.height));
</script>

<div bind:clientWidth={width} bind:clientHeight={height}>
  {#if scale > 0}<Picture
      panels={[panel]}
      cast={cast.map(({ id, name, face }) => ({ id, name, face }))}
      frame={{ width: width / scale, height: height / scale }}
      isLive
    />{/if}
</div>

<style>
  div {
    flex: 1;
    contain: size;
    min-height: 180px;
  }
</style>
