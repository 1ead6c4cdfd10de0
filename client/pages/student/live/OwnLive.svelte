<script lang="ts">
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { fitText } from '#src/room/slides/text-width.ts';
  import type { OwnLiveView } from '../../../session/student/live/tab-live.ts';
  import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import type { StudentNode } from '../../../session/student/student-node.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import Button from '../../../ui/Button.svelte';
  import NodeDisc from '../../../views/marks/NodeDisc.svelte';
  import { leaderSentence, ownSentence } from './own-words.ts';
  import OwnLists from './OwnLists.svelte';
  import OwnMoves from './OwnMoves.svelte';
  import OwnNeighbours from './OwnNeighbours.svelte';

  /** A student's page in the live class. No part's height depends on what the class does, so nothing moves under a finger. */
  interface Props {
    view: OwnLiveView;
    snapshot: StudentSnapshot;
    actions: StudentActions;
    /** It has the board, which the text is typed on. */
    studentNode?: StudentNode;
  }
  const { view, snapshot, actions, studentNode }: Props = $props();
  const { self, peers, imposedFaults, mayUnplug } = $derived(snapshot);
  const leader = $derived(peers.find(({ id }) => id === view.election?.leader));
  const nodeOf = (id: NodeId) => (id === self.id ? self : peers.find((peer) => peer.id === id));
  const nameOf = (id: NodeId) => nodeOf(id)?.name ?? 'Somebody';
  const shortNameOf = (id: NodeId) => fitText(nameOf(id), 80, 14);

  /** Why the student's last cut or pull was refused. It takes the sentence's place for a moment. */
  let refusal = $state<string | null>(null);
  const REFUSAL_MS = 4_000;
  $effect(() => {
    if (refusal === null) return;
    const timer = setTimeout(() => (refusal = null), REFUSAL_MS);
    return () => clearTimeout(timer);
  });

  /** The neighbour whose faults are on offer, in the place of the leader and the vector clock. */
  let chosenId = $state<NodeId | null>(null);
  const chosen = $derived(
    view.paused || !view.links.some(({ ends }) => ends.includes(chosenId!))
      ? undefined
      : peers.find(({ id }) => id === chosenId),
  );

  const MAX_SHOWN_ENTRIES = 4;
  /** This node's entry comes first, and then the others as it has first heard of them. So each keeps its place. */
  const entryIds = $derived([...new Set([self.id, ...(Object.keys(view.vector) as NodeId[])])]);
</script>

<div class="live">
  <h2 data-testid="own-live-sentence" class={{ bad: refusal !== null, paused: view.paused }}>
    {#if view.paused}<b>Look at the projector</b>{:else}{refusal ?? ownSentence(snapshot, view)}{/if}
  </h2>
  <p class="visually-hidden" role="alert">{refusal}</p>
  {#if view.shares === 'list'}
    <OwnLists lists={view.lists} self={self.id} />
  {:else if studentNode}
    <div class="text">
      <LazyComponent
        what="the text"
        from={() => import('./OwnText.svelte')}
        props={{ studentNode, isReadOnly: view.paused }}
      />
    </div>
  {/if}
  <div class="seen">
    <div class="flex-row">
      <OwnNeighbours links={view.links} {snapshot} disabled={view.paused} bind:chosenId />
      <Button
        disabled={imposedFaults.unplugged || (view.paused && self.plugged)}
        onclick={() => (self.plugged ? actions.unplug() : actions.plug())}
      >
        {self.plugged ? 'Unplug me' : 'Plug me in'}
      </Button>
    </div>
    <div class="flex-row beliefs">
      {#if chosen}
        <Button onclick={() => (refusal = actions.setCut(chosen.id, chosen.cutBy === null))}>
          {chosen.cutBy === null ? 'Cut' : 'Mend'} the link
        </Button>
        {#if mayUnplug}
          <Button onclick={async () => (refusal = await actions.unplugClassmate(chosen.id))}>
            Unplug {fitText(chosen.name, 130, 16)}
          </Button>
        {/if}
      {:else}
        <div>
          <p class="truncate" data-testid="own-live-leader">{leaderSentence(view.election, self.id, shortNameOf)}</p>
          <ul class="flex-row" aria-label="Your vector clock">
            <li aria-hidden="true">Vector</li>
            {#each entryIds.slice(0, MAX_SHOWN_ENTRIES) as id (id)}
              <li class="flex-row entry" translate="no">
                <NodeDisc look="joined" face={nodeOf(id)?.face} size={20} />
                <span class="visually-hidden">{nameOf(id)}</span>{view.vector[id] ?? 0}
              </li>
            {/each}
            {#if entryIds.length > MAX_SHOWN_ENTRIES}<li>…</li>{/if}
          </ul>
        </div>
        {#if leader && mayUnplug}
          {const { id } = $derived(leader)}
          <Button disabled={view.paused} onclick={async () => (refusal = await actions.unplugClassmate(id))}>
            Unplug the leader
          </Button>
        {/if}
      {/if}
    </div>
  </div>
  {#if view.shares === 'list'}<OwnMoves {view} {actions} />{/if}
</div>

<style>
  .live {
    display: flex;
    flex-direction: column;
    gap: var(--gap-1);
    max-width: 28rem;
    min-height: 100cqh;
    margin-inline: auto;
    padding: var(--gap-1) var(--gap-3) var(--gap-2);
  }

  h2 {
    flex: none;
    height: 2.5em;
    overflow: hidden;
    color: var(--text);
    font-size: var(--size-large);
    font-weight: 700;
    line-height: 1.25;
  }

  .bad {
    color: var(--alarm);
  }

  .paused {
    align-content: center;
    padding-inline: var(--gap-2);
    border-radius: var(--radius);
    background: var(--text);
    color: var(--surface);
    text-align: center;
  }

  .paused b {
    font-size: 1.3em;
  }

  .seen {
    margin-top: auto;
    padding: var(--gap-1);
    border-radius: var(--radius-large);
    background: var(--seen-panel-color);
  }

  .beliefs {
    height: var(--touch-target-size);
  }

  .beliefs > div {
    flex: 1;
    min-width: 0;
    padding-inline-start: var(--gap-1);
    font-size: var(--size-small);
    font-weight: 600;
    line-height: 22px;
  }

  .beliefs > div + :global(button) {
    flex: none;
    width: 6.2rem;
    padding-block: 0;
    line-height: 1.1;
    white-space: normal;
  }

  ul {
    --node-color: var(--border-strong);
    gap: var(--gap-1);
    overflow: hidden;
    white-space: nowrap;
  }

  .entry {
    flex: none;
    gap: 2px;
    min-width: 2.75rem;
  }
</style>
