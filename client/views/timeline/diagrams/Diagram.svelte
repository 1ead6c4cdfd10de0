<script lang="ts">
  import { type Diagram, type HoldingsPanel, WITH_VERDICT } from '#src/room/activity/diagram.ts';
  import type { Timeline } from '#src/room/activity/timeline.ts';
  import Moments from '../Moments.svelte';
  import ClockAxes from './ClockAxes.svelte';
  import Holdings from './Holdings.svelte';
  import { revealClassOf } from './reveal.ts';
  import Ring from './Ring.svelte';

  /**
   * Explains a lab's round with the picture that textbooks use for its idea: clocks on two axes, a hash ring, or tables
   * of what each node holds. Above it are the round's decisive moments, and below it the verdict, a sentence that names
   * the cause.
   */
  interface Props {
    diagram: Diagram;
    timeline: Pick<Timeline, 'moments' | 'leavesOut'>;
    /** The index of the moment up to which the picture is drawn. If it's given, the parent shows the sentences. */
    currentMoment?: number | undefined;
    /** Takes the size of its text from the page, instead of from its own width. */
    isFitted?: boolean;
  }
  const { diagram, timeline, currentMoment, isFitted = false }: Props = $props();
  const { moments, leavesOut } = $derived(timeline);
  const hasSentences = $derived(currentMoment === undefined);

  /**
   * The moment at which a panel appears. Verdicts are shown one after the other, from the moment `WITH_VERDICT` on, so
   * a panel that appears with its verdict waits for those of the panels before it.
   */
  const momentOf = ({ moment, verdict }: HoldingsPanel, earlierPanels: readonly HoldingsPanel[]) =>
    moment === WITH_VERDICT && verdict ? moment + earlierPanels.filter((other) => other.verdict).length : moment;
</script>

<figure>
  <div class="story" class:sized={!isFitted}>
    {#if hasSentences}<Moments {moments} />{/if}
    <div class="drawing">
      {#if diagram.kind === 'holdings'}
        <div class="panels">
          {#each diagram.panels as panel, nth (nth)}
            {@const isToCome =
              revealClassOf(momentOf(panel, diagram.panels.slice(0, nth)), currentMoment) === 'to-come'}
            <div class="panel" class:to-come={isToCome}>
              <Holdings {panel} currentMoment={panel.moment === undefined ? currentMoment : undefined} />
              {#if hasSentences && panel.verdict}<p class="verdict">{panel.verdict}</p>{/if}
            </div>
          {/each}
        </div>
      {:else}
        {#if diagram.kind === 'clocks'}
          <ClockAxes {diagram} {currentMoment} />
        {:else}
          <Ring {diagram} showsBoth={currentMoment === undefined || currentMoment > 0 || moments.length === 1} />
        {/if}
        {#if hasSentences}<p class="verdict">{diagram.verdict}</p>{/if}
      {/if}
      {#if hasSentences && leavesOut}<p class="left-out dim">{leavesOut}</p>{/if}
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
