<script lang="ts">
  import type { PlaceInBook } from '#src/course/handbook/entry.ts';
  import type { Concept } from '#src/lesson/lab-kit/question.ts';

  /** A lab's source, and its place in the textbook. */
  const { concept, book }: { concept: Concept | null; book: PlaceInBook | undefined } = $props();

  /** A citation with no year of its own is only the link's title, shortened for a slide. */
  const citesAnotherWork = $derived(
    concept?.citation?.match(/\d{4}/g)?.some((year) => !concept.linkTitle?.includes(year)),
  );
</script>

{#if concept?.href}
  <p>
    <b>The source.</b>
    {citesAnotherWork ? `${concept.citation}. Online:` : ''}
    <a href={concept.href} target="_blank" rel="noopener">{concept.linkTitle ?? concept.href}</a>
  </p>
{/if}
{#if book}
  <p>
    <b>In the textbook.</b> Kleppmann, <cite>Designing Data-Intensive Applications</cite>, first edition,
    {book.isOnlyRelated ? 'doesn’t treat this in depth. It comes closest in' : ''} chapter {book.chapter}, ‘{book.section}’.
  </p>
{/if}
