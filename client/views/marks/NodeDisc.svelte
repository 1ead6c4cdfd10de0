<script lang="ts">
  import type { Face } from '#src/node/faces.ts';
  import NodeMark from './NodeMark.svelte';
  import type { NodeLook } from './node-look.ts';

  /** A node's disc as an icon. Screen readers skip it, because the text next to it says the same. */
  interface Props {
    /** The node's state, such as joined or crashed. */
    look: NodeLook;
    face?: Face | undefined;
    /** In pixels. */
    size: number;
  }
  const { look, face, size }: Props = $props();
  const half = $derived(size / 2);
  /** Leaves a margin for the disc's outline. */
  const radius = $derived(half - Math.max(2, size * 0.06));
</script>

<svg width={size} height={size} viewBox="{-half} {-half} {size} {size}" aria-hidden="true">
  <NodeMark {look} {face} {radius} />
</svg>

<style>
  svg {
    flex: none;
    overflow: visible;
  }
</style>
