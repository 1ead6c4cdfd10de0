<script lang="ts">
  import { type Diagram, type HoldingsPanel, WITH_VERDICT } from '#src/room/lesson/diagram.ts';
  import type { StoryView } from '#src/room/lesson/story.ts';
  import Moments from '../Moments.svelte';
  import ClockAxes from './ClockAxes.svelte';
  import Holdings from './Holdings.svelte';
  import { revealOf } from './reveal.ts';
  import Ring from './Ring.svelte';

  /** A story in the picture that books use for its idea: what happened, the picture, and the cause in a sentence. */
  interface Props {
    diagram: Diagram;
    story: Pick<StoryView, 'moments' | 'leavesOut'>;
    /** Only draws what has happened up to this moment. The page then says the sentences. */
    at?: number | undefined;
    /** Takes the size of its text from the page, instead of from its own width. */
    isFitted?: boolean;
  }
  const { diagram, story, at, isFitted = false }: Props = $props();
  const { moments, leavesOut } = $derived(story);
  const hasSentences = $derived(at === undefined);

  /** Verdicts are told one after the other, so a panel that comes with its own waits for those before it. */
  const momentOf = ({ moment, verdict }: HoldingsPanel, before: readonly HoldingsPanel[]) =>
    moment === WITH_VERDICT && verdict ? moment + before.filter((other) => other.verdict).length : moment;
</script>

<figure>
  <div class="story" class:sized={!isFitted}>
    {#if hasSentences}<Moments {moments} />{/if}
    <div class="drawing">
      {#if diagram.kind === 'holdings'}
        <div class="panels">
          {#each diagram.panels as panel, nth (nth)}
            {@const isToCome = revealOf(momentOf(panel, diagram.panels.slice(0, nth)), at) === 'to-come'}
            <div class="panel" class:to-come={isToCome}>
              <Holdings {panel} at={panel.moment === undefined ? at : undefined} />
              {#if hasSentences && panel.verdict}<p class="verdict">{panel.verdict}</p>{/if}
            </div>
          {/each}
        </div>
      {:else}
        {#if diagram.kind === 'clocks'}
          <ClockAxes {diagram} {at} />
        {:else}
          <Ring {diagram} hasLeft={at === undefined || at > 0 || moments.length === 1} />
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

  /* It keeps its place, so nothing moves when it appears. */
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
