<script lang="ts">
  import { compare } from '#src/merge/comparison.ts';
  import type { CrdtEngine } from '#src/merge/crdt/crdt-engine.ts';
  import { LIGHT_ENGINES } from '#src/merge/light-engines.ts';
  import { knows } from '#src/merge/intent.ts';
  import { replay } from '#src/merge/replay.ts';
  import type { Milliseconds } from '#src/vocabulary.ts';
  import type { ClassSnapshot } from '../session/class-view.svelte.ts';
  import { classAuthors } from './authors.ts';
  import { boardsOf } from './class-board.ts';
  import Results from './Results.svelte';

  /** The comparison at the end of a round, for the saved lesson. It's drawn once, and has nothing to click. */
  const { classSnapshot, at }: { classSnapshot: ClassSnapshot; at: Milliseconds } = $props();

  const comparison = $derived.by(() => {
    const boards = boardsOf(classSnapshot.traceIndex);
    const edition = boards.editionAt(at);
    if (edition === null) return null;
    const board = boards.edition(edition);
    const known = board.seenBy(classSnapshot.traceIndex.nodes(), at);
    const edits = board.intents(classSnapshot.scene.at).filter((edit) => knows(known, edit));
    const { lww, siblings, crdt, yjs } = LIGHT_ENGINES;
    const merged = [lww, siblings, crdt, yjs].map((make) => replay(make, edits).read());
    return compare(merged, merged.find(({ engine }) => engine.name === 'crdt')!.engine as CrdtEngine, { folds: false });
  });
  const authorOf = $derived(classAuthors(new Map(classSnapshot.scene.nodes.map(({ id, name }) => [id, name]))));
</script>

{#if comparison}<Results {comparison} {authorOf} large={false} />{/if}
