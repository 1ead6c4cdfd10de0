<script lang="ts">
  import { untrack } from 'svelte';
  import { site } from '../../route.ts';
  import Copies from './Copies.svelte';
  import { fragmentOf } from './playground-address.ts';
  import { Playground } from './playground.svelte.ts';

  /**
   * Shows a ready-made example of merging conflicting edits during a lesson. It reuses the playground, the page where
   * one person edits copies of a document and merges them, so it doesn't touch the document that the class shares.
   */
  interface Props {
    /** The example's name. */
    name: string;
    /** The copies are merged when this becomes true, as if somebody had pressed ‘Merge’. */
    isMerged: boolean;
  }
  const props: Props = $props();
  const { name, isMerged } = $derived(props);
  const playground = new Playground();

  $effect.pre(() => {
    const fragment = `#${name}`;
    untrack(() => playground.open(fragment));
  });
  $effect(() => {
    // Opening an example undoes the merge, also if the page goes straight from one merged example to the next.
    void name;
    playground.isMerged = isMerged;
  });
</script>

<Copies {playground}>
  <a class="muted" href={site.playground + fragmentOf(playground.openCase)} target="_blank">Open in the playground</a>
</Copies>
