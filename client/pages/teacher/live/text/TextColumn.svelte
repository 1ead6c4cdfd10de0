<script lang="ts">
  import type { ResultRow } from '../../../../views/board/comparison/result-row.ts';
  import type { AuthorOf } from '../../../../views/board/authors.ts';
  import Parts from '../../../../views/board/Parts.svelte';

  /** One version of the live class's text. A long one shows its end, where the class writes, and scrolls. */
  interface Props {
    name: string;
    /** A line below the name. */
    kind: string;
    /** The colour of a partition's authors. */
    colour?: string | undefined;
    verdict?: Pick<ResultRow, 'verdict' | 'word' | 'isHarmful'> | undefined;
    parts: ResultRow['versions'][number] | undefined;
    /** Why there's no text. */
    status?: string;
    authorOf: AuthorOf;
  }
  const { name, kind, colour, verdict, parts, status = '', authorOf }: Props = $props();
</script>

<article aria-label={name} style:border-color={colour ?? (verdict?.isHarmful ? 'var(--alarm)' : null)}>
  <header class="flex-row">
    <h3 class="truncate" style:color={colour}>{name}</h3>
    {#if verdict}
      <b data-testid="verdict-{verdict.verdict}" class={{ alarm: verdict.isHarmful, good: verdict.verdict === 'kept' }}>
        {verdict.word}
      </b>
    {/if}
  </header>
  <p class="muted">{kind}</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (reason: a long text scrolls, and a keyboard must reach it) -->
  <div class="text" tabindex="0">
    <p>
      {#if status !== ''}<span data-testid="text-status" class="muted">{status}</span>{/if}
      {#if parts}<Parts kind="text" {parts} {authorOf} />{/if}
    </p>
  </div>
</article>

<style>
  article {
    flex: 1 1 0;
    display: grid;
    grid-template: auto auto minmax(0, 1fr) / minmax(0, 1fr);
    min-width: 0;
    padding: var(--gap-2) var(--gap-4);
    border: 3px solid var(--border-subtle);
    border-radius: var(--radius-large);
    background: var(--surface-raised);
    font-size: 23px;
  }

  header {
    justify-content: space-between;
    white-space: nowrap;
  }

  h3,
  b {
    color: var(--text);
    font-size: 27px;
  }

  b.alarm {
    color: var(--alarm);
  }

  .good {
    color: var(--good);
  }

  /* A reversed column stays scrolled to its end. */
  .text {
    display: flex;
    flex-direction: column-reverse;
    /* A space at the end of a line hangs over, with its author's colour. */
    margin: var(--gap-2) -0.4em 0 0;
    padding-right: 0.4em;
    overflow: hidden auto;
    line-height: 1.4;
  }

  .text > p {
    margin-bottom: auto;
  }

  /* The last row must be able to read whose words were lost. */
  .text :global(.parts :is(.tag, .fold)) {
    font-size: max(var(--size-tiny), 0.7em);
  }

  @media (max-width: 899px) {
    article {
      flex: none;
      max-height: 20rem;
      font-size: var(--size-text);
    }

    h3,
    b {
      font-size: var(--size-large);
    }
  }

  .text :global(.part.shared) {
    color: var(--text);
  }
</style>
