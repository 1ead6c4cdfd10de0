<script lang="ts">
  import { untrack } from 'svelte';
  import type { BoardFocus } from '#src/lesson/lab-kit/services.ts';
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

  /**
   * Shows what several merge engines have made of the same edits of the shared board. It has three views: last write
   * wins beside one CRDT, all engines, and the engines' costs.
   */
  interface Props {
    /** Computes the comparison. The parent passes a new function whenever the edits have changed. */
    comparer: Comparer;
    engines: EngineLoader;
    authorOf: AuthorOf;
    /** A third engine for the first view. */
    extraEngine?: EngineName | undefined;
    /** A lab's own engines and explanations for the first view. */
    focus?: BoardFocus | null;
  }
  const { comparer, engines, authorOf, extraEngine, focus = null }: Props = $props();

  const VIEWS = [
    { value: 'few', name: 'Side by side' },
    { value: 'all', name: 'All ways of merging' },
    { value: 'costs', name: 'Costs' },
  ] as const;
  let view = $state<(typeof VIEWS)[number]['value']>('few');
  /** Whether long stretches without differences are collapsed. */
  let shouldFold = $state(true);

  const labRows = $derived(view === 'few' ? focus?.comparedEngines : undefined);
  const wantedEngines = $derived(
    labRows?.map(({ engine }) => engine) ??
      ENGINE_ORDER.filter((name) => view !== 'few' || ['lww', 'crdt', extraEngine].includes(name)),
  );
  const readyEngines = $derived(wantedEngines.filter((name) => engines.isReady(name)));
  const comparison = $derived(comparer(readyEngines, { shouldFold, withCosts: view === 'costs' }));
  /** A part with a `count` stands for that many omitted letters or items. */
  const hasFoldedParts = $derived(
    comparison?.fields.some(({ results }) =>
      results.some(({ versions }) => versions.flat().some((part) => 'count' in part)),
    ),
  );

  $effect(() => {
    const names = wantedEngines;
    untrack(() => engines.loadInBackground(names));
  });
</script>

<div class="stack">
  <!-- `tool` and `gives-way`: these controls vanish, with their space, while the teacher's tools are put away. -->
  <div class="flex-row wrap tool gives-way">
    <Choice label="What to compare" options={VIEWS} chosen={view} onchoose={(value) => (view = value)} />
    {#if view !== 'costs' && (hasFoldedParts || !shouldFold)}
      <Button look="plain" onclick={() => (shouldFold = !shouldFold)}>
        {shouldFold ? 'Show everything' : 'Show the differences'}
      </Button>
    {/if}
  </div>
  {#each comparison?.failures ?? [] as { engine, reason } (engine)}
    <p data-testid="engine-failure-{engine}" class="alarm" role="alert">{failureSentence(engine, reason)}</p>
  {/each}
  {#if comparison === null}
    <p class="muted" role="status">Merging…</p>
  {:else if comparison.costs}
    <Costs costs={comparison.costs} />
  {:else}
    <Results {comparison} {authorOf} large={view === 'few'} {labRows} />
  {/if}
  {#each wantedEngines.filter((name) => !readyEngines.includes(name)) as engine (engine)}
    {const downloadState = $derived(engines.whyMissing(engine))}
    {const { name } = $derived(ENGINE_WORDS[engine])}
    {#if 'failed' in downloadState}
      <p class="flex-row wrap" role="alert">
        {name} couldn’t be loaded: {downloadState.failed}.
        <Button onclick={() => engines.loadInBackground([engine])}>Try again</Button>
      </p>
    {:else}
      <label class="flex-row muted">Loading {name}… <progress value={downloadState.share}></progress></label>
    {/if}
  {/each}
</div>

<style>
  progress {
    accent-color: var(--accent);
  }
</style>
