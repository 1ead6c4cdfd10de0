<script lang="ts">
  import type { ClassMoment, MomentNode } from '#src/lesson/observer/class-moment.ts';
  import { roundedDuration } from '../../../platform/time-words.ts';
  import { PATH_WORDS } from '../../../views/words/peer-words.ts';
  import type { TeacherPageState } from '../teacher-page-state.svelte.ts';

  /** Lists the selected node's links, each with the state that this node reports. A click selects the link. */
  interface Props {
    node: MomentNode;
    /** The other ends of the links to list. Null for all. */
    peerIds: readonly string[] | null;
    classMoment: ClassMoment;
    pageState: TeacherPageState;
    nameOf: (id: string) => string;
  }
  const { node, peerIds, classMoment, pageState, nameOf }: Props = $props();
  const links = $derived(
    classMoment.links
      .filter((link) => link.a === node.id || link.b === node.id)
      .filter((link) => peerIds?.includes(link.a === node.id ? link.b : link.a) ?? true)
      .map((link) => ({ link, peerName: nameOf(link.a === node.id ? link.b : link.a) }))
      .sort((x, y) => x.peerName.localeCompare(y.peerName)),
  );
</script>

<p class="small muted">
  Incarnation {node.incarnation}.
  {#if links.length > 0}Its links, by its own account:{/if}
</p>
<ul>
  {#each links as { link, peerName } (link.a + link.b)}
    <li>
      <button
        type="button"
        class="small"
        onclick={() =>
          pageState.selection.selectLink(
            link.a === node.id ? { from: link.a, to: link.b } : { from: link.b, to: link.a },
          )}
      >
        <span class="truncate" title={peerName}>to {peerName}</span>
        <span class="muted">
          {(link.a === node.id ? link.fromA : link.fromB) ?? 'nothing said'}{#if link.path !== null},
            {PATH_WORDS[link.path].word}{/if}{#if link.rttMs !== null},
            <span class="mono">{roundedDuration(link.rttMs)}</span>{/if}
        </span>
      </button>
    </li>
  {/each}
</ul>

<style>
  ul {
    margin-top: var(--gap-1);
    /* This height cuts a row in half, which shows that the list scrolls. */
    max-height: 11.4rem;
    overflow: hidden auto;
    margin-bottom: var(--gap-2);
  }

  button {
    display: flex;
    justify-content: space-between;
    gap: var(--gap-3);
    width: 100%;
    min-height: 28px;
    text-align: start;
  }

  button > :last-child {
    flex: none;
  }
</style>
