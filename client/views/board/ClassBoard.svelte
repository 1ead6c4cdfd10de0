<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { compare, worstOf, type Comparer } from '#src/merge/comparison/comparison.ts';
  import type { EngineName } from '#src/merge/engine.ts';
  import type { EngineFactory } from '#src/merge/engines.ts';
  import { knows, type Edit } from '#src/merge/edit.ts';
  import { LIGHT_ENGINES } from '#src/merge/light-engines.ts';
  import type { Side } from '#src/services/board/watched.ts';
  import type { NodeId } from '#src/vocabulary.ts';
  import type { ClassSnapshot } from '../../session/observing/class-view.svelte.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import { classAuthors } from './authors.ts';
  import { boardPhaseOf, boardsOf, MAX_SIDES } from './class-board.ts';
  import Comparison from './comparison/Comparison.svelte';
  import { PageEngines } from './comparison/engines.svelte.ts';
  import { Replays } from './comparison/replays.ts';
  import Sides from './Sides.svelte';
  import type { MoreRows } from './comparison/result-row.ts';

  /** The whole class's board, live or in a recording: what each side has, and what became of it when they met. */
  interface Props {
    classSnapshot: ClassSnapshot;
    /** From the room's state. Null for the edition that most nodes have, as in a recording. */
    edition: number | null;
    /** What to say while the board is empty. */
    hint?: string;
    /** True below a lab's result. Then only the comparison is shown, without a headline or the sides' boards. */
    isResult?: boolean;
  }
  const props: Props = $props();
  const { scene, formerNameOf } = $derived(props.classSnapshot);

  const boards = boardsOf(untrack(() => props.classSnapshot.traceIndex));
  const engines = new PageEngines();
  let replayedSlices = $state(0);
  const replays = new Replays(() => (replayedSlices += 1));
  onDestroy(() => replays.stop());

  const board = $derived(boards.edition(props.edition ?? boards.editionAt(scene.at) ?? 0));
  /**
   * A new scene arrives four times a second, but the boards are only drawn again when `text`, their fingerprint,
   * changes.
   */
  const latest = $derived.by(() => {
    const phase = boardPhaseOf(board, scene);
    const edits = board.edits(scene.at);
    const text = JSON.stringify([phase, edits.length], (_, value: unknown) =>
      value instanceof Map ? [...value] : value,
    );
    return { phase, edits, text };
  });
  const text = $derived(latest.text);
  const edits = $derived(latest.edits);
  const phase = $derived.by(() => {
    void text;
    return untrack(() => latest.phase);
  });

  const names = $derived(JSON.stringify(scene.nodes.map(({ id, name }) => [id, name])));
  const authorOf = $derived(classAuthors(new Map(JSON.parse(names) as [NodeId, string][]), formerNameOf));
  const missingEdits = $derived(
    board.untold(
      scene.nodes.map(({ id }) => id),
      scene.at,
    ),
  );

  function replayed(wanted: ReadonlyMap<EngineName, EngineFactory>) {
    void replayedSlices;
    return replays.catchUp(new Map([['crdt', LIGHT_ENGINES.crdt], ...wanted]), edits, (edit) => edit);
  }

  const split = $derived.by(() => {
    if (phase.kind === 'together') return {};
    const { sides } = phase;
    return { wasShared: (edit: Edit) => sides.every(({ seen }) => knows(seen, edit)) };
  });

  const sides = $derived.by(() => {
    const all: readonly Side[] = phase.kind === 'together' ? [{ nodes: [], seen: phase.seen }] : phase.sides;
    const crdt = replayed(new Map())?.get('crdt');
    if (!crdt) return null;
    return all.slice(0, MAX_SIDES).map(({ nodes, seen }, nth) => {
      const merged = crdt.read(seen, `side ${nth}`);
      return { nodes, board: compare([merged], merged.engine, split) };
    });
  });
  const isEmpty = $derived(sides?.every(({ board }) => board.fields.length + board.failures.length === 0) === true);

  const comparer: Comparer | null = $derived.by(() => {
    if (phase.kind === 'apart') return null;
    const { seen } = phase;
    return (wanted, options) => {
      const all = replayed(wanted);
      if (all === null) return null;
      const order = all.get('crdt')!.read(seen).engine;
      const merged = Array.from(wanted.keys(), (name) => all.get(name)!.read(seen));
      return replays.areLedgersReady(merged) ? compare(merged, order, { ...options, ...split }) : null;
    };
  });
  /** Edits also collide without a split: if two type at once, or if a clock is wrong. */
  const hasCollisions = $derived(
    phase.kind === 'merged' ||
      comparer?.(new Map([['lww', LIGHT_ENGINES.lww]]), {})?.fields.some(({ results }) => worstOf(results) !== 'kept'),
  );

  const offers = $derived(boards.offers.of(scene.nodes.map(({ id }) => id)));
  const loadOffers = () => import('./offered-crdts/OfferedCrdts.svelte');
  let crdtRows = $state.raw<((folds: boolean) => MoreRows) | null>(null);
  const comparedEdits = $derived(phase.kind === 'apart' ? [] : edits.filter((edit) => knows(phase.seen, edit)));
  const showsComparison = $derived(hasCollisions || (crdtRows !== null && comparedEdits.length > 0));

  const LIST = new Intl.ListFormat('en-GB');
  const headline = $derived.by(() => {
    if (phase.kind === 'merged') return 'What each side had when they met';
    if (phase.kind === 'apart') return 'The class is split. Each side has a board of its own.';
    const who = scene.nodes.some(({ state }) => state === 'asleep') ? 'Everybody who is awake' : 'Everybody';
    if (hasCollisions) return `${who} has the same edits, and some of them collided.`;
    return isEmpty ? 'The board is empty.' : `${who} has the same board.`;
  });
</script>

<section class="board" aria-label="The class’s board">
  {#if !(props.isResult && showsComparison)}
    <h2 class:small-print={phase.kind === 'merged'} aria-live="polite">{headline}</h2>
    {#if phase.kind === 'together' && isEmpty}
      <p class="hint dim">{props.hint}</p>
    {:else if sides === null}
      <p class="hint dim">Reading the edits…</p>
    {:else if phase.kind !== 'together' || !showsComparison}
      <Sides {sides} {authorOf} large={phase.kind !== 'merged'} />
    {/if}
    {#if phase.kind !== 'together' && phase.sides.length > MAX_SIDES}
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
  {#if comparer && showsComparison}<Comparison {comparer} {engines} {authorOf} moreRows={crdtRows} />{/if}
  {#if phase.kind === 'merged' && phase.away.length > 0}
    <p class="dim">Still cut off: {LIST.format(phase.away.map((id) => authorOf(id)!.name))}.</p>
  {/if}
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

  .small-print {
    color: var(--ink-2);
    font-size: clamp(var(--size-text), 1.4 * var(--vw), 1.3rem);
    font-weight: 400;
  }

  .offers[hidden] {
    display: none;
  }

  .hint {
    max-width: 46ch;
    font-size: clamp(var(--size-large), 1.9 * var(--vw), 1.7rem);
  }
</style>
