<script lang="ts">
  import type { ComparedEngine } from '#src/lesson/lab-kit/services.ts';
  import type { ComparedField, Comparison } from '#src/protocols/merge/comparison/comparison.ts';
  import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
  import type { AuthorOf } from '../authors.ts';
  import { drawnItem } from '../drawn-text.ts';
  import Parts from '../Parts.svelte';
  import { isWorthShowing, verdictWords } from './verdicts.ts';
  import type { ResultRow } from './result-row.ts';

  /**
   * For each field of the shared board, a table with a row for each merge engine: what the engine has made of the
   * field, and a verdict on that, such as ‘Lost’ or ‘All kept’.
   */
  interface Props {
    comparison: Comparison;
    authorOf: AuthorOf;
    /** Uses a font that can be read from the back of a lecture hall. Only two or three engines fit then. */
    large: boolean;
    /** Further rows, for a CRDT that a student has written. */
    moreRows?: readonly ResultRow[];
    /** A lab's own names for engines, and its own labels and explanations for verdicts. */
    labRows?: readonly ComparedEngine[] | undefined;
  }
  const { comparison, authorOf, large, moreRows, labRows }: Props = $props();
  const { engines, fields } = $derived(comparison);

  /** Up to this many letters fill one line in the largest font. */
  const LINE_LETTERS = 44;

  function rowsOf(field: ComparedField): readonly ResultRow[] {
    const { kind, results } = field;
    const rows = results.flatMap((result, nth) => {
      const engine = engines[nth]!;
      if (!isWorthShowing(engine, kind)) return [];
      const { versions, total, verdict } = result;
      const defaultWords = verdictWords(engine, kind, result, authorOf);
      const labRow = labRows?.find((row) => row.engine === engine);
      const name = labRow?.name ?? ENGINE_WORDS[engine].name;
      const explanation = labRow?.verdictExplanations?.[verdict] ?? defaultWords.explanation;
      const labLabel = labRow?.verdictLabels?.[verdict];
      // `affected` says whose edits the verdict is about, as in ‘Lost: Dove’s words’. It's left out after a lab's own
      // label, and in a lab's row without an explanation, which is too narrow for it.
      const affected = labLabel || (explanation === '' && labRow) ? '' : defaultWords.affected;
      const isKept = verdict === 'kept' && !labLabel;
      return {
        ...defaultWords,
        word: labLabel ?? defaultWords.word,
        affected,
        explanation,
        name,
        versions,
        total,
        verdict,
        isKept,
      };
    });
    return [...rows, ...(moreRows ?? [])];
  }

  /**
   * Longer results get a smaller font, so that they cover about the same area. A part without text stands for omitted
   * letters (‘… 80 more letters …’), and counts as a quarter of a line.
   */
  function fontScaleOf({ results }: ComparedField): number {
    const letterCounts = results.map(({ versions }) =>
      versions.flat().reduce((sum, part) => sum + ('text' in part ? part.text.length : LINE_LETTERS / 4), 0),
    );
    return Math.min(1, Math.sqrt(LINE_LETTERS / Math.max(1, ...letterCounts)));
  }
</script>

<div
  class={[
    'results',
    {
      large,
      lab: labRows !== undefined,
      several: large && fields.length > 1,
      three: large && fields.length === 1 && engines.length + (moreRows ? 1 : 0) > 2,
    },
  ]}
>
  {#each fields as field (`${field.kind} ${field.key}`)}
    {const { kind, key } = $derived(field)}
    <section aria-label={key} style:--scale={fontScaleOf(field)}>
      {#if fields.length > 1}<h3>{drawnItem(key)}</h3>{/if}
      {#each rowsOf(field) as result (result.name)}
        {const { name, word, affected, explanation, isHarmful, isKept } = $derived(result)}
        <article aria-label={name} class={{ unexplained: explanation === '' }}>
          <p class="name">{name}</p>
          <div class="result">
            <!-- An engine may keep concurrent writes as several versions. Only a counter has a `total`. -->
            {#each result.versions as parts, nth (nth)}
              <p>
                {#if result.total !== null}<b class="total">{String(result.total).replace('-', '−')}</b>{/if}
                {#if result.total === null || parts.length > 0}
                  {#if result.total !== null}<span class="summands muted">=</span>{/if}
                  <span class={{ summands: result.total !== null }}>
                    <Parts {kind} {parts} {authorOf} marksCopies={result.versions.length === 1} />
                  </span>
                {/if}
              </p>
            {/each}
          </div>
          <p data-testid="verdict-{result.verdict}" class={['verdict', { alarm: isHarmful, good: isKept }]}>
            <b>{word}{affected && ':'}</b>
            {affected}
          </p>
          {#if explanation}<p class="why muted">{explanation}</p>{/if}
        </article>
      {/each}
    </section>
  {/each}
</div>

<style>
  .results {
    container-type: inline-size;
    display: grid;
    gap: var(--gap-5);
  }

  /* Stacked combining marks must not spill into other fields or rows. */
  h3,
  article {
    overflow-y: clip;
  }

  h3 {
    padding-bottom: var(--gap-1);
    font-size: var(--size-large);
  }

  article {
    display: grid;
    grid-template: 'name verdict' 'result result' 'why why' / auto minmax(0, 1fr);
    align-items: baseline;
    gap: 2px var(--gap-4);
    padding-block: var(--gap-2);
    border-top: 1px solid var(--border-subtle);
  }

  .name {
    grid-area: name;
    font-weight: 650;
  }

  .result {
    grid-area: result;
    font-size: max(var(--size-text), 1.4rem * var(--scale));
    line-height: 1.45;
  }

  .result > p + p {
    margin-top: 0.15em;
    border-top: 1px dashed var(--border-subtle);
  }

  p:has(> .total) {
    display: flex;
    align-items: baseline;
    gap: 0.3em;
  }

  .summands {
    font-size: 0.75em;
  }

  .verdict {
    grid-area: verdict;
    text-align: end;
  }

  .good {
    color: var(--good);
  }

  .why {
    grid-area: why;
    font-size: var(--size-small);
  }

  @container (min-width: 800px) {
    .results:not(.large) article {
      grid-template: 'name result verdict why' / 10.5rem minmax(0, 4fr) 9rem minmax(0, 3fr);
      align-items: center;
      padding-block: 6px;
    }

    .results.lab:not(.large) article {
      grid-template-columns: 12rem minmax(0, 4fr) 11rem minmax(0, 3fr);
      font-size: var(--size-large);
    }

    .lab:not(.large) .why {
      font-size: var(--size-text);
    }

    .results.lab:not(.large) article.unexplained {
      grid-template: 'name result verdict' / 12rem minmax(0, 1fr) 5rem;
    }

    .results:not(.large) .verdict {
      text-align: start;
    }
  }

  .large article {
    padding-block: clamp(var(--gap-2), 1.1cqw, var(--gap-5));
  }

  .large :is(.name, .verdict) {
    font-size: clamp(var(--size-text), 2.5cqw, 2rem);
  }

  .large .result {
    font-size: max(1.25rem, clamp(1.6rem, 4.3cqw, 3.5rem) * var(--scale));
  }

  .large .why {
    font-size: clamp(var(--size-small), 1.8cqw, 1.5rem);
  }

  @container (min-width: 600px) {
    .large .verdict {
      text-align: start;
    }
  }

  /* Three rows only fit on one screen if the names stand beside the results. */
  @container (min-width: 860px) {
    .three article {
      grid-template: 'name result' 'verdict result' 'verdict why' / 24cqw minmax(0, 1fr);
      align-items: start;
      padding-block: var(--gap-2);
    }

    .three :is(.name, .verdict) {
      font-size: min(2.1cqw, 1.7rem);
    }

    .three .result {
      font-size: max(1.25rem, min(3.8cqw, 3.2rem) * var(--scale));
    }

    .three .why {
      font-size: clamp(var(--size-small), 1.5cqw, 1.3rem);
    }
  }

  /* Several fields only fit on one screen as a table: a row for each field, and a column for each engine. */
  @container (min-width: 860px) {
    .several section {
      display: grid;
      grid-template-columns: 7cqw;
      grid-auto-flow: column;
      grid-auto-columns: minmax(0, 1fr);
      column-gap: var(--gap-6);
      border-top: 1px solid var(--border-subtle);
    }

    .several section + section {
      margin-top: calc(-1 * var(--gap-5));
    }

    .several h3 {
      align-self: center;
      color: var(--text-muted);
      font-weight: 400;
    }

    .several article {
      align-content: start;
      padding-block: 6px;
      border-top: 0;
    }

    .several :is(.name, .verdict) {
      font-size: clamp(var(--size-text), 1.6cqw, 1.4rem);
    }

    .several .result {
      font-size: max(1.25rem, min(2.4cqw, 2.2rem) * var(--scale));
    }

    .several .why {
      font-size: clamp(var(--size-small), 1.4cqw, 1.2rem);
    }

    /* Only the first field, which has the worst result, is explained. 'All ways of merging' explains the others. */
    .several section + section .why {
      display: none;
    }
  }
</style>
