<script lang="ts">
  import { untrack } from 'svelte';
  import { site } from '../../route.ts';
  import Copies from './Copies.svelte';
  import { fragmentOf } from './link.ts';
  import { Playground } from './playground.svelte.ts';

  /** One of the playground's examples on the teacher's page. It leaves the class's board alone. */
  let { name = $bindable() }: { name: string } = $props();
  const playground = new Playground();

  $effect.pre(() => {
    const fragment = `#${name}`;
    untrack(() => playground.open(fragment));
  });
</script>

<Copies {playground} onnext={(next) => (name = next)}>
  <a class="dim" href={site.playground + fragmentOf(playground.shown)} target="_blank">Open in the playground</a>
</Copies>
