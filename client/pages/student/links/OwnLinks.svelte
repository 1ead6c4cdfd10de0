<script lang="ts">
  import type { PeerView } from '../../../session/student/snapshot/peer-view.ts';
  import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import { drawnByStudent, type DrawnNode } from '../../../views/mesh/drawn-parts.ts';
  import Legend from '../../../views/mesh/Legend.svelte';
  import MeshPicture from '../../../views/mesh/MeshPicture.svelte';
  import { shortNameList } from '../../../views/words/sentences.ts';
  import RoleBadge from '../node/RoleBadge.svelte';
  import ClassmateMenu from './ClassmateMenu.svelte';
  import PullPlug from './PullPlug.svelte';

  /** This node's links, which a tap cuts or mends, and its classmates' plugs. It fills the height of its parent. */
  type Props = {
    snapshot: StudentSnapshot;
    actions: StudentActions;
    /** True below a demonstration, which needs the space, and already says what has happened to this node's plug. */
    isSmall?: boolean;
  };
  const { snapshot, actions, isSmall = false }: Props = $props();
  const { self, peers, partial, imposedFaults, lesson } = $derived(snapshot);

  let showsAll = $state(false);
  /** In a lecture, only linked peers are shown at first: a finger couldn't hit one of so many. */
  const shown = $derived(partial && !showsAll ? peers.filter(({ link }) => link !== 'closed') : peers);
  const mesh = $derived(drawnByStudent({ self, peers: shown, partial }));

  /** Why the last tap did nothing. It's shown for as long as that link stays as it was. */
  let refusal = $state.raw<{ readonly peer: PeerView; readonly sentence: string } | null>(null);
  const problem = $derived(
    refusal && peers.some(({ id, cutBy }) => id === refusal?.peer.id && cutBy === refusal.peer.cutBy)
      ? refusal.sentence
      : null,
  );

  /** With more links than this, the student chooses from a menu. It's the size of the largest default full mesh. */
  const MAX_TAPPED_LINKS = 24;
  const hasMenu = $derived(lesson === null && shown.length > MAX_TAPPED_LINKS);
  let chosenId = $state('');
  const chosen = $derived(shown.find(({ id }) => id === chosenId));

  const taps = $derived(
    new Map(
      (lesson === null && !hasMenu ? shown : []).map((peer) => [
        peer.id as string,
        { label: `${peer.cutBy === null ? 'Cut' : 'Mend'} the link to ${peer.name}`, act: () => toggle(peer) },
      ]),
    ),
  );

  function toggle(peer: PeerView): void {
    const sentence = actions.setCut(peer.id, peer.cutBy === null);
    refusal = sentence === null ? null : { peer, sentence };
  }

  const status = $derived.by(() => {
    if (lesson !== null) return 'While a lab is open, you can’t cut links.';
    if (imposedFaults.unpluggedBy !== null && !isSmall) return `${imposedFaults.unpluggedBy} has pulled your plug.`;
    const namesOf = (cutter: PeerView['cutBy']) =>
      peers.filter(({ cutBy }) => cutBy === cutter).map(({ name }) => name);
    const [own, theirs] = [namesOf('self'), namesOf('peer')];
    const whose = theirs.length === 1 ? 'its link' : 'their links';
    const cutOff = theirs.length === 0 ? '' : `${shortNameList(theirs)} cut ${whose} to you. `;
    if (own.length === 0) return `${cutOff}${hasMenu ? 'Choose' : 'Tap'} a link to cut it.`;
    const links = own.length === 1 ? 'link' : 'links';
    return `${cutOff}You cut your ${links} to ${shortNameList(own)}.${hasMenu ? '' : ' Tap again to mend.'}`;
  });
</script>

{#snippet overlay(node: DrawnNode, radius: number)}
  {#if snapshot.election}<RoleBadge {snapshot} {node} {radius} />{/if}
{/snippet}

<div class="links" class:isSmall class:crowded={shown.length > 8}>
  <p class="small" class:dim={problem === null} class:alarm={problem !== null} role="status">{problem ?? status}</p>
  <MeshPicture label="Me and my links" nodes={mesh.nodes} links={mesh.links} centreId={self.id} {overlay} {taps} />
  <div class="below">
    {#if !isSmall}
      <Legend nodes={mesh.nodes} links={mesh.links} />
      {#if partial}<Switch on={showsAll} label="Show the whole class" onchange={(on) => (showsAll = on)} />{/if}
    {/if}
    {#if hasMenu}
      <ClassmateMenu
        label="The link to whom"
        classmates={shown}
        chosenId={chosen?.id}
        onchoose={(id) => (chosenId = id)}
      >
        <Button disabled={chosen === undefined} onclick={() => chosen && toggle(chosen)}
          >{chosen?.cutBy ? 'Mend' : 'Cut'} the link</Button
        >
      </ClassmateMenu>
    {/if}
    <!-- Leader has the plugs at its top. -->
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
