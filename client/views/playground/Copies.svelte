<script lang="ts">
  import type { Snippet } from 'svelte';
  import { EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
  import { fieldId, type BoardAction } from '#src/protocols/merge/edit.ts';
  import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
  import Comparison from '../board/comparison/Comparison.svelte';
  import { safeToDraw } from '../board/drawn-text.ts';
  import Button from '../../ui/Button.svelte';
  import { contentsOf } from './copy.ts';
  import FieldEditor from './FieldEditor.svelte';
  import type { Playground } from './playground.svelte.ts';
  import { setHidden } from '../hidden-words.ts';

  /**
   * The playground's main view: a document before a network split (`mergeCase.before`), and each writer's copy during
   * it (`mergeCase.apart`). The reader edits them, predicts the merge, and compares the engines (merge algorithms).
   */
  interface Props {
    playground: Playground;
    /** Opens the example with this name. Without it, the next example isn't offered. */
    onnext?: (example: string) => void;
    /** More buttons, at the end of the last row. */
    children: Snippet;
  }
  const { playground, onnext, children }: Props = $props();
  // Elsewhere, the teacher can hide words that a student wrote. This switches that off: no student wrote these.
  setHidden(null);
  const { mergeCase, example, fields, writers, nextWriterName, hasEdits, predictionOptions, prediction, rightAnswer } =
    $derived(playground);
  const { name: engineLabel } = $derived(ENGINE_WORDS[playground.predictedEngine]);
  const nextExample = $derived(example && EXAMPLES[EXAMPLES.indexOf(example) + 1]);
  /** While the engine isn't loaded: the progress of its download, or why that has `failed`. */
  const whyMissing = $derived(playground.engines.whyMissing(playground.predictedEngine));
</script>

{#snippet editors(writer: string | null, edits: readonly BoardAction[])}
  {#each fields as field (fieldId(field))}
    {#if fields.length > 1}<p class="small muted">{safeToDraw(field.key)}</p>{/if}
    <FieldEditor
      {field}
      contents={contentsOf(field, edits)}
      label={writer === null ? `The ${field.key} before the split` : `${writer}’s ${field.key}`}
      onedit={(newEdits) => playground.edit(writer, newEdits)}
    />
  {/each}
{/snippet}

<div class="scene">
  <div class="heading">
    <h2 class="title">{example?.title ?? 'Your own edits'}</h2>
    <p class="story muted">
      {example?.description ??
        'The copies can’t reach each other. Edit them, predict, and merge. By the clocks, the last copy’s edits are the latest.'}
      {#if !example && mergeCase.slow !== undefined}But {mergeCase.slow}’s clock is slow.{/if}
    </p>
  </div>

  {#if hasEdits}
    <p data-testid="before-split" class="before">
      <span class="muted">Before the split</span>
      {#each fields as field (fieldId(field))}
        <span class="was">
          {safeToDraw(contentsOf(field, mergeCase.before).join(field.kind === 'text' ? '' : ', ')) || 'empty'}
        </span>
      {/each}
    </p>
  {:else}
    <section class="stack" aria-label="Before the split">
      <h3 class="muted">Before the split</h3>
      {@render editors(null, mergeCase.before)}
    </section>
  {/if}

  <div class="copies">
    {#each writers as { name, colour, underline } (name)}
      <section class="stack" aria-label="{name}’s copy" style:--colour={colour} style:--underline={underline}>
        <h3><span class="writer">{name}</span></h3>
        {@render editors(name, [...mergeCase.before, ...mergeCase.apart[name]!])}
      </section>
    {/each}
  </div>
  {#if playground.problem !== null}<p class="alarm" role="alert">{playground.problem}</p>{/if}

  {#if playground.isMerged}
    <Comparison
      comparer={playground.comparer}
      engines={playground.engines}
      authorOf={playground.authorOf}
      extraEngine={example?.featuredEngine}
    />
    <p class="lesson" role="status">
      {#if prediction !== null}
        <b data-testid="prediction-{prediction === rightAnswer ? 'right' : 'wrong'}">
          {prediction === rightAnswer ? 'You were right.' : `You expected ‘${safeToDraw(prediction)}’.`}
        </b>
      {/if}
      {#if example}The term for it is <b data-testid="example-term">{example.term}</b>.
        <span class="muted">Read {example.source}.</span>{/if}
    </p>
  {:else if hasEdits && rightAnswer === null && 'failed' in whyMissing}
    <p role="alert">{engineLabel} couldn’t be loaded: {whyMissing.failed}. You can merge without it.</p>
  {:else if hasEdits && !playground.engines.get(playground.predictedEngine)}
    <p class="muted" role="status">Loading {engineLabel}…</p>
  {:else if hasEdits && predictionOptions.length > 1}
    <fieldset class="stack">
      <legend>What will ‘{engineLabel}’ make of these copies?</legend>
      {#each predictionOptions as option (option)}
        <label class="flex-row">
          <input type="radio" name="prediction" value={option} bind:group={playground.prediction} />
          <span>{safeToDraw(option) || 'nothing'}</span>
        </label>
      {/each}
    </fieldset>
  {/if}

  <div class="flex-row wrap tool gives-way">
    {#if !playground.isMerged}
      <Button look="main" disabled={!hasEdits} onclick={() => (playground.isMerged = true)}>Merge</Button>
    {:else if nextExample && onnext}
      <Button look="main" onclick={() => onnext(nextExample.name)}>Next: {nextExample.title}</Button>
    {/if}
    <Button look="plain" disabled={!hasEdits} onclick={() => playground.clearEdits()}>Clear the edits</Button>
    {#if nextWriterName !== undefined}
      <Button look="plain" onclick={() => playground.addWriter(nextWriterName)}>Add a copy</Button>
    {/if}
    {@render children()}
  </div>
</div>

<style>
  .scene {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-3);
  }

  /* On a projector, the merged result needs the line that this saves. */
  .heading {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: var(--gap-1) var(--gap-4);
  }

  .title {
    font-size: var(--size-title);
    font-weight: 700;
    color: var(--text);
  }

  .story,
  .lesson,
  .before,
  h3 {
    font-size: var(--size-large);
  }

  h3.muted {
    font-weight: 400;
  }

  .before {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-4);
  }

  .was,
  label span {
    white-space: pre-wrap;
  }

  .copies {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(15rem, 100%), 1fr));
    gap: var(--gap-3) var(--gap-5);
  }

  .writer {
    color: var(--colour);
    border-bottom: 2px var(--underline) var(--colour);
  }

  fieldset {
    margin-top: var(--gap-3);
    padding: 0;
    border: 0;
    font-size: clamp(var(--size-large), 1.7 * var(--vw), 1.5rem);
  }

  legend {
    padding: 0 0 var(--gap-2);
    font-weight: 650;
  }

  label {
    min-height: var(--touch-target-size);
    gap: var(--gap-3);
    cursor: pointer;
  }

  input {
    flex: none;
    width: 24px;
    height: 24px;
    accent-color: var(--accent);
  }
</style>
