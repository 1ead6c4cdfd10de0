<script lang="ts">
  import Dialog from '../../ui/Dialog.svelte';
  import NodeDisc from '../marks/NodeDisc.svelte';
  import { LOOK_WORDS, type NodeLook } from '../marks/node-look.ts';

  /** The help dialog of a page: its keyboard shortcuts, and a legend of the ways in which a node can be drawn. */
  interface Props {
    keys: readonly { readonly key: string; readonly action: string }[];
    /** The states of nodes that this page can show, such as joined or crashed. */
    looks: readonly NodeLook[];
    intro: string;
    onclose: () => void;
  }
  const { keys, looks, intro, onclose }: Props = $props();
</script>

<Dialog title="Help" {onclose}>
  <p>{intro}</p>
  <h3 class="small muted">Keys</h3>
  <dl>
    {#each keys as { key, action } (key)}
      <dt><kbd>{key}</kbd></dt>
      <dd>{action}</dd>
    {/each}
  </dl>
  <h3 class="small muted">Nodes</h3>
  <ul>
    {#each looks as look (look)}
      <li class="flex-row"><NodeDisc {look} size={26} />{LOOK_WORDS[look]}</li>
    {/each}
  </ul>
</Dialog>

<style>
  h3 {
    margin: var(--gap-5) 0 var(--gap-2);
  }

  dl {
    display: grid;
    grid-template-columns: max-content 1fr;
    gap: var(--gap-2) var(--gap-4);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr));
    gap: var(--gap-2) var(--gap-4);
  }
</style>
