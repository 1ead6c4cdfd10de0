<script lang="ts">
  import type { PeerView } from '../../../session/student/snapshot/peer-view.ts';
  import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import { studentMesh, type DrawnNode } from '../../../views/mesh/drawn-parts.ts';
  import Legend from '../../../views/mesh/Legend.svelte';
  import MeshPicture from '../../../views/mesh/MeshPicture.svelte';
  import { shortNameList } from '../../../views/words/sentences.ts';
  import RoleBadge from '../node/RoleBadge.svelte';
  import ClassmateMenu from './ClassmateMenu.svelte';
  import PullPlug from './PullPlug.svelte';

  /**
   * Draws this node's links, which a tap cuts or mends, and lets the student unplug a classmate's node from the
   * network. It fills the height of its parent.
   */
  type Props = {
    snapshot: StudentSnapshot;
    actions: StudentActions;
    /** True below another view, such as gossip's. It leaves out the legend, and who has unplugged this node. */
    isSmall?: boolean;
  };
  const { snapshot, actions, isSmall = false }: Props = $props();
  /** `activity` is the open lab or question, if any. Links can't be cut meanwhile. */
  const { self, peers, isPartial, imposedFaults, activity } = $derived(snapshot);

  let showsAll = $state(false);
  /**
   * In a large class, the mesh is partial: a node only links to a few others. At first only those are shown, because
   * the whole class would be too crowded to tap.
   */
  const shownPeers = $derived(isPartial && !showsAll ? peers.filter(({ link }) => link !== 'closed') : peers);
  const mesh = $derived(studentMesh({ self, peers: shownPeers, isPartial }));

  /** Why the last tap did nothing. It's shown until that link is cut or mended. */
  let refusal = $state.raw<{ readonly peer: PeerView; readonly sentence: string } | null>(null);
  const problem = $derived(
    refusal && peers.some(({ id, cutBy }) => id === refusal?.peer.id && cutBy === refusal.peer.cutBy)
      ? refusal.sentence
      : null,
  );

  /** With more links than this, the student chooses from a menu. By default, no larger class has a full mesh. */
  const MAX_TAPPABLE_LINKS = 24;
  const hasMenu = $derived(activity === null && shownPeers.length > MAX_TAPPABLE_LINKS);
  const MAX_UNCROWDED_PEERS = 8;
  let chosenId = $state('');
  const chosenPeer = $derived(shownPeers.find(({ id }) => id === chosenId));

  /** By peer id: what a tap on that link does, and its label for screen readers. */
  const taps = $derived(
    new Map(
      (activity === null && !hasMenu ? shownPeers : []).map((peer) => [
        peer.id as string,
        { label: `${peer.cutBy === null ? 'Cut' : 'Mend'} the link to ${peer.name}`, act: () => toggleCut(peer) },
      ]),
    ),
  );

  function toggleCut(peer: PeerView): void {
    const sentence = actions.setCut(peer.id, peer.cutBy === null);
    refusal = sentence === null ? null : { peer, sentence };
  }

  const status = $derived.by(() => {
    if (activity !== null) return 'While a lab is open, you can’t cut links.';
    if (imposedFaults.unpluggedBy !== null && !isSmall) return `${imposedFaults.unpluggedBy} has pulled your plug.`;
    const namesOf = (cutter: PeerView['cutBy']) =>
      peers.filter(({ cutBy }) => cutBy === cutter).map(({ name }) => name);
    const [cutBySelf, cutByPeer] = [namesOf('self'), namesOf('peer')];
    const theirLinksText = cutByPeer.length === 1 ? 'its link' : 'their links';
    const cutByPeerSentence =
      cutByPeer.length === 0 ? '' : `${shortNameList(cutByPeer)} cut ${theirLinksText} to you. `;
    if (cutBySelf.length === 0) return `${cutByPeerSentence}${hasMenu ? 'Choose' : 'Tap'} a link to cut it.`;
    const linkNoun = cutBySelf.length === 1 ? 'link' : 'links';
    return `${cutByPeerSentence}You cut your ${linkNoun} to ${shortNameList(cutBySelf)}.${hasMenu ? '' : ' Tap again to mend.'}`;
  });
</script>

{#snippet overlay(node: DrawnNode, radius: number)}
  {#if snapshot.election}<RoleBadge {snapshot} {node} {radius} />{/if}
{/snippet}

<div class="links" class:isSmall class:crowded={shownPeers.length > MAX_UNCROWDED_PEERS}>
  <p class="small" class:muted={problem === null} class:alarm={problem !== null} role="status">{problem ?? status}</p>
  <MeshPicture label="Me and my links" nodes={mesh.nodes} links={mesh.links} centreId={self.id} {overlay} {taps} />
  <div class="below">
    {#if !isSmall}
      <Legend nodes={mesh.nodes} links={mesh.links} />
      {#if isPartial}<Switch on={showsAll} label="Show the whole class" onchange={(on) => (showsAll = on)} />{/if}
    {/if}
    {#if hasMenu}
      <ClassmateMenu
        label="The link to whom"
        classmates={shownPeers}
        chosenId={chosenPeer?.id}
        onchoose={(id) => (chosenId = id)}
      >
        <Button disabled={chosenPeer === undefined} onclick={() => chosenPeer && toggleCut(chosenPeer)}
          >{chosenPeer?.cutBy ? 'Mend' : 'Cut'} the link</Button
        >
      </ClassmateMenu>
    {/if}
    <!-- If the class is watching the leader election, the view above already has this control. -->
    {#if snapshot.mayUnplug && !(isSmall && snapshot.watching === 'leader')}<PullPlug {snapshot} {actions} />{/if}
  </div>
</div>

<style>
  .links {
    display: grid;
    grid-template: auto minmax(200px, 1fr) auto / minmax(0, 1fr);
    gap: var(--gap-1);
  }

  .isSmall {
    grid-template-rows: auto 340px auto;
  }

  .isSmall.crowded {
    grid-template-rows: auto 400px auto;
  }

  /* The picture mustn't move under a finger when the sentence changes. */
  p {
    min-height: 2.8em;
  }

  /* The picture mustn't move either when a cut adds a row to the legend. */
  @media (max-width: 599px) {
    .below > :global(ul) {
      align-content: end;
      min-height: 48px;
    }
  }

  .below {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-2);
  }
</style>
