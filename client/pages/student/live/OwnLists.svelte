<script lang="ts">
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
  import { LIST_ENGINES } from '#src/room/live/live-class.ts';
  import type { OwnListView } from '../../../session/student/live/own-list.ts';
  import { describeList, faultsOf, NO_FAULTS_TEXT, tileRows, tilesOf, tileStepFor } from '../../../views/live/tiles.ts';
  import Marks from '../../../views/slides/Marks.svelte';
  import { MISSING_LIST_TEXTS } from './own-words.ts';

  /** This node's three replicas, whole. They share the height that the page has left, and their tiles shrink to fit. */
  const { lists, self }: { lists: OwnListView['lists']; self: NodeId } = $props();
  const engines = $derived(LIST_ENGINES.filter((engine) => lists[engine] !== 'not in a hall'));

  const looksOf = (list: (typeof lists)['lww']) =>
    tilesOf(typeof list === 'string' ? null : list).map((tile) => tile && { ...tile, isOwn: tile.thing === self });
  let [width, height] = $state([340, 56]);
  const longest = $derived(Math.max(...engines.map((engine) => looksOf(lists[engine]).length)));
  const step = $derived(tileStepFor(Math.max(1, longest), { width, height }, 48));
</script>

{#each engines as engine (engine)}
  {const list = $derived(lists[engine])}
  <div class="list" role="group" aria-label={ENGINE_WORDS[engine].name}>
    <h3>
      {ENGINE_WORDS[engine].name}
      {#if typeof list !== 'string'}
        {const faults = $derived(faultsOf(list).map(({ text }) => text))}
        <span class={faults.length > 0 ? 'bad' : 'good'}>{faults.join(', ') || NO_FAULTS_TEXT}</span>
      {/if}
    </h3>
    <div class="tiles" bind:clientWidth={width} bind:clientHeight={height}>
      {#if typeof list === 'string'}
        <p class="small muted">{MISSING_LIST_TEXTS[list]}</p>
      {:else}
        <svg role="img" aria-label={describeList(list)}>
          <Marks marks={tileRows(looksOf(list), 0, 0, width, step)} />
        </svg>
      {/if}
    </div>
  </div>
{/each}

<style>
  .list {
    display: grid;
    flex: 1 0 0;
    grid-template-rows: auto 1fr;
    min-height: 68px;
    max-height: 11rem;
  }

  h3 {
    display: flex;
    justify-content: space-between;
    font-size: var(--size-text);
    line-height: 1.25;
    white-space: nowrap;
  }

  .good {
    color: var(--good);
  }

  .bad {
    color: var(--alarm);
  }

  .tiles {
    position: relative;
  }

  svg,
  p {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
</style>
