<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import type { NetworkTools } from './network-tools.svelte.ts';
  import PresetMenu from './PresetMenu.svelte';

  /** The tools above the class's faces. All others are in the selection's panel. */
  const { networkTools, canUndo, offline }: { networkTools: NetworkTools; canUndo: boolean; offline: boolean } =
    $props();
</script>

<div class="flex-row wrap tool" role="toolbar" aria-label="Tools">
  <PresetMenu {networkTools} {offline} />
  <Button look="plain" title="Undo (Ctrl+Z)" disabled={!canUndo || offline} onclick={() => void networkTools.undo()}>
    Undo
  </Button>
  <Button
    look="plain"
    title="Heal all links, and undo what students broke (H)"
    disabled={offline}
    onclick={() => void networkTools.heal()}
  >
    Heal all
  </Button>
  <p class="small muted">
    {offline
      ? 'Until the server is back, you can watch the network, but not change it.'
      : 'Select a face to look closer, two for their link, or any number to wall them off.'}
  </p>
</div>
<div role="alert">
  {#if networkTools.problem}<p class="alarm small">{networkTools.problem}</p>{/if}
</div>
