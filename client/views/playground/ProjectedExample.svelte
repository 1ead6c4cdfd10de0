<script lang="ts">
  import { untrack } from 'svelte';
  import { site } from '../../route.ts';
  import Copies from './Copies.svelte';
  import { fragmentOf } from './playground-address.ts';
  import { Playground } from './playground.svelte.ts';

  /** One of the playground's examples, in a class. It leaves the class's board alone. */
  interface Props {
    name: string;
    /** Merges the copies when it becomes true. People can also do that themselves. */
    isMerged?: boolean;
    /** Without it, the next example isn't offered. */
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
  <a class="dim" href={site.playground + fragmentOf(playground.shown)} target="_blank">Open in the playground</a>
</Copies>
