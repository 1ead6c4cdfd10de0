<script lang="ts">
  import { asksForLocalNetwork, rememberSleepWarning, keepScreenOn } from '../../platform/wake-lock.ts';
  import Button from '../../ui/Button.svelte';
  import Notice from '../../views/notices/Notice.svelte';

  interface Props {
    /** The node has no links, though nobody has cut any. */
    reachesNobody: boolean;
  }
  const { reachesNobody }: Props = $props();

  /** Whether to warn that this device's screen may go to sleep. */
  let sleeps = $state(keepScreenOn());

  function done(): void {
    rememberSleepWarning();
    sleeps = false;
  }
</script>

{#if sleeps}
  <Notice>
    Please set your screen to stay on for this lesson. While this device sleeps, your node does not answer.
    {#snippet action()}<Button onclick={done}>Done</Button>{/snippet}
  </Notice>
{/if}
{#if reachesNobody && asksForLocalNetwork()}
  <Notice>
    Your browser may not be allowed to find devices on this network. Open the settings, then Privacy &amp; Security,
    then Local Network. Switch your browser on, and reload this page.
  </Notice>
{/if}
