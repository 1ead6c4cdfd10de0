<script lang="ts">
  import Marks from '../slides/Marks.svelte';
  import { type TileLook, tilePiece } from './tiles.ts';

  /** One thing of the live class's list, outside a picture. */
  const { name, tone, fate = 'kept', size }: TileLook & { size: number } = $props();
  const marks = $derived(tilePiece({ name, tone, fate }, size - 2).at({ x: size / 2, y: size / 2 }));
</script>

<svg width={size} height={size} role="img" aria-label={fate === 'kept' ? name : `${name}, ${fate}`}>
  <Marks {marks} />
</svg>

<style>
  svg {
    flex: none;
    overflow: visible;
  }
</style>
