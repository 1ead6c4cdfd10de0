<script lang="ts">
  import { site } from '../../../route.ts';
  import type { ServerStatus } from '../../../session/connection/room-connection.ts';

  /**
   * Links to the editor in which a student writes a lab's protocol, and to a larger project if the lab has one: Raft
   * for the lab on leader election ('two-kings'), and a CRDT for the one on counters ('count-the-goals'). The editor
   * loads from the server, so there's no link while that's down.
   */
  const { lab, server }: { lab: string; server: ServerStatus } = $props();
</script>

{#if server === 'gone'}
  <p data-testid="editor-needs-server" class="muted">When the server is back, you can write this protocol yourself.</p>
{:else}
  <p><a href={site.write(lab)} target="_blank">Write this protocol yourself</a></p>
  {#if lab === 'two-kings'}
    <p><a href={site.write('build-raft')} target="_blank">Build all of Raft: a project for a whole course</a></p>
  {:else if lab === 'count-the-goals'}
    <p><a href={site.write('build-crdt')} target="_blank">Build a CRDT: a project for an afternoon</a></p>
  {/if}
{/if}
