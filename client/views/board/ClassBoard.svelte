<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { isSceneKey } from '#src/lesson/board-scene/edits.ts';
  import { compare, type Comparer } from '#src/protocols/merge/comparison/comparison.ts';
  import type { EngineName } from '#src/protocols/merge/engine.ts';
  import { fieldOf, idOf, knows, type Edit } from '#src/protocols/merge/edit.ts';
  import type { BoardCrdt } from '#src/room/choices.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { boardsOf } from '#src/lesson/observer/class-boards.ts';
  import type { ClassSnapshot } from '../../session/observer/class-view.svelte.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import { getHidden } from '../hidden-words.ts';
  import { absenceRow, type Losses } from './absence-rows.ts';
  import { classAuthors, colouredBySide } from './authors.ts';
  import { absencesOf, hasMet, MAX_SIDES, sidesNow } from './class-board.ts';
  import Comparison from './comparison/Comparison.svelte';
  import { PageEngines } from './comparison/engines.svelte.ts';
  import { Replays } from './comparison/replays.ts';
  import AwayRows from './scene/AwayRows.svelte';
  import Sides from './Sides.svelte';
  import type { MoreRows } from './comparison/result-row.ts';

  /** The whole class's free board, live or in a recording: what each side has, and what became of it when they met. */
  interface Props {
    classSnapshot: ClassSnapshot;
    /** From the room's state. Null for the edition that most nodes have, as in a recording. */
    edition: number | null;
    /** The CRDT that phones write in. A recording is shown in ours. */
    crdt?: BoardCrdt;
    /** What to say while the board is empty. */
    hint?: string;
    /** True below a lab's result. Then only the comparison is shown, without a headline or the sides' boards. */
    isResult?: boolean;
  }
  const props: Props = $props();
  const { scene, formerNameOf, traceIndex } = $derived(props.classSnapshot);

  const boards = boardsOf(untrack(() => traceIndex));
  const hidden = getHidden();
  const engines = new PageEngines();
  const chosenCrdt = $derived(props.crdt ?? 'crdt');
  /** Ours stands in until the chosen library is there. */
  const crdtName = $derived(engines.isReady(chosenCrdt) ? chosenCrdt : 'crdt');
  $effect(() => {
    const names = [chosenCrdt];
    untrack(() => engines.loadInBackground(names));
  });
  let replayedSlices = $state(0);
  const replays = new Replays(() => (replayedSlices += 1));
  onDestroy(() => replays.stop());

  const board = $derived(boards.edition(props.edition ?? boards.editionAt(scene.at) ?? 0));
  /** The board's scene has a picture of its own. A recording lacks its steps, so there its lists are shown here. */
  const isShown = ({ action }: Edit) => !isSceneKey(action.key) || (props.edition === null && action.do === 'insert');

  /**
   * A new scene arrives four times a second, but the boards are only drawn again when `text`, their fingerprint,
   * changes.
   */
  const latest = $derived.by(() => {
    const sides = sidesNow(board, scene);
    const edits = board.edits(scene.at);
    const made = edits.filter((edit) => board.madeAt(edit) <= scene.at && isShown(edit));
    const absences = absencesOf(board, made, traceIndex, scene.nodes.length);
    const text = JSON.stringify(
      [sides, edits.length, absences.map((absence) => absence.edits.length)],
      (_, value: unknown) => (value instanceof Map ? [...value] : value),
    );
    return { sides, absences, edits, text };
  });
  const text = $derived(latest.text);
  const edits = $derived(latest.edits);
  const phase = $derived.by(() => {
    void text;
    const { sides, absences, edits: all } = untrack(() => latest);
    const isApart = sides.length > 1;
    const met = isApart ? [] : absences.filter((absence) => hasMet(absence, sides));
    return {
      sides,
      absences,
      isApart,
      met,
      seen: sides[0]!.seen,
      only: new Set(all.filter(isShown).map(({ action }) => fieldOf(action))),
    };
  });

  const names = $derived(JSON.stringify(scene.nodes.map(({ id, name }) => [id, name])));
  /** The authors of each side of the wall that is up, or else of those that have been. */
  const walled = $derived(
    phase.isApart
      ? phase.sides.map(({ nodes }) => nodes)
      : phase.absences
          .flatMap(({ isUnplugged, authors }) => (isUnplugged ? [] : [authors]))
          .sort((a, b) => placeOf(a) - placeOf(b)),
  );
  const placeOf = (side: readonly NodeId[]) => untrack(() => scene.nodes.findIndex(({ id }) => side.includes(id)));
  const authorOf = $derived.by(() => {
    const byId = new Map(JSON.parse(names) as [NodeId, string][]);
    return colouredBySide(classAuthors(byId, formerNameOf), walled, byId.size);
  });
  const missingEdits = $derived(
    board.untold(
      scene.nodes.map(({ id }) => id),
      scene.at,
    ),
  );

  function replayed(wanted: readonly EngineName[]) {
    void replayedSlices;
    return replays.catchUp(engines.factoriesOf(['crdt', ...wanted]), edits, (edit) => edit);
  }

  const split = $derived.by((): { readonly wasShared?: (edit: Edit) => boolean } => {
    const { isApart, sides, met } = phase;
    if (isApart) return { wasShared: (edit) => sides.every(({ seen }) => knows(seen, edit)) };
    const firsts = met.map((absence) => absence.edits[0]!);
    return met.length > 0
      ? { wasShared: (edit) => firsts.every((first) => first !== edit && knows(first.seen, edit)) }
      : {};
  });

  const sides = $derived.by(() => {
    const all = replayed([crdtName]);
    if (!all) return null;
    return phase.sides.slice(0, MAX_SIDES).map(({ nodes, seen }, nth) => {
      const [merged, order] = [crdtName, 'crdt' as const].map((name) => all.get(name)!.read(seen, `side ${nth}`));
      return {
        nodes: phase.isApart ? nodes : [],
        board: compare([merged!], order!.engine, { ...split, only: phase.only }),
      };
    });
  });
  const isEmpty = $derived(sides?.every(({ board }) => board.fields.length + board.failures.length === 0) === true);

  /** The engines with all edits that the class has. Null while they're being replayed. */
  function merge(wanted: readonly EngineName[]) {
    const all = replayed(wanted);
    if (all === null) return null;
    const order = all.get('crdt')!.read(phase.seen).engine;
    const merged = wanted.map((name) => all.get(name)!.read(phase.seen));
    return replays.areLedgersReady(merged) ? { merged, order } : null;
  }

  const comparer: Comparer | null = $derived.by(() => {
    if (phase.isApart) return null;
    const { only } = phase;
    return (wanted, options) => {
      const found = merge(wanted);
      return found && compare(found.merged, found.order, { ...options, ...split, only });
    };
  });

  const losses: Losses = $derived.by(() => {
    const found = phase.met.length > 0 && merge(['lww', crdtName]);
    if (!found) return null;
    const [lww, crdt] = found.merged.map(({ engine, keeper }) => {
      const { entries } = keeper.ledger(engine.fields());
      return new Set(entries.flatMap(({ edit, fate }) => (fate === 'lost' ? idOf(edit) : [])));
    });
    return { lww: lww!, crdt: crdt! };
  });
  /** While a wall is up, its sides have their boards instead of rows. */
  const rows = $derived(
    phase.absences
      .filter(({ isUnplugged }) => isUnplugged || !phase.isApart)
      .map((absence) =>
        absenceRow(absence, phase.met.includes(absence) ? losses : null, {
          side: (['blue', 'pink'] as const)[walled.indexOf(absence.authors)] ?? null,
          hidden: hidden(),
          nameOf: (id) => authorOf(id)!.name,
        }),
      ),
  );

  const offers = $derived(boards.offers.of(scene.nodes.map(({ id }) => id)));
  const loadOffers = () => import('./offered-crdts/OfferedCrdts.svelte');
  let crdtRows = $state.raw<((folds: boolean) => MoreRows) | null>(null);
  const comparedEdits = $derived(phase.isApart ? [] : edits.filter((edit) => knows(phase.seen, edit) && isShown(edit)));
  /** Edits also collide without a split, if two type at once or a clock is wrong. That's only shown on request. */
  let isAskedFor = $state(false);
  const showsComparison = $derived(
    !phase.isApart && !isEmpty && (props.isResult === true || isAskedFor || phase.met.length > 0 || crdtRows !== null),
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
    if (phase.isApart) return 'split';
    if (phase.met.length > 0) return 'merged';
    if (isEmpty) return 'empty';
    if (scene.nodes.some(({ plugged }) => !plugged)) return 'same-plugged-in';
    return scene.nodes.some(({ state }) => state === 'asleep') ? 'same-awake' : 'same';
  });
</script>

<section class="board" class:walled={walled.length > 0} aria-label="The class’s board">
  {#if !(props.isResult && showsComparison)}
    <div class="beside wrap">
      <h2 data-testid="board-{situation}" aria-live="polite">{HEADLINES[situation]}</h2>
      {#if !phase.isApart && !isEmpty && phase.met.length === 0}
        <Button aria-pressed={isAskedFor} onclick={() => (isAskedFor = !isAskedFor)}>Compare the ways of merging</Button
        >
      {/if}
    </div>
    {#if rows.length > 0}<div class="rows"><AwayRows title="Written while cut off" {rows} /></div>{/if}
    {#if !phase.isApart && isEmpty}
      <p class="hint dim">{props.hint}</p>
    {:else if sides === null}
      <p class="hint dim">Reading the edits…</p>
    {:else if !showsComparison}
      <Sides {sides} {authorOf} />
    {/if}
    {#if phase.sides.length > MAX_SIDES}
      <p class="dim">{phase.sides.length - MAX_SIDES} more sides don’t fit here.</p>
    {/if}
  {/if}
  {#if offers.size > 0}
    <!-- While the class is split, this is only hidden, so that the teacher's choice of CRDT outlasts the split. -->
    <div class="offers beside wrap" hidden={!comparer || isEmpty}>
      {#await loadOffers() then { default: OfferedCrdts }}
        <Boundary what="students’ CRDTs">
          <OfferedCrdts
            {offers}
            edits={comparedEdits}
            wasShared={split.wasShared}
            {authorOf}
            onrows={(rows) => (crdtRows = rows)}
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
      moreRows={crdtRows}
    />{/if}
  {#if missingEdits > 0}
    <p class="alarm">
      This page lacks {missingEdits} of the edits, so phones may show something else. Their authors left before it began to
      watch, or wrote more than it shows. A new board mends that.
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
    color: var(--ink);
    font-size: clamp(1.4rem, 2.6 * var(--vw), 2.4rem);
    font-weight: 700;
  }

  .beside:has(> h2) {
    justify-content: space-between;
  }

  /* What all had before the split belongs to no side. */
  .walled :global(.part.shared) {
    color: var(--ink-2);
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
