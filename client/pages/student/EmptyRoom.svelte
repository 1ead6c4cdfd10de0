<script lang="ts">
  import { isOneNode } from '../../platform/identity/phone-storage.ts';
  import { site } from '../../route.ts';
  import JoinHere from '../../views/join/JoinHere.svelte';

  /**
   * Tells a student who is alone in the room how to add a second node. The demo has no server, so there only another
   * tab can join. On a phone, all tabs are the same node, so no second tab is offered.
   */
  const { code }: { code: string } = $props();
  const path = $derived(site.student(code));
</script>

<!-- The link has `noopener`, or the new tab would start with a copy of this one's identity. -->
<div>
  {#if site.hasServer}
    <p class="dim">A mesh needs two. On another device, open</p>
    <p class="mono address">{location.host}{path}</p>
    <p class="dim">or type the code</p>
    <p class="code big">{code}</p>
    {#if !isOneNode()}<p><a href={path} target="_blank" rel="noopener">Open a second tab here</a></p>{/if}
  {:else}
    <p>A mesh needs two.</p>
    <JoinHere {code} />
  {/if}
</div>

<style>
  div {
    max-width: 24rem;
    display: grid;
    gap: var(--gap-1);
  }

  .address {
    font-size: var(--size-large);
    user-select: all;
  }

  .big {
    font-size: 2.5rem;
    line-height: 1.2;
  }

  a {
    display: inline-flex;
    align-items: center;
    min-height: var(--touch);
  }
</style>
