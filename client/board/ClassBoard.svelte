<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { compare, worstOf, type Comparer } from '#src/merge/comparison.ts';
  import type { CrdtEngine } from '#src/merge/crdt/crdt-engine.ts';
  import type { EngineName } from '#src/merge/engine.ts';
  import type { EngineFactory } from '#src/merge/engines.ts';
  import { knows, type Edit } from '#src/merge/intent.ts';
  import { LIGHT_ENGINES } from '#src/merge/light-engines.ts';
  import type { Side } from '#src/services/board/watched.ts';
  import type { NodeId } from '#src/vocabulary.ts';
  import type { ClassSnapshot } from '../session/class-view.svelte.ts';
  import { classAuthors } from './authors.ts';
  import { actOf, boardsOf, MAX_SIDES } from './class-board.ts';
  import Comparison from './Comparison.svelte';
  import { PageEngines } from './engines.svelte.ts';
  import { Replays } from './replays.ts';
  import Sides from './Sides.svelte';

  /** The class's board from above, live or in a recording: what each side has, and what became of it when they met. */
  interface Props {
    seen: ClassSnapshot;
    /** From the room's document. Null for the one that most nodes have, as in a recording. */
    edition: number | null;
    /** What to say while the board is empty. */
    hint?: string;
  }
  const props: Props = $props();
  const { scene } = $derived(props.seen);

  const boards = boardsOf(untrack(() => props.seen.traceIndex));
  const engines = new PageEngines();
  let slices = $state(0);
  const replays = new Replays(() => (slices += 1));
  onDestroy(() => replays.stop());

  const board = $derived(boards.edition(props.edition ?? boards.editionAt(scene.at) ?? 0));
  /** A scene comes four times a second. The boards are only drawn again if this text changes. */
  const latest = $derived.by(() => {
    const act = actOf(board, scene);
    const intents = board.intents(scene.at);
    const text = JSON.stringify([act, intents.length], (_, value: unknown) =>
      value instanceof Map ? [...value] : value,
    );
    return { act, intents, text };
  });
  const text = $derived(latest.text);
  const intents = $derived(latest.intents);
  const act = $derived.by(() => {
    void text;
    return untrack(() => latest.act);
  });

  const names = $derived(JSON.stringify(scene.nodes.map(({ id, name }) => [id, name])));
  const authorOf = $derived(classAuthors(new Map(JSON.parse(names) as [NodeId, string][])));
  const untold = $derived(
    board.untold(
      scene.nodes.map(({ id }) => id),
      scene.at,
    ),
  );

  function replayed(wanted: ReadonlyMap<EngineName, EngineFactory>) {
    void slices;
    return replays.of(new Map([['crdt', LIGHT_ENGINES.crdt], ...wanted]), intents, (intent) => intent);
  }

  const split = $derived.by(() => {
    if (act.is === 'together') return {};
    const { sides } = act;
    return { wasShared: (intent: Edit) => sides.every(({ seen }) => knows(seen, intent)) };
  });

  const sides = $derived.by(() => {
    const all: readonly Side[] = act.is === 'together' ? [{ nodes: [], seen: act.seen }] : act.sides;
    const crdt = replayed(new Map())?.get('crdt');
    if (!crdt) return null;
    return all.slice(0, MAX_SIDES).map(({ nodes, seen }, nth) => {
      const merged = crdt.read(seen, `side ${nth}`);
      return { nodes, board: compare([merged], merged.engine as CrdtEngine, split) };
    });
  });
  const isEmpty = $derived(sides?.every(({ board }) => board.fields.length === 0) === true);

  const comparer: Comparer | null = $derived.by(() => {
    if (act.is === 'apart') return null;
    const { seen } = act;
    return (wanted, options) => {
      const all = replayed(wanted);
      if (all === null) return null;
      const order = all.get('crdt')!.read(seen).engine as CrdtEngine;
      const merged = Array.from(wanted.keys(), (name) => all.get(name)!.read(seen));
      return replays.areJudged(merged) ? compare(merged, order, { ...options, ...split }) : null;
    };
  });
  /** Edits also collide without a split: if two type at once, or if a clock is wrong. */
  const compares = $derived(
    act.is === 'merged' ||
      comparer?.(new Map([['lww', LIGHT_ENGINES.lww]]), {})?.fields.some(({ results }) => worstOf(results) !== 'kept'),
  );

  const LIST = new Intl.ListFormat('en-GB');
  const headline = $derived.by(() => {
    if (act.is === 'merged') return 'What each side had when they met';
    if (act.is === 'apart') return 'The class is split. Each side has a board of its own.';
    if (compares) return 'Everybody has the same edits, and some of them collided.';
    return isEmpty ? 'The board is empty.' : 'Everybody has the same board.';
  });
</script>

<section class="board" aria-label="The class’s board">
  <h2 class:small-print={act.is === 'merged'} aria-live="polite">{headline}</h2>
  {#if act.is === 'together' && isEmpty}
    <p class="hint dim">{props.hint}</p>
  {:else if sides === null}
    <p class="hint dim">Reading the edits…</p>
  {:else if act.is !== 'together' || !compares}
    <Sides {sides} {authorOf} large={act.is !== 'merged'} />
  {/if}
  {#if act.is !== 'together' && act.sides.length > MAX_SIDES}
    <p class="dim">{act.sides.length - MAX_SIDES} more sides don’t fit here.</p>
  {/if}
  {#if comparer && compares}<Comparison {comparer} {engines} {authorOf} />{/if}
  {#if act.is === 'merged' && act.away.length > 0}
    <p class="dim">Still cut off: {LIST.format(act.away.map((id) => authorOf(id)!.name))}.</p>
  {/if}
  {#if untold > 0}
    <p class="alarm">
      This page lacks {untold} of the edits, so phones may show something else. Their authors left before it began to watch,
      or wrote more than it shows. A new board mends that.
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

  .hint {
    max-width: 46ch;
    font-size: clamp(var(--size-large), 1.9 * var(--vw), 1.7rem);
  }
</style>
