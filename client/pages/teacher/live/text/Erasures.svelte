<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { editIdOf, hasSeenEdit, type EditId } from '#src/protocols/merge/edit.ts';
  import { MAX_EDITS_PER_ORDER } from '#src/node/network/node-condition.ts';
  import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
  import { erasuresOf, mayHaveErasure, type Erasure } from '#src/protocols/board/erasures.ts';
  import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
  import { boardsOf } from '#src/lesson/observer/class-boards.ts';
  import type { ClassSnapshot } from '../../../../session/observer/class-view.svelte.ts';
  import Button from '../../../../ui/Button.svelte';
  import { Replays } from '../../../../views/board/comparison/replays.ts';
  import { PageEngines } from '../../../../views/board/comparison/engines.svelte.ts';
  import type { TeacherActions, TeacherSnapshot } from '../../../../session/teacher/teacher-snapshot.ts';
  import type { TeacherPageState } from '../../teacher-page-state.svelte.ts';
  import { alignedWithYjs } from './text-replays.ts';
  import { originalWriterOf, chooseRestorer, restoringActions } from './restoring.ts';

  /**
   * Says who has erased all or most of the live class's text, and offers to bring it back. The teacher's
   * page can't edit the board, so it orders a student's node, the restorer, to type the text again.
   */
  interface Props {
    classSnapshot: ClassSnapshot;
    snapshot: TeacherSnapshot;
    actions: TeacherActions;
    pageState: TeacherPageState;
  }
  const props: Props = $props();
  const { classMoment, formerNameOf } = $derived(props.classSnapshot);
  const { snapshot, actions, pageState } = $derived(props);
  const { boardEdition, hidden } = $derived(snapshot.roomState.choices);

  /** More lines would push the class off the projector. */
  const MAX_NOTICES = 2;

  /**
   * Other nodes report a moment later that they have the erasure. The eraser's own node only restores the text if none
   * of them has done so within this time.
   */
  const WAIT_FOR_CLASSMATES_MS: Milliseconds = 5_000;

  const boards = boardsOf(untrack(() => props.classSnapshot.traceIndex));
  /**
   * Erasures are found by replaying all edits through a CRDT, a few milliseconds at a time. The count rises after each
   * slice, so that `erasures` is computed again and continues the replay.
   */
  let replayedSliceCount = $state(0);
  const engines = new PageEngines();
  engines.loadInBackground(['yjs']);
  const replays = new Replays(() => (replayedSliceCount += 1), alignedWithYjs(engines));
  onDestroy(() => replays.stop());

  const board = $derived(boards.edition(boardEdition));
  /** Only the edits that the class has count. Otherwise an eraser could restore the text for this page alone. */
  const seen = $derived(
    board.seenBy(
      classMoment.nodes.map(({ id }) => id),
      classMoment.at,
    ),
  );
  const seenJson = $derived(JSON.stringify([...seen]));
  const erasures = $derived.by(() => {
    void [seenJson, replayedSliceCount];
    const { edits } = board;
    if (!engines.isReady('yjs') || !mayHaveErasure(edits)) return [];
    const crdt = replays.catchUp(engines.factoriesOf(['crdt']), edits)?.get('crdt');
    const all = crdt ? erasuresOf(crdt.read(untrack(() => seen))) : [];
    return all.filter(({ edit }) => edit.action.key === TEXT_KEY);
  });

  /**
   * The erasures that the teacher has restored or dismissed. Each wipe of the board begins a new edition, in which the
   * ids of edits begin again, so a key has both.
   */
  const handledKeys = new SvelteSet<`${number} ${EditId}`>();
  const keyOf = ({ edit }: Erasure) => `${boardEdition} ${editIdOf(edit)}` as const;
  const unhandledErasures = $derived(
    erasures.filter((each) => each.restoredBy === null && !handledKeys.has(keyOf(each))).slice(-MAX_NOTICES),
  );

  $effect(() => {
    pageState.originalWriterOf = (by, words) => originalWriterOf(erasures, by, words);
    return () => (pageState.originalWriterOf = null);
  });

  async function restore(erasure: Erasure): Promise<void> {
    const key = keyOf(erasure);
    // The erasure is marked before the request is sent, so that a second click can't restore the text twice.
    handledKeys.add(key);
    const problem = await orderRestoring(erasure);
    pageState.networkTools.problem = problem;
    if (problem !== null) handledKeys.delete(key);
  }

  function currentRestorer(erasure: Erasure): NodeId | undefined {
    // An `isolated` node has no links to other nodes, but can still type.
    const runningIds = classMoment.nodes.flatMap(({ id, state }) =>
      state === 'joined' || state === 'isolated' ? id : [],
    );
    const idsWithErasure = runningIds.filter((id) => hasSeenEdit(board.seenBy([id], classMoment.at), erasure.edit));
    return chooseRestorer(erasure, idsWithErasure, hidden);
  }

  /** Whether a restorer other than the eraser is available, or the wait for one is over. */
  function canRestore(erasure: Erasure): boolean {
    const { author } = erasure.edit;
    const erasedAt = board.madeAt(erasure.edit);
    return (
      (currentRestorer(erasure) ?? author.node) !== author.node || classMoment.at - erasedAt > WAIT_FOR_CLASSMATES_MS
    );
  }

  async function orderRestoring(erasure: Erasure): Promise<string | null> {
    const id = currentRestorer(erasure);
    if (id === undefined) return 'No node that could type the text again has the erasure yet. Heal, and try again.';
    const unsentActions = restoringActions(erasure, hidden);
    while (unsentActions.length > 0) {
      const problem = await actions.act({ do: 'edit', id, actions: unsentActions.splice(0, MAX_EDITS_PER_ORDER) });
      if (problem !== null) return problem;
    }
    return null;
  }
</script>

{#each unhandledErasures as erasure (keyOf(erasure))}
  {const { author } = $derived(erasure.edit)}
  {const extentText = $derived(erasure.isWholeText ? 'everything' : 'most of the text')}
  <div class="erasure flex-row wrap" role="alert" data-testid="erasure-{erasure.isWholeText ? 'all' : 'most'}">
    <p>
      <b data-by={author.node}>{formerNameOf?.(author.node) ?? 'Somebody'}</b>
      erased {extentText}.
    </p>
    <Button
      look="main"
      disabled={snapshot.server !== 'connected' || !canRestore(erasure)}
      onclick={() => void restore(erasure)}
    >
      Restore
    </Button>
    <Button look="plain" onclick={() => handledKeys.add(keyOf(erasure))}>Leave it</Button>
  </div>
{/each}

<style>
  .erasure {
    gap: var(--gap-2) var(--gap-4);
  }

  p {
    color: var(--alarm);
    font-size: 1.6rem;
  }
</style>
