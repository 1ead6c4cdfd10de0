<script lang="ts">
  import { type Diagram, type DiagramTable, VERDICT_MOMENT } from '#src/room/activity/diagram.ts';
  import type { Timeline } from '#src/room/activity/timeline.ts';
  import Moments from '../Moments.svelte';
  import ClockAxes from './ClockAxes.svelte';
  import Table from './Table.svelte';
  import { revealClassOf } from './reveal.ts';
  import Ring from './Ring.svelte';

  /**
   * Explains a lab's round with the picture that textbooks use for its idea. Above the picture are the round's decisive
   * moments as numbered sentences, and below it the verdict, a sentence that names the cause.
   */
  interface Props {
    diagram: Diagram;
    timeline: Pick<Timeline, 'moments' | 'footnote'>;
    /** The index of the moment up to which the picture is drawn. If it's given, the parent shows the sentences. */
    currentMoment?: number | undefined;
    /** Takes the size of its text from the page, instead of from its own width. */
    isFitted?: boolean;
  }
  const { diagram, timeline, currentMoment, isFitted = false }: Props = $props();
  const { moments, footnote } = $derived(timeline);
  const showsSentences = $derived(currentMoment === undefined);

  /**
   * The moment at which a table appears. Verdicts count as further moments, one for each, from the index
   * `VERDICT_MOMENT` on. So a table that appears with its verdict waits for the verdicts of the tables before it.
   */
  const momentOf = ({ moment, verdict }: DiagramTable, earlierTables: readonly DiagramTable[]) =>
    moment === VERDICT_MOMENT && verdict ? moment + earlierTables.filter((other) => other.verdict).length : moment;
</script>

<figure>
  <div class="story" class:sized={!isFitted}>
    {#if showsSentences}<Moments {moments} />{/if}
    <div class="drawing">
      {#if diagram.kind === 'tables'}
        <div class="panels">
          {#each diagram.tables as table, nth (nth)}
            {@const isToCome =
              revealClassOf(momentOf(table, diagram.tables.slice(0, nth)), currentMoment) === 'to-come'}
            <div class="panel" class:to-come={isToCome}>
              <Table {table} currentMoment={table.moment === undefined ? currentMoment : undefined} />
              {#if showsSentences && table.verdict}<p class="verdict">{table.verdict}</p>{/if}
            </div>
          {/each}
        </div>
      {:else}
        {#if diagram.kind === 'clocks'}
          <ClockAxes {diagram} {currentMoment} />
        {:else}
          <Ring {diagram} showsSecondRing={currentMoment === undefined || currentMoment > 0 || moments.length === 1} />
        {/if}
        {#if showsSentences}<p class="verdict">{diagram.verdict}</p>{/if}
      {/if}
      {#if showsSentences && footnote}<p class="left-out muted">{footnote}</p>{/if}
    </div>
  </div>
</figure>

<style>
  figure {
    container-type: inline-size;
    display: grid;
  }

  .story {
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr);
    row-gap: 0.6em;
    line-height: 1.2;
  }

  .sized {
    font-size: clamp(0.95rem, 2.1cqw, 1.4rem);
  }

  .drawing,
  .panel {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    gap: 0.5em;
  }

  .panels {
    display: grid;
    gap: var(--gap-5) var(--gap-6);
  }

  .panel {
    align-content: start;
  }

  .verdict {
    font-size: max(1.1rem, 1em);
    font-weight: 700;
  }

  .left-out {
    font-size: max(min(1em, 1rem), 0.8em);
  }

  /* A part that is still to come keeps its place, so nothing moves when it appears. */
  figure :global(.to-come) {
    visibility: hidden;
  }

  @container (min-width: 760px) {
    .panels {
      grid-auto-flow: column;
      grid-auto-columns: minmax(0, 1fr);
    }
  }
</style>
