<script lang="ts">
  import type { Comparison } from '#src/protocols/merge/comparison/comparison.ts';
  import { failureSentence } from '#src/protocols/merge/words.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { AuthorOf } from './authors.ts';
  import FieldName from './FieldName.svelte';
  import Parts from './Parts.svelte';
  import Bricks from '../mesh/Bricks.svelte';

  /** The shared board as each side of a network partition has it, side by side. Without a partition, there's one. */
  interface Props {
    /** Each `board` compares only one merge engine, so a field's content is `results[0].versions[0]`. */
    sides: readonly { readonly nodes: readonly NodeId[]; readonly board: Comparison }[];
    /** Gives a node's name and colour. */
    authorOf: AuthorOf;
  }
  const { sides, authorOf }: Props = $props();

  /** With more nodes on a side, the rest is given as a number. */
  const MAX_NAMES = 3;
  const SIDE_COLOURS = ['var(--hue-blue)', 'var(--hue-pink)'];
  let heightPx = $state(0);

  /** With two sides, boards of up to this many letters get the largest font. */
  const FULL_SIZE_LETTERS = 120;

  const letterCount = ({ fields }: Comparison) =>
    fields
      .flatMap(({ results }) => results[0]!.versions.flat())
      .reduce((sum, part) => sum + ('text' in part ? part.text.length + 1 : 0), 0);
  /** The area of a text grows with the square of its font size, so this keeps the total area about constant. */
  const fontScale = $derived(
    Math.min(
      1,
      Math.sqrt((2 * FULL_SIZE_LETTERS) / sides.length / Math.max(1, ...sides.map(({ board }) => letterCount(board)))),
    ),
  );
</script>

<div class="sides" style:--scale={fontScale} bind:clientHeight={heightPx}>
  {#each sides as { nodes, board }, nth (nth)}
    {#if nth > 0}<div class="wall" aria-hidden="true">
        <svg><Bricks from={{ x: 16, y: 0 }} to={{ x: 16, y: heightPx }} /></svg>
      </div>{/if}
    <section aria-label="Side {nth + 1}" style:border-color={sides.length > 1 ? SIDE_COLOURS[nth] : undefined}>
      <h3 hidden={nodes.length === 0}>
        {#each nodes.slice(0, MAX_NAMES) as node (node)}
          {@const author = authorOf(node)}
          <span class="name" data-by={node} style:color={author?.colour} style:--underline={author?.underline}
            >{author?.name}</span
          >
        {/each}
        {#if nodes.length > MAX_NAMES}<span class="muted">and {nodes.length - MAX_NAMES} more</span>{/if}
      </h3>
      <div class="fields">
        {#each board.fields as { kind, key, firstAuthor, results } (`${kind} ${key}`)}
          {@const { total, versions } = results[0]!}
          <p>
            {#if board.fields.length > 1 || kind !== 'text'}<span class="key muted"
                ><FieldName field={{ key, firstAuthor }} /></span
              >{/if}
            {#if total !== null}<b>{total}</b> <span class="muted">=</span>{/if}
            <Parts {kind} parts={versions[0]!} {authorOf} marksCopies={false} />
          </p>
        {:else}
          {@const [failure] = board.failures}
          {#if failure}
            <p class="alarm" role="alert">{failureSentence(failure.engine, failure.reason)}</p>
          {:else}
            <p class="muted">Nothing yet.</p>
          {/if}
        {/each}
      </div>
    </section>
  {/each}
</div>

<style>
  .sides {
    flex: 1;
    container-type: inline-size;
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-4) 0;
  }

  section {
    flex: 1 1 14rem;
    min-width: 0;
    padding: var(--gap-3) var(--gap-4);
    border: 3px solid var(--border-subtle);
    border-radius: var(--radius-large);
    background: var(--surface-raised);
  }

  .wall {
    flex: 0 0 32px;
    contain: strict;
  }

  svg {
    width: 100%;
    height: 100%;
  }

  h3:not([hidden]) {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.6em;
    margin-bottom: var(--gap-3);
    font-size: clamp(var(--size-text), 2cqw, 1.8rem);
  }

  .name {
    border-bottom: 2px var(--underline);
  }

  .fields {
    display: grid;
    gap: 0.3em;
    font-size: max(1.2rem, min(3.6cqw, 3.2rem) * var(--scale));
  }

  /* Stacked combining marks must not spill into other fields. */
  .fields > p {
    overflow-y: clip;
  }

  .key {
    margin-inline-end: 0.4em;
    font-size: max(var(--size-small), 0.55em);
  }
</style>
