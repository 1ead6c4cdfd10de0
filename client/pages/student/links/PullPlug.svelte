<script lang="ts">
  import { PULL_MS } from '#src/room/plugs/pulled-plugs.ts';
  import type { PeerView } from '../../../session/student/snapshot/peer-view.ts';
  import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import ClassmateMenu from './ClassmateMenu.svelte';

  /**
   * Lets a student take any classmate's node off the network for a few seconds (‘pull its plug’), even one without a
   * link to this node. The elected leader is preselected.
   */
  interface Props {
    snapshot: StudentSnapshot;
    actions: StudentActions;
    /** Draws the button as the page's main action. */
    isMain?: boolean;
  }
  const { snapshot, actions, isMain = false }: Props = $props();
  const leader = $derived(snapshot.election?.leader);
  const classmates = $derived(
    snapshot.peers.map(({ id, name }) => ({ id, name: id === leader ? `${name}, the leader` : name })),
  );

  let chosenId = $state<string | null>(null);
  const targetPeer = $derived(snapshot.peers.find(({ id }) => id === (chosenId ?? leader)));
  let isRequestPending = $state(false);
  let problem = $state<string | null>(null);
  let unpluggedPeer = $state.raw<PeerView | null>(null);
  const isStillUnplugged = $derived(snapshot.peers.some(({ id, plugged }) => id === unpluggedPeer?.id && !plugged));

  async function pull(peer: PeerView): Promise<void> {
    isRequestPending = true;
    problem = await actions.unplugClassmate(peer.id);
    isRequestPending = false;
    if (problem !== null) return;
    unpluggedPeer = peer;
    chosenId = null;
  }

  function choose(id: string): void {
    chosenId = id;
    problem = null;
  }
</script>

<div role="group" aria-label="A classmate’s plug">
  <ClassmateMenu label="Whose plug" {classmates} chosenId={targetPeer?.id} onchoose={choose}>
    <Button
      look={isMain ? 'main' : 'normal'}
      disabled={targetPeer === undefined || isRequestPending}
      onclick={() => targetPeer && void pull(targetPeer)}>Pull the plug</Button
    >
  </ClassmateMenu>
  <p class="small" class:muted={problem === null} class:alarm={problem !== null} role="status">
    {#if problem !== null}
      {problem}
    {:else if unpluggedPeer && isStillUnplugged}
      You pulled {unpluggedPeer.name}’s plug. It goes back in by itself.
    {:else}
      It stays out for {PULL_MS / 1_000} seconds, and the class sees that it was you.
    {/if}
  </p>
</div>

<style>
  p {
    min-height: 2.8em;
    margin-top: var(--gap-1);
  }
</style>
