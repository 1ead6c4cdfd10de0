<script lang="ts">
  import { untrack } from 'svelte';
  import { site } from '../../route.ts';
  import Copies from './Copies.svelte';
  import { fragmentOf } from './playground-address.ts';
  import { Playground } from './playground.svelte.ts';

  /**
   * Shows one of the playground's examples of merging during a lesson. It has its own copies of a board, and doesn't
   * touch the board that the class shares.
   */
  interface Props {
    /** The example's name. */
    name: string;
    /** Merges the copies when it becomes true. People can also do that themselves. */
    isMerged?: boolean;
    /** Opens the example with this name. Without it, the next example isn't offered. */
    onnext?: (name: string) => void;
  }
  const props: Props = $props();
  const { name, isMerged = false } = $derived(props);
  const playground = new Playground();

  $effect.pre(() => {
    const fragment = `#${name}`;
    untrack(() => playground.open(fragment));
  });
  $effect(() => void (playground.isMerged = isMerged));
</script>

<Copies {playground} onnext={props.onnext}>
  <a class="dim" href={site.playground + fragmentOf(playground.openCase)} target="_blank">Open in the playground</a>
</Copies>
