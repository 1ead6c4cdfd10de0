<script lang="ts">
  import { untrack } from 'svelte';
  import type { BoardFocus } from '#src/lesson/lab-kit/lab.ts';
  import type { Comparer } from '#src/protocols/merge/comparison/comparison.ts';
  import type { EngineName } from '#src/protocols/merge/engine.ts';
  import { ENGINE_WORDS, failureSentence } from '#src/protocols/merge/words.ts';
  import Button from '../../../ui/Button.svelte';
  import Choice from '../../../ui/Choice.svelte';
  import type { AuthorOf } from '../authors.ts';
  import Costs from './Costs.svelte';
  import type { EngineLoader } from './engines.svelte.ts';
  import Results from './Results.svelte';
  import { ENGINE_ORDER } from './verdicts.ts';
  import type { MoreRows } from './result-row.ts';

  /** What the ways of merging have made of the same edits: last write wins beside a CRDT, all of them, or their costs. */
  interface Props {
    /** A new function whenever the edits have changed. */
    comparer: Comparer;
    engines: EngineLoader;
    authorOf: AuthorOf;
    /** The CRDT that is shown beside last write wins. */
    crdt?: EngineName;
    /** Shown from the start, beside the usual two. */
    extraEngine?: EngineName | undefined;
    /** Rows of a student's CRDT. */
    moreRows?: ((folds: boolean) => MoreRows) | null;
    /** A lab's own rows, instead of the usual two. */
    focus?: BoardFocus | null;
  }
  const { comparer, engines, authorOf, crdt = 'crdt', extraEngine, moreRows, focus = null }: Props = $props();

  const VIEWS = [
    { value: 'few', name: 'Side by side' },
    { value: 'all', name: 'All ways of merging' },
    { value: 'costs', name: 'Costs' },
  ] as const;
  let view = $state<(typeof VIEWS)[number]['value']>('few');
  /** Whether long stretches without differences are collapsed. */
  let folds = $state(true);

  const rows = $derived(view === 'few' ? focus?.rows : undefined);
  const wanted = $derived(
    rows?.map(({ engine }) => engine) ??
      ENGINE_ORDER.filter((name) => view !== 'few' || ['lww', crdt, extraEngine].includes(name)),
  );
  const ready = $derived(wanted.filter((name) => engines.isReady(name)));
  const comparison = $derived(comparer(ready, { folds, costs: view === 'costs' }));
  const isFolded = $derived(
    comparison?.fields.some(({ results }) =>
      results.some(({ versions }) => versions.flat().some((part) => 'count' in part)),
    ),
  );

  $effect(() => {
    const names = wanted;
    untrack(() => engines.loadInBackground(names));
  });
</script>

<div class="stack">
  <div class="beside wrap tool gives-way">
    <Choice label="What to compare" options={VIEWS} chosen={view} onchoose={(value) => (view = value)} />
    {#if view !== 'costs' && (isFolded || !folds)}
      <Button look="plain" onclick={() => (folds = !folds)}>{folds ? 'Show everything' : 'Show the differences'}</Button
      >
    {/if}
  </div>
  {#each comparison?.failures ?? [] as { engine, reason } (engine)}
    <p data-testid="engine-failure-{engine}" class="alarm" role="alert">{failureSentence(engine, reason)}</p>
  {/each}
  {#if comparison === null}
    <p class="dim" role="status">Merging…</p>
  {:else if comparison.costs}
    <Costs costs={comparison.costs} />
  {:else}
    <Results
      {comparison}
      {authorOf}
      large={view === 'few' && !focus?.isBelowDiagram}
      labRows={rows}
      moreRows={moreRows?.(folds)}
    />
  {/if}
  {#each wanted.filter((name) => !ready.includes(name)) as engine (engine)}
    {@const missing = engines.whyMissing(engine)}
    {@const { name } = ENGINE_WORDS[engine]}
    {#if 'failed' in missing}
      <p class="beside wrap" role="alert">
        {name} couldn’t be loaded: {missing.failed}.
        <Button onclick={() => engines.loadInBackground([engine])}>Try again</Button>
      </p>
    {:else}
      <label class="beside dim">Loading {name}… <progress value={missing.share}></progress></label>
    {/if}
  {/each}
</div>

<style>
  progress {
    accent-color: var(--accent);
  }
</style>
