<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { idOf, knows, type EditId } from '#src/protocols/merge/edit.ts';
  import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
  import { MAX_ORDERED_ACTIONS } from '#src/node/network/node-condition.ts';
  import { erasuresOf, mayHaveErasure, type Erasure } from '#src/protocols/board/erasures.ts';
  import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
  import { boardsOf } from '#src/lesson/observer/class-boards.ts';
  import type { ClassSnapshot } from '../../../../session/observer/class-view.svelte.ts';
  import { USUAL_KEYS } from '../../../../session/student/board/default-board-fields.ts';
  import Button from '../../../../ui/Button.svelte';
  import { Replays } from '../../../../views/board/comparison/replays.ts';
  import FieldName from '../../../../views/board/FieldName.svelte';
  import type { TeacherControls } from '../watch.ts';
  import { firstWriterOf, restorerOf, restoringActions } from './restoring.ts';

  /** Says who has erased all or most of a text, and offers to bring it back. */
  const props: { classSnapshot: ClassSnapshot; teacher: TeacherControls } = $props();
  const { scene, formerNameOf } = $derived(props.classSnapshot);
  const { snapshot, actions, pageState } = $derived(props.teacher);
  const { boardEdition, hidden } = $derived(snapshot.network.choices);

  /** More lines would push the board off the projector. */
  const MAX_SHOWN = 2;

  /** Classmates report a moment later that they have the erasure. Only if none does, the eraser's node restores. */
  const WAIT_FOR_CLASSMATES_MS: Milliseconds = 5_000;

  const boards = boardsOf(untrack(() => props.classSnapshot.traceIndex));
  let replayedSlices = $state(0);
  const replays = new Replays(() => (replayedSlices += 1));
  onDestroy(() => replays.stop());

  const board = $derived(boards.edition(boardEdition));
  const edits = $derived(board.edits(scene.at));
  /** The array of edits grows in place. */
  const editCount = $derived(board.edits(scene.at).length);
  const erasures = $derived.by(() => {
    void [editCount, replayedSlices];
    if (!mayHaveErasure(edits)) return [];
    const crdt = replays.catchUp(new Map([['crdt', LIGHT_ENGINES.crdt]]), edits, (edit) => edit)?.get('crdt');
    return crdt ? erasuresOf(crdt.read()) : [];
  });

  /** The erasures that the teacher has answered. Ids begin again on a new board. */
  const answered = new SvelteSet<`${number} ${EditId}`>();
  const keyOf = ({ edit }: Erasure) => `${boardEdition} ${idOf(edit)}` as const;
  const shown = $derived(
    erasures.filter((each) => each.restoredBy === null && !answered.has(keyOf(each))).slice(-MAX_SHOWN),
  );

  $effect(() => {
    pageState.firstWriterOf = (by, words) => firstWriterOf(erasures, by, words);
    return () => (pageState.firstWriterOf = null);
  });

  async function restore(erasure: Erasure): Promise<void> {
    const key = keyOf(erasure);
    // At once, so that a second click can't bring the text back twice.
    answered.add(key);
    const problem = await orderRestoring(erasure);
    pageState.networkTools.problem = problem;
    if (problem !== null) answered.delete(key);
  }

  function restorerNow(erasure: Erasure): NodeId | undefined {
    const running = scene.nodes.flatMap(({ id, state }) => (state === 'joined' || state === 'isolated' ? id : []));
    const able = running.filter((id) => knows(board.seenBy([id], scene.at), erasure.edit));
    return restorerOf(erasure, able, hidden);
  }

  function isReady(erasure: Erasure): boolean {
    const { author } = erasure.edit;
    const erasedAt = board.madeAt(erasure.edit);
    return (restorerNow(erasure) ?? author.node) !== author.node || scene.at - erasedAt > WAIT_FOR_CLASSMATES_MS;
  }

  async function orderRestoring(erasure: Erasure): Promise<string | null> {
    const id = restorerNow(erasure);
    if (id === undefined) return 'No node that could type the text again has the erasure yet. Heal, and try again.';
    const all = restoringActions(erasure, hidden);
    while (all.length > 0) {
      const problem = await actions.act({ do: 'edit', id, actions: all.splice(0, MAX_ORDERED_ACTIONS) });
      if (problem !== null) return problem;
    }
    return null;
  }
</script>

{#each shown as erasure (keyOf(erasure))}
  {@const { author, action } = erasure.edit}
  {@const what = erasure.isAll ? 'everything' : 'most of the text'}
  <div class="erasure beside wrap" role="alert" data-testid="erasure-{erasure.isAll ? 'all' : 'most'}">
    <p>
      <b data-by={author.node}>{formerNameOf?.(author.node) ?? 'Somebody'}</b>
      {#if action.key === USUAL_KEYS.text}
        erased {what}.
      {:else}
        {@const begunBy = edits.find((edit) => edit.action.key === action.key)?.author.node}
        erased {what} in ‘<FieldName field={{ key: action.key, begunBy }} />’.
      {/if}
    </p>
    <Button
      look="main"
      disabled={snapshot.server !== 'connected' || !isReady(erasure)}
      onclick={() => void restore(erasure)}>Restore</Button
    >
    <Button look="plain" onclick={() => answered.add(keyOf(erasure))}>Leave it</Button>
  </div>
{/each}

<style>
  .erasure {
    gap: var(--gap-2) var(--gap-4);
    padding-bottom: var(--gap-3);
    border-bottom: 1px solid var(--line);
  }

  p {
    color: var(--alarm);
    font-size: clamp(1.4rem, 2.6 * var(--vw), 2.4rem);
  }
</style>
