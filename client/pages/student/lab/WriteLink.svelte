<script lang="ts">
  import { site } from '../../../route.ts';
  import type { ServerView } from '../../../session/connection/room-connection.ts';

  /**
   * Links to the editor for a lab's protocol. The editor loads from the server, so there's no link while that's down.
   */
  const { lab, server }: { lab: string; server: ServerView } = $props();
</script>

{#if server === 'gone'}
  <p data-testid="editor-needs-server" class="dim">When the server is back, you can write this protocol yourself.</p>
{:else}
  <p><a href={site.write(lab)} target="_blank">Write this protocol yourself</a></p>
  {#if lab === 'two-kings'}
    <p><a href={site.write('build-raft')} target="_blank">Build all of Raft: a project for a whole course</a></p>
  {:else if lab === 'the-shared-board'}
    <p><a href={site.write('build-crdt')} target="_blank">Build a CRDT: a project for an afternoon</a></p>
  {/if}
{/if}
