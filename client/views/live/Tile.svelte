<script lang="ts">
  import type { ThingName } from '#src/protocols/list/things.ts';
  import Marks from '../slides/Marks.svelte';
  import { tilePiece } from './tiles.ts';

  /** One thing of the live class's list, on a button. */
  const { name, size, isOwn = false }: { name: ThingName; size: number; isOwn?: boolean } = $props();
  const marks = $derived(
    tilePiece({ name, tone: isOwn ? 'blue' : undefined }, size - 2).at({ x: size / 2, y: size / 2 }),
  );
</script>

<svg width={size} height={size} aria-hidden="true"><Marks {marks} /></svg>

<style>
  svg {
    flex: none;
  }
</style>
