<script lang="ts">
  import { writerId } from '#src/protocols/merge/comparison/merge-case.ts';
  import type { CrdtType } from '#src/workshop/student-code/crdt/contract.ts';
  import type { CrdtFinding } from '#src/workshop/projects/build-crdt/finding.ts';
  import { NODE_NAMES } from '#src/workshop/projects/build-crdt/specifications.ts';
  import { FIELD_KIND_BY_TYPE } from '#src/workshop/projects/build-crdt/result.ts';
  import { LAWS } from '#src/workshop/projects/build-crdt/steps.ts';
  import { type AuthorOf, nthAuthor } from '../../../views/board/authors.ts';
  import { crdtRow, type ResultRow } from '../../../views/board/comparison/result-row.ts';
  import Results from '../../../views/board/comparison/Results.svelte';
  import WithCode from '../WithCode.svelte';

  /**
   * Shows a run that breaks a student's CRDT: its events with every state, the nodes' final values, and the broken law.
   * The values are drawn by `Results`, a table that elsewhere compares merge algorithms, and here only has `rows`.
   */
  const { type, finding }: { type: CrdtType; finding: CrdtFinding } = $props();
  /** `results` are the wrong nodes' final values, and `evidence` is a sentence about the calls that show the bug. */
  const { events, results, law, evidence, isShortest } = $derived(finding);
  const kind = $derived(FIELD_KIND_BY_TYPE[type]);

  /** A name and a colour for each node. */
  const AUTHORS = NODE_NAMES.map((name, node) => nthAuthor(node, name));
  const authorOf: AuthorOf = (id) => AUTHORS.find((_, node) => writerId(node) === id) ?? null;

  const rows = $derived(
    results.map(({ node, result }): ResultRow => {
      const row = crdtRow(`${NODE_NAMES[node]} shows`, kind, result, authorOf);
      if (row.isHarmful) return row;
      // The row would look like a success (`isKept`), because no edit is missing or doubled. So the trouble is the
      // order, or that another node shows something else. `word` is the verdict's label.
      return {
        ...row,
        verdict: results.length > 1 ? 'diverged' : 'wrong',
        word: results.length > 1 ? 'Nodes disagree' : 'Wrong',
        explanation: '',
        isHarmful: true,
        isKept: false,
      };
    }),
  );
</script>

<div class="stack">
  {#if events.length > 0}
    <p class="small muted">{isShortest ? 'The shortest story that shows it:' : 'A story that shows it:'}</p>
    <ol aria-label="The story">
      {#each events as { says: description, nodes }, nth (nth)}
        <li>
          <span class="number-badge" aria-hidden="true">{nth + 1}</span>
          <div>
            <p>{description}</p>
            {#each nodes as { node, shows, state } (node)}
              <p class="small muted">
                <b style:color={AUTHORS[node]?.colour}>{NODE_NAMES[node]}</b> shows {shows}, and its state is
                <code class="mono">{state}</code>
              </p>
            {/each}
          </div>
        </li>
      {/each}
    </ol>
  {/if}
  {#if rows.length > 0}
    <Results
      comparison={{ failures: [], engines: [], fields: [{ kind, key: type, results: [] }], costs: null }}
      {authorOf}
      large={false}
      moreRows={rows}
    />
  {/if}
  {#if law}<p data-testid="broken-law"><b>This broke the law ‘{law}’.</b> <WithCode text={LAWS[law]} /> {evidence}</p>
  {:else if evidence}<p class="small muted">{evidence}</p>{/if}
</div>

<style>
  ol {
    display: grid;
    gap: var(--gap-2);
  }

  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: baseline;
  }

  code {
    color: var(--text);
  }
</style>
