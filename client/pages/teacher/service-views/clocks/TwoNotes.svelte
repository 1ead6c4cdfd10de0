<script lang="ts">
  import { causalRelation, type WrittenNote } from '#src/protocols/notes/history.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { Author } from '../../../../views/board/authors.ts';
  import Words from '../../../../views/Words.svelte';
  import { timeOfDay } from '../../../../platform/time-words.ts';
  import { nodesInVectors, shortText } from './note-diagram.ts';

  /**
   * Compares the vector clocks of two notes (short messages by students), entry by entry. It also shows the order
   * that their Lamport clocks and their wall clocks suggest.
   */
  interface Props {
    a: WrittenNote;
    b: WrittenNote;
    /** The nodes whose entries are shown: those that have a row in the diagram above. */
    ids: readonly NodeId[];
    authorOf: (id: NodeId) => Author;
  }
  const { a, b, ids, authorOf }: Props = $props();
  /** How many entries aren't shown. They never change the verdict, because the two writers' entries decide it. */
  const omittedCount = $derived(nodesInVectors([a, b]).filter((id) => !ids.includes(id)).length);
  const verdict = $derived(causalRelation(a.vector, b.vector));

  const orderWord = (first: number, second: number) => (first < second ? 'before' : first > second ? 'after' : 'a tie');
  /** A note's wall clock time in tenths of a second, which is how precisely the table shows it. */
  const wallClockTenths = ({ wallClockMs }: WrittenNote) => Math.floor(wallClockMs / 100);
  const otherVerdicts = $derived([orderWord(a.lamport, b.lamport), orderWord(wallClockTenths(a), wallClockTenths(b))]);
</script>

{#snippet row(note: WrittenNote, other: WrittenNote)}
  <tr>
    <th scope="row"
      >{authorOf(note.author).name}’s ‘<Words author={note.author} text={note.text} format={shortText} />’</th
    >
    {#each ids as id (id)}
      {@const count = note.vector[id] ?? 0}
      <td class="entry" style:color={authorOf(id).colour}
        ><span class:larger={count > (other.vector[id] ?? 0)}>{count}</span></td
      >
    {/each}
    <td class="apart">{note.lamport}</td>
    <!-- Dropping two digits of the milliseconds leaves tenths. -->
    <td class="apart">{timeOfDay(note.wallClockMs).slice(0, -2)}</td>
  </tr>
{/snippet}

<table aria-label="The two notes, compared">
  <thead>
    <tr>
      <td class="muted rest">
        {#if omittedCount > 0}{omittedCount} {omittedCount === 1 ? 'entry' : 'entries'} left out{/if}
      </td>
      {#each ids as id (id)}<th scope="col" style:color={authorOf(id).colour}>{authorOf(id).name}</th>{/each}
      <th scope="col" class="apart">Lamport</th>
      <th scope="col" class="apart">Wall clock</th>
    </tr>
  </thead>
  <tbody>
    {@render row(a, b)}
    {@render row(b, a)}
    <tr class="verdicts">
      <th scope="row" class="muted">The first note is</th>
      <td colspan={ids.length} data-testid="order-{verdict}">
        <b>{verdict}</b>{#if verdict === 'concurrent'}: each is larger somewhere{:else}: {verdict === 'before'
            ? 'never larger'
            : 'never smaller'}{/if}
      </td>
      {#each otherVerdicts as otherVerdict, nth (nth)}
        <td class="apart" class:alarm={otherVerdict !== verdict} data-testid="other-order-{nth}-{otherVerdict}"
          >{otherVerdict === verdict ? otherVerdict : `‘${otherVerdict}’`}</td
        >
      {/each}
    </tr>
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: clamp(var(--size-tiny), 1.45cqw, 1.4rem);
    line-height: 1.3;
    white-space: nowrap;
  }

  th,
  td {
    padding-inline: 0.35em;
    text-align: center;
  }

  th[scope='row'],
  .rest {
    padding-inline-start: 0;
    font-weight: 400;
    text-align: start;
  }

  thead tr {
    border-bottom: 1px solid var(--border-subtle);
  }

  .entry {
    font-size: 1.3em;
  }

  .entry span {
    display: inline-block;
    min-width: 1.3em;
    border: 2px solid transparent;
    border-radius: 1em;
    line-height: 1.15;
  }

  .entry .larger {
    border-color: currentColor;
    font-weight: 700;
  }

  .apart {
    border-inline-start: 1px solid var(--border-subtle);
  }

  .verdicts {
    border-top: 1px solid var(--border-subtle);
  }
</style>
