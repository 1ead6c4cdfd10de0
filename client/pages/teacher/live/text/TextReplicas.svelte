<script lang="ts">
  import { onDestroy } from 'svelte';
  import { counted } from '#src/lesson/lab-kit/wording.ts';
  import type { TextsPanel } from '#src/lesson/observer/live/live-view.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { isTextEdit, TEXT_FIELD_ID } from '#src/protocols/board/shared-text.ts';
  import { compare, type Comparison } from '#src/protocols/merge/comparison/comparison.ts';
  import { type Edit, hasSeenEdit } from '#src/protocols/merge/edit.ts';
  import type { VersionVector } from '#src/node/replica.ts';
  import type { EngineName } from '#src/protocols/merge/engine.ts';
  import { ENGINE_WORDS, failureSentence } from '#src/protocols/merge/words.ts';
  import { LIST_ENGINES } from '#src/room/live/live-class.ts';
  import type { Cast } from '#src/room/slides/words.ts';
  import Boundary from '../../../../ui/Boundary.svelte';
  import { classAuthors, colouredBySide } from '../../../../views/board/authors.ts';
  import { PageEngines } from '../../../../views/board/comparison/engines.svelte.ts';
  import { Replays } from '../../../../views/board/comparison/replays.ts';
  import type { ResultRow } from '../../../../views/board/comparison/result-row.ts';
  import { verdictWords } from '../../../../views/board/comparison/verdicts.ts';
  import Wall from '../../../../views/marks/Wall.svelte';
  import OfferedCrdts from './OfferedCrdts.svelte';
  import { alignedWithYjs } from './text-replays.ts';
  import TextColumn from './TextColumn.svelte';

  /** The lens ‘Merge’ for a text: each partition's version while the class is split, and otherwise each engine's. */
  interface Props {
    panel: TextsPanel;
    cast: Cast;
    nameOf: (id: NodeId) => string | undefined;
  }
  const { panel, cast, nameOf }: Props = $props();

  const engines = new PageEngines();
  engines.loadInBackground(LIST_ENGINES);
  /** Edits are replayed in short slices of time. Whatever reads this counter runs again for the next slice. */
  let replayedSlices = $state(0);
  const replays = new Replays(() => (replayedSlices += 1), alignedWithYjs(engines));
  onDestroy(() => replays.stop());

  // A new `panel` arrives several times a second. The texts are only worked out again if these change.
  const edits = $derived(panel.edits);
  const seenJson = $derived(
    JSON.stringify([
      edits.length,
      panel.sides.map(({ seen }) => [...seen]),
      panel.seenByRivals.map((seen) => [...seen]),
    ]),
  );
  const vectorsAt = (index: number) =>
    (JSON.parse(seenJson)[index] as [never, number][][]).map((seen): VersionVector => new Map(seen));
  const seenBySide = $derived(vectorsAt(1));
  const seenByRivals = $derived(vectorsAt(2));
  const precedesSplit = (edit: Edit) =>
    seenByRivals.length > 0 && seenByRivals.every((seen) => hasSeenEdit(seen, edit));
  const authorsJson = $derived(JSON.stringify([cast.map(({ id, name }) => [id, name]), panel.rivals]));
  const authorOf = $derived.by(() => {
    const [names, rivals] = JSON.parse(authorsJson) as [[NodeId, string][], NodeId[][]];
    return colouredBySide(classAuthors(new Map(names), nameOf), rivals);
  });

  /** One for each side. Null while the edits are being replayed. */
  function compareSides(): Comparison[] | null {
    const isSplit = seenBySide.length > 1;
    const names: EngineName[] = isSplit ? ['yjs'] : LIST_ENGINES.filter((name) => engines.isReady(name));
    // Our own CRDT keeps erased letters in their places, by which `compare` knows where a lost one stood.
    const replayed = engines.isReady('yjs') && replays.catchUp(engines.factoriesOf(['crdt', ...names]), edits);
    if (!replayed) return null;
    const comparisons: Comparison[] = [];
    for (const [nth, seen] of seenBySide.entries()) {
      const read = (name: EngineName) => replayed.get(name)!.read(seen, `side ${nth}`);
      const merged = names.map(read);
      if (!replays.areLedgersReady(merged)) return null;
      comparisons.push(
        compare(merged, read('crdt').engine, { shouldFold: false, precedesSplit, fieldIds: new Set([TEXT_FIELD_ID]) }),
      );
    }
    return comparisons;
  }

  /** The texts before stay in sight while newer edits are replayed, unless they belong to another text or split. */
  let latest: { readonly of: unknown; readonly comparisons: Comparison[] } | null = null;
  const comparisons = $derived.by(() => {
    void replayedSlices;
    const current = compareSides();
    if (current) latest = { of: edits, comparisons: current };
    return latest?.of === edits && latest.comparisons.length === seenBySide.length ? latest.comparisons : null;
  });

  /** The result of the student's CRDT that the teacher has chosen. */
  let studentRow = $state.raw<ResultRow | null>(null);
  const mergedEdits = $derived.by(() => {
    // It's read even while there are no edits, because only it tells that their array has grown.
    const seen = seenBySide[0]!;
    return edits.filter((edit) => isTextEdit(edit) && hasSeenEdit(seen, edit));
  });
  const field = $derived(comparisons?.[0]!.fields[0]);

  /** Says why an engine has no text, or nothing if that's merely empty. */
  function statusOf(engine: EngineName): string {
    const failure = comparisons?.[0]!.failures.find((each) => each.engine === engine);
    if (failure) return failureSentence(engine, failure.reason);
    const missing = [engine, 'yjs' as const].flatMap((name) => engines.failureOf(name) ?? [])[0];
    if (missing) return `It couldn’t be loaded: ${missing.failed}.`;
    return comparisons?.[0]!.engines.includes(engine) ? '' : 'Merging…';
  }
</script>

<div class="texts">
  <div class="columns">
    {#if panel.sides.length > 1}
      {#each panel.sides as { ids }, nth (nth)}
        {#if nth > 0}<Wall />{/if}
        <TextColumn
          name="The text on {counted(ids.length, 'node')}"
          kind="in Yjs"
          colour={authorOf(ids[0]!)?.colour}
          parts={comparisons?.[nth]?.fields[0]?.results[0]?.versions[0]}
          {authorOf}
        />
      {/each}
    {:else}
      {#each LIST_ENGINES as engine (engine)}
        {const result = $derived(field?.results[comparisons![0]!.engines.indexOf(engine)])}
        <TextColumn
          name={ENGINE_WORDS[engine].name}
          kind={engine === 'yjs' ? 'what the phones show' : 'replayed on this page'}
          verdict={result && { ...verdictWords(engine, 'text', result, authorOf), verdict: result.verdict }}
          parts={result?.versions[0]}
          status={statusOf(engine)}
          {authorOf}
        />
      {/each}
      {#if studentRow}
        {const row = $derived(studentRow)}
        <TextColumn
          name={row.name}
          kind="replayed on this page"
          verdict={row}
          parts={row.versions[0]}
          status={row.problem ?? (row.versions.length === 0 ? row.explanation : '')}
          {authorOf}
        />
      {/if}
    {/if}
  </div>
  {#if panel.offers.size > 0}
    <!-- During a split, the offers are only hidden, so that the teacher's choice of CRDT outlasts it. -->
    <div class="flex-row wrap tool" hidden={panel.sides.length > 1}>
      <Boundary what="students’ CRDTs">
        <OfferedCrdts offers={panel.offers} edits={mergedEdits} {authorOf} bind:row={studentRow} />
      </Boundary>
    </div>
  {/if}
</div>

<style>
  .texts {
    grid-column: 1 / -1;
    align-self: stretch;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--gap-2);
    min-height: 0;
  }

  .columns {
    display: flex;
    gap: var(--gap-2);
    min-height: 0;
  }

  [hidden] {
    display: none;
  }

  @media (max-width: 899px) {
    .columns {
      flex-direction: column;
    }
  }
</style>
