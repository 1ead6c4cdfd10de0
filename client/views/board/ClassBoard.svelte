<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { compare, type Comparer } from '#src/protocols/merge/comparison/comparison.ts';
  import type { EngineName } from '#src/protocols/merge/engine.ts';
  import { fieldIdOf, editIdOf, hasSeenEdit, type Edit } from '#src/protocols/merge/edit.ts';
  import type { BoardCrdt } from '#src/room/protocol-options.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { boardsOf } from '#src/lesson/observer/class-boards.ts';
  import type { ClassSnapshot } from '../../session/observer/class-view.svelte.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import { getHidden } from '../hidden-words.ts';
  import { absenceRow, type LostEdits, writersPanel } from './absence-rows.ts';
  import { classAuthors, colouredBySide } from './authors.ts';
  import { absencesOf, hasReachedAll, MAX_SIDES, currentSides, type Absence } from './class-board.ts';
  import Comparison from './comparison/Comparison.svelte';
  import { PageEngines } from './comparison/engines.svelte.ts';
  import { Replays } from './comparison/replays.ts';
  import AwayRows from './AwayRows.svelte';
  import Sides from './Sides.svelte';
  import type { MoreRows } from './comparison/result-row.ts';
  import { isClassLabKey } from '#src/lesson/lab-kit/class-play.ts';
  import Picture from '../slides/Picture.svelte';
  import { FRAMES } from '../slides/layout/panels.ts';

  /**
   * The class's shared board on the projector, live or in a recording. During a partition it shows each side's board.
   * Afterwards it shows what was written while cut off, and compares what the merge engines (last write wins and
   * several CRDTs) have made of that. An absence is what one side, or one unplugged student, wrote while cut off.
   */
  interface Props {
    /** The class's nodes at the time shown (`classMoment`), and the events that they have reported (`traceIndex`). */
    classSnapshot: ClassSnapshot;
    /**
     * Which board to show: each reset of the board starts a new edition. If null, it's the edition that most nodes
     * have, as in a recording, which lacks the room's state.
     */
    edition: number | null;
    /** The CRDT that phones write in. The default, 'crdt', is our own implementation, and the others are libraries. */
    crdt?: BoardCrdt;
    emptyHint?: string;
  }
  const props: Props = $props();
  const { classMoment, formerNameOf, traceIndex } = $derived(props.classSnapshot);

  const boards = boardsOf(untrack(() => traceIndex));
  /** Returns the words and names that the teacher has hidden. */
  const hidden = getHidden();
  const engines = new PageEngines();
  const chosenCrdt = $derived(props.crdt ?? 'crdt');
  /** Our own CRDT is used until the chosen library has been downloaded. */
  const activeCrdt = $derived(engines.isReady(chosenCrdt) ? chosenCrdt : 'crdt');
  $effect(() => {
    const names = [chosenCrdt];
    untrack(() => engines.loadInBackground(names));
  });
  /** Edits are replayed in short slices of time. Whatever reads this counter runs again for the next slice. */
  let replayedSlices = $state(0);
  const replays = new Replays(() => (replayedSlices += 1));
  onDestroy(() => replays.stop());

  const board = $derived(boards.edition(props.edition ?? boards.editionAt(classMoment.at) ?? 0));
  /** The fields of class labs have their own slides. */
  const isShown = ({ action }: Edit) => !isClassLabKey(action.key);

  /** A new `classMoment` arrives four times a second, but the boards are only drawn again if `redrawKey` changes. */
  const latestState = $derived.by(() => {
    const sides = currentSides(board, classMoment);
    const { edits } = board;
    const editsSoFar = edits.filter((edit) => board.madeAt(edit) <= classMoment.at && isShown(edit));
    const absences = absencesOf(board, editsSoFar, traceIndex, classMoment.nodes.length);
    const redrawKey = JSON.stringify(
      [sides, edits.length, absences.map((absence) => absence.edits.length)],
      (_, value: unknown) => (value instanceof Map ? [...value] : value),
    );
    return { sides, absences, edits, redrawKey };
  });
  const redrawKey = $derived(latestState.redrawKey);
  const edits = $derived(latestState.edits);
  /** The sides and the absences, as of the last change of `redrawKey`. */
  const boardState = $derived.by(() => {
    void redrawKey;
    const { sides, absences, edits: allEdits } = untrack(() => latestState);
    const isPartitioned = sides.length > 1;
    const mergedAbsences = isPartitioned ? [] : absences.filter((absence) => hasReachedAll(absence, sides));
    return {
      sides,
      absences,
      isPartitioned,
      mergedAbsences,
      // The version vector of the first side, which is the whole class unless it's split.
      seenVector: sides[0]!.seen,
      fieldIds: new Set(allEdits.filter(isShown).map(({ action }) => fieldIdOf(action))),
    };
  });

  /** The names are kept as a string, so that `authorOf` only changes when a name does. */
  const namesJson = $derived(JSON.stringify(classMoment.nodes.map(({ id, name }) => [id, name])));
  /** The nodes on each side of the current partition. Without one, the authors on each side of earlier partitions. */
  const nodesBySide = $derived(
    boardState.isPartitioned
      ? boardState.sides.map(({ nodes }) => nodes)
      : boardState.absences
          .flatMap(({ isUnplugged, authors }) => (isUnplugged ? [] : [authors]))
          .sort((a, b) => firstNodeIndex(a) - firstNodeIndex(b)),
  );
  const firstNodeIndex = (side: readonly NodeId[]) =>
    untrack(() => classMoment.nodes.findIndex(({ id }) => side.includes(id)));
  const authorOf = $derived.by(() => {
    const namesById = new Map(JSON.parse(namesJson) as [NodeId, string][]);
    return colouredBySide(classAuthors(namesById, formerNameOf), nodesBySide, namesById.size);
  });
  const missingEditCount = $derived(
    board.missingEditCount(
      classMoment.nodes.map(({ id }) => id),
      classMoment.at,
    ),
  );

  /** The replays of these engines, and of our own CRDT, by which `compare` places lost letters. Null until done. */
  function catchUpReplays(engineNames: readonly EngineName[]) {
    void replayedSlices;
    return replays.catchUp(engines.factoriesOf(['crdt', ...engineNames]), edits, (edit) => edit);
  }

  /** Tells `compare` which edits all sides had before the split. Empty if there has been no split. */
  const splitOptions = $derived.by((): { readonly precedesSplit?: (edit: Edit) => boolean } => {
    const { isPartitioned, sides, mergedAbsences } = boardState;
    if (isPartitioned) return { precedesSplit: (edit) => sides.every(({ seen }) => hasSeenEdit(seen, edit)) };
    // After the merge, an edit precedes the split if the first edit of every absence had seen it.
    const firstEdits = mergedAbsences.map((absence) => absence.edits[0]!);
    return mergedAbsences.length > 0
      ? { precedesSplit: (edit) => firstEdits.every((first) => first !== edit && hasSeenEdit(first.seen, edit)) }
      : {};
  });

  /** Each side's board in the active CRDT. Null while the edits are being replayed. */
  const sides = $derived.by(() => {
    const replaysByEngine = catchUpReplays([activeCrdt]);
    if (!replaysByEngine) return null;
    return boardState.sides.slice(0, MAX_SIDES).map(({ nodes, seen }, nth) => {
      const [merged, reference] = [activeCrdt, 'crdt' as const].map((name) =>
        replaysByEngine.get(name)!.read(seen, `side ${nth}`),
      );
      return {
        nodes: boardState.isPartitioned ? nodes : [],
        board: compare([merged!], reference!.engine, { ...splitOptions, fieldIds: boardState.fieldIds }),
      };
    });
  });
  const isEmpty = $derived(sides?.every(({ board }) => board.fields.length + board.failures.length === 0) === true);

  /** What these engines have made of all the class's edits. Null while the edits are being replayed. */
  function merge(engineNames: readonly EngineName[]) {
    const replaysByEngine = catchUpReplays(engineNames);
    if (replaysByEngine === null) return null;
    const referenceEngine = replaysByEngine.get('crdt')!.read(boardState.seenVector).engine;
    const merged = engineNames.map((name) => replaysByEngine.get(name)!.read(boardState.seenVector));
    return replays.areLedgersReady(merged) ? { merged, referenceEngine } : null;
  }

  const comparer: Comparer | null = $derived.by(() => {
    if (boardState.isPartitioned) return null;
    const { fieldIds } = boardState;
    return (engineNames, options) => {
      const results = merge(engineNames);
      return results && compare(results.merged, results.referenceEngine, { ...options, ...splitOptions, fieldIds });
    };
  });

  const lostEdits: LostEdits = $derived.by(() => {
    const results = boardState.mergedAbsences.length > 0 && merge(['lww', activeCrdt]);
    if (!results) return null;
    // An engine's ledger says what became of each edit in that engine.
    const [lostByLww, lostByCrdt] = results.merged.map(({ engine, ledgerKeeper }) => {
      const { entries } = ledgerKeeper.ledger(engine.fields());
      return new Set(entries.flatMap(({ edit, fate }) => (fate === 'lost' ? editIdOf(edit) : [])));
    });
    return { lww: lostByLww!, crdt: lostByCrdt! };
  });
  /** The first two sides have these colours. Other sides, and unplugged students, have none. */
  const colourOf = ({ authors }: Absence) => (['blue', 'pink'] as const)[nodesBySide.indexOf(authors)] ?? null;
  /** With few writers, the picture is low, so that their merged text is in sight below it. */
  const WRITERS_PICTURE = { emptyPx: 150, perWriterPx: 12 };
  const writersFrame = $derived({
    width: FRAMES.slide.width,
    height: Math.min(
      FRAMES.slide.height,
      WRITERS_PICTURE.emptyPx +
        WRITERS_PICTURE.perWriterPx * new Set(boardState.mergedAbsences.flatMap(({ authors }) => authors)).size,
    ),
  });
  const cast = $derived(
    boardState.mergedAbsences
      .flatMap(({ authors }) => authors)
      .map((id) => ({ id, name: authorOf(id)!.name, face: classMoment.nodes.find((node) => node.id === id)?.face })),
  );
  /** During a partition, only unplugged students get a row, because each side's whole board is shown. */
  const absenceRows = $derived(
    boardState.absences
      .filter(({ isUnplugged }) => isUnplugged || !boardState.isPartitioned)
      .map((absence) =>
        absenceRow(absence, boardState.mergedAbsences.includes(absence) ? lostEdits : null, {
          side: colourOf(absence),
          hidden: hidden(),
          nameOf: (id) => authorOf(id)!.name,
        }),
      ),
  );

  /** The source code of the CRDTs that students have written and offered for the comparison. */
  const codeByAuthor = $derived(boards.offers.codeByNode(classMoment.nodes.map(({ id }) => id)));
  const loadOfferedCrdts = () => import('./offered-crdts/OfferedCrdts.svelte');
  /** Makes the comparison's rows for the student's CRDT that the teacher has chosen. Null if none is chosen. */
  let studentCrdtRows = $state.raw<((shouldFold: boolean) => MoreRows) | null>(null);
  const comparedEdits = $derived(
    boardState.isPartitioned ? [] : edits.filter((edit) => hasSeenEdit(boardState.seenVector, edit) && isShown(edit)),
  );
  /**
   * Edits can also conflict without a split, if two students type at once or a clock is wrong. The comparison then
   * only appears if the teacher asks for it.
   */
  let isComparisonRequested = $state(false);
  const showsComparison = $derived(
    !boardState.isPartitioned &&
      !isEmpty &&
      (isComparisonRequested || boardState.mergedAbsences.length > 0 || studentCrdtRows !== null),
  );

  const HEADLINES = {
    split: 'The class is split. Each side has a board of its own.',
    merged: 'What was written apart has been merged.',
    empty: 'The board is empty.',
    'same-plugged-in': 'Everybody who is plugged in has the same board.',
    'same-awake': 'Everybody who is awake has the same board.',
    same: 'Everybody has the same board.',
  };
  const situation = $derived.by((): keyof typeof HEADLINES => {
    if (boardState.isPartitioned) return 'split';
    if (boardState.mergedAbsences.length > 0) return 'merged';
    if (isEmpty) return 'empty';
    if (classMoment.nodes.some(({ plugged }) => !plugged)) return 'same-plugged-in';
    return classMoment.nodes.some(({ state }) => state === 'asleep') ? 'same-awake' : 'same';
  });
</script>

<section class="board" class:walled={nodesBySide.length > 0} aria-label="The class’s board">
  <div class="flex-row wrap">
    <h2 data-testid="board-{situation}" aria-live="polite">{HEADLINES[situation]}</h2>
    {#if !boardState.isPartitioned && !isEmpty && boardState.mergedAbsences.length === 0}
      <Button aria-pressed={isComparisonRequested} onclick={() => (isComparisonRequested = !isComparisonRequested)}
        >Compare the ways of merging</Button
      >
    {/if}
  </div>
  {#if lostEdits}<div>
      <Picture panels={[writersPanel(boardState.mergedAbsences, lostEdits, colourOf)]} {cast} frame={writersFrame} />
    </div>{/if}
  {#if absenceRows.length > 0}<details class="rows" open={!showsComparison}>
      <summary>Written while cut off</summary><AwayRows rows={absenceRows} />
    </details>{/if}
  {#if !boardState.isPartitioned && isEmpty}
    <p class="hint muted">{props.emptyHint}</p>
  {:else if sides === null}
    <p class="hint muted">Reading the edits…</p>
  {:else if !showsComparison}
    <Sides {sides} {authorOf} />
  {/if}
  {#if boardState.sides.length > MAX_SIDES}
    <p class="muted">{boardState.sides.length - MAX_SIDES} more sides don’t fit here.</p>
  {/if}
  {#if codeByAuthor.size > 0}
    <!-- During a split, the offers are only hidden, so that the teacher's choice of CRDT outlasts the split. -->
    <div class="offers flex-row wrap" hidden={!comparer || isEmpty}>
      {#await loadOfferedCrdts() then { default: OfferedCrdts }}
        <Boundary what="students’ CRDTs">
          <OfferedCrdts
            offers={codeByAuthor}
            edits={comparedEdits}
            precedesSplit={splitOptions.precedesSplit}
            {authorOf}
            onrows={(rows) => (studentCrdtRows = rows)}
          />
        </Boundary>
      {:catch}
        <p class="small alarm">
          I could not fetch what shows students’ CRDTs. Reload this page when the server is back.
        </p>
      {/await}
    </div>
  {/if}
  {#if comparer && showsComparison}<Comparison
      {comparer}
      {engines}
      {authorOf}
      crdt={chosenCrdt}
      moreRows={studentCrdtRows}
    />{/if}
  {#if missingEditCount > 0}
    <p class="alarm">
      This page lacks {missingEditCount} of the edits, so phones may show something else. Either they’re still on their way,
      or somebody wrote more than it shows, and then a new board mends that.
    </p>
  {/if}
</section>

<style>
  .board {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: var(--gap-3);
  }

  h2 {
    color: var(--text);
    font-size: clamp(1.4rem, 2.6 * var(--vw), 2.4rem);
    font-weight: 700;
  }

  .flex-row:has(> h2) {
    justify-content: space-between;
  }

  /* Content from before the split belongs to no side, so it has no side's colour. */
  .walled :global(.part.shared) {
    color: var(--text-muted);
  }

  .rows {
    font-size: clamp(var(--size-text), 1.5 * var(--vw), 1.4rem);
  }

  .offers[hidden] {
    display: none;
  }

  .hint {
    max-width: 46ch;
    font-size: clamp(var(--size-large), 1.9 * var(--vw), 1.7rem);
  }
</style>
