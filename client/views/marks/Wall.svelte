<!-- @component A wall between the two sides of a partition, in a row of boxes. It's as high as they are. -->
<script lang="ts">
  import Bricks from './Bricks.svelte';

  let heightPx = $state(0);
</script>

<div aria-hidden="true" bind:clientHeight={heightPx}>
  <svg><Bricks from={{ x: 10, y: 0 }} to={{ x: 10, y: heightPx }} /></svg>
</div>

<style>
  div {
    flex: 0 0 20px;
    contain: strict;
  }

  svg {
    width: 100%;
    height: 100%;
  }
</style>
