<script lang="ts">
  import { onMount } from 'svelte';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { LIST_ENGINES } from '#src/protocols/board/shared-list.ts';
  import { staggerDelayMs } from '../../../platform/download.ts';
  import { speedUpSignatures } from '../../../platform/wasm/speed-up-signatures.ts';
  import type { OwnLiveView } from '../../../session/student/live/tab-live.ts';
  import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import type { StudentNode } from '../../../session/student/student-node.ts';
  import LazyComponent from '../../../ui/LazyComponent.svelte';
  import Button from '../../../ui/Button.svelte';
  import Tile from '../../../views/live/Tile.svelte';
  import { LIST_ENGINE_WORDS, verdictOf } from '../../../views/live/tiles.ts';
  import NodeDisc from '../../../views/marks/NodeDisc.svelte';
  import { leaderSentence, MISSING_REPLICA_TEXTS, ownSentence } from './own-words.ts';
  import OwnNeighbours from './OwnNeighbours.svelte';

  /** A student's page in the live class. Every part has a fixed height, so nothing moves under a finger. */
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

  /** Why the student's last cut or pull was refused. It takes the sentence's place for a moment. */
  let refusal = $state<string | null>(null);
  const REFUSAL_MS = 4_000;
  $effect(() => {
    if (refusal === null) return;
    const timer = setTimeout(() => (refusal = null), REFUSAL_MS);
    return () => clearTimeout(timer);
  });

  onMount(() => {
    const timer = setTimeout(speedUpSignatures, staggerDelayMs(peers.length + 1));
    return () => clearTimeout(timer);
  });

  const MAX_SHOWN_ENTRIES = 6;
  /** This node's entry comes first, and then those of the latest authors. */
  const entries = $derived.by(() => {
    const { lww } = view.replicas;
    const latestAuthors = typeof lww === 'string' ? [] : lww.newest.map(({ by }) => by).reverse();
    const ids = [...new Set([self.id, ...latestAuthors, ...(Object.keys(view.vector) as NodeId[])])];
    return ids.map((id) => ({ id, count: view.vector[id] ?? 0 }));
  });
</script>

<div class="live">
  <h2 data-testid="own-live-sentence" class={{ bad: refusal !== null }}>
    {refusal ?? ownSentence(snapshot, view, nameOf)}
  </h2>
  <p class="visually-hidden" role="alert">{refusal}</p>
  <div class="seen">
    <OwnNeighbours links={view.links} {snapshot} {actions} onanswer={(answer) => (refusal = answer)} />
  </div>
  <div class="flex-row leader">
    <p data-testid="own-live-leader">{leaderSentence(view.election, self.id, nameOf)}</p>
    {#if leader && mayUnplug}
      {const { id } = $derived(leader)}
      <Button onclick={async () => (refusal = await actions.unplugClassmate(id))}>Unplug the leader</Button>
    {/if}
  </div>
  <div>
    <h3>
      Your vector clock <span class="muted">{view.shares === 'list' ? 'things' : 'edits'} seen from each node</span>
    </h3>
    <ul class="flex-row vector">
      {#each entries.slice(0, MAX_SHOWN_ENTRIES) as { id, count } (id)}
        <li class="flex-row">
          <NodeDisc look="joined" face={nodeOf(id)?.face} size={26} />
          <span class="visually-hidden">{nameOf(id)}</span>{count}
        </li>
      {/each}
      {#if entries.length > MAX_SHOWN_ENTRIES}<li class="muted">…</li>{/if}
    </ul>
  </div>
  {#if view.shares === 'text' && studentNode}
    <LazyComponent what="the text" from={() => import('./OwnText.svelte')} props={{ studentNode }} />
  {/if}
  {#each view.shares === 'list' ? LIST_ENGINES : [] as engine (engine)}
    {const { name, kind } = $derived(LIST_ENGINE_WORDS[engine])}
    {const replica = $derived(view.replicas[engine])}
    <div role="group" aria-label={name}>
      <h3>
        {name} <span class="muted">{kind}</span>
        {#if typeof replica !== 'string'}
          {const { text, ink } = $derived(verdictOf(replica))}
          <span class="verdict {ink}">{text}</span>
        {/if}
      </h3>
      <div class="flex-row things">
        {#if typeof replica === 'string'}
          <p class="small muted">{MISSING_REPLICA_TEXTS[replica]}</p>
        {:else}
          {#each replica.newest as { id, name, by, fate } (id)}
            <Tile {name} {fate} tone={by === self.id ? 'blue' : undefined} size={34} />
          {/each}
          {#each view.pending as name, place (place)}<Tile {name} fate="not given" size={34} />{/each}
        {/if}
      </div>
    </div>
  {/each}
  <div class="flex-row buttons">
    {#if view.shares === 'list'}<div class="flex-row" role="group" aria-label="Add a thing">
        <b>Add</b>
        {#each view.offers as name, slot (slot)}
          <button type="button" aria-label="Add the {name}" onclick={() => actions.addThing(name)}>
            <Tile {name} tone="blue" size={48} />
          </button>
        {/each}
      </div>{/if}
    <Button disabled={imposedFaults.unplugged} onclick={() => (self.plugged ? actions.unplug() : actions.plug())}>
      {self.plugged ? 'Unplug me' : 'Plug me in'}
    </Button>
  </div>
</div>

<style>
  .live {
    display: flex;
    flex-direction: column;
    gap: var(--gap-2);
    max-width: 28rem;
    min-height: 100cqh;
    margin-inline: auto;
    padding: var(--gap-2) var(--gap-3) 0;
  }

  h2 {
    height: 2.5em;
    overflow: hidden;
    color: var(--text);
    font-size: var(--size-large);
    font-weight: 700;
    line-height: 1.25;
  }

  .leader {
    justify-content: space-between;
    height: var(--touch-target-size);
    font-weight: 700;
    line-height: 1.2;
  }

  .seen {
    padding: var(--gap-1);
    border-radius: var(--radius-large);
    background: var(--seen-panel-color);
  }

  h3 {
    display: flex;
    align-items: baseline;
    gap: var(--gap-2);
    font-size: var(--size-text);
    white-space: nowrap;
  }

  h3 .muted:not(.verdict) {
    overflow: hidden;
    font-size: var(--size-tiny);
    font-weight: 400;
    text-overflow: ellipsis;
  }

  .verdict {
    margin-inline-start: auto;
  }

  .good {
    color: var(--good);
  }

  .bad {
    color: var(--alarm);
  }

  .vector {
    --node-color: var(--border-strong);
    height: 30px;
    overflow: hidden;
    font-weight: 700;
  }

  .vector li {
    gap: 3px;
  }

  .things {
    gap: var(--gap-1);
    height: 38px;
    overflow-x: clip;
    line-height: 1.2;
  }

  .buttons {
    position: sticky;
    bottom: 0;
    justify-content: space-between;
    margin-top: auto;
    padding-block: var(--gap-2);
    border-top: 1px solid var(--border-subtle);
    background: var(--surface);
  }

  .buttons > div {
    gap: var(--gap-1);
  }

  button {
    display: flex;
  }
</style>
