<script lang="ts">
  import { PULL_MS } from '#src/room/plugs/pulled-plugs.ts';
  import type { PeerView } from '../../../session/student/snapshot/peer-view.ts';
  import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import ClassmateMenu from './ClassmateMenu.svelte';

  /** Lets a student unplug any classmate, also one without a link to this node. The leader is preselected. */
  interface Props {
    snapshot: StudentSnapshot;
    actions: StudentActions;
    /** True where it's the one thing to do. */
    isMain?: boolean;
  }
  const { snapshot, actions, isMain = false }: Props = $props();
  const leader = $derived(snapshot.election?.leader);
  const classmates = $derived(
    snapshot.peers.map(({ id, name }) => ({ id, name: id === leader ? `${name}, the leader` : name })),
  );

  let chosenId = $state<string | null>(null);
  const victim = $derived(snapshot.peers.find(({ id }) => id === (chosenId ?? leader)));
  let isAsking = $state(false);
  let problem = $state<string | null>(null);
  let pulled = $state.raw<PeerView | null>(null);
  const isStillOut = $derived(snapshot.peers.some(({ id, plugged }) => id === pulled?.id && !plugged));

  async function pull(peer: PeerView): Promise<void> {
    isAsking = true;
    problem = await actions.unplugClassmate(peer.id);
    isAsking = false;
    if (problem !== null) return;
    pulled = peer;
    chosenId = null;
  }

  function choose(id: string): void {
    chosenId = id;
    problem = null;
  }
</script>

<div role="group" aria-label="A classmate’s plug">
  <ClassmateMenu label="Whose plug" {classmates} chosenId={victim?.id} onchoose={choose}>
    <Button
      look={isMain ? 'main' : 'normal'}
      disabled={victim === undefined || isAsking}
      onclick={() => victim && void pull(victim)}>Pull the plug</Button
    >
  </ClassmateMenu>
  <p class="small" class:dim={problem === null} class:alarm={problem !== null} role="status">
    {#if problem !== null}
      {problem}
    {:else if pulled && isStillOut}
      You pulled {pulled.name}’s plug. It goes back in by itself.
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
