<script lang="ts">
  import type { ServerView } from '../session/snapshots.ts';
  import Notice from './Notice.svelte';

  interface Props {
    server: ServerView;
    withoutStun: boolean;
    /** Some links didn't open, so the missing STUN server matters. */
    linksMissing: boolean;
    /** The teacher loses more with the server than students do, and can start it again. */
    isTeacher?: boolean;
  }
  const { server, withoutStun, linksMissing, isTeacher = false }: Props = $props();
</script>

{#if server === 'gone' && isTeacher}
  <Notice>
    The server is gone. Nodes and an open lab go on, but you can’t change the network or open another lab, and nobody
    can join or reload until you start it again.
  </Notice>
{:else if server === 'gone'}
  <Notice>The server is gone. The mesh goes on without it; nobody new can join.</Notice>
{/if}
{#if withoutStun && linksMissing}
  <Notice>
    The server could not open a UDP port, so tabs may not learn their own address and not find each other. Ask your
    teacher to allow UDP for the server, then reload.
  </Notice>
{/if}
