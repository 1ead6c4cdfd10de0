<script lang="ts">
  import type { Timeline } from '#src/room/activity/timeline.ts';
  import { layOutDiagram } from '../slides/layout/panels.ts';
  import Marks from '../slides/Marks.svelte';
  import { castOf, type TimelineOptions, timePictureOf } from './time-picture.ts';

  /** A simulated round as a time diagram. Up to three decisive moments are numbered, each with a caption. */
  interface Props extends Omit<TimelineOptions, 'widthPx'> {
    timeline: Timeline;
    /** False if the page says elsewhere what the numbered moments are. */
    hasCaptions?: boolean;
    /** False in a file that stands alone, because faces come from the server. */
    hasFaces?: boolean;
    onselectmoment?: (momentIndex: number) => void;
    onselectmessage?: (messageNumber: number) => void;
  }
  const {
    timeline,
    hasCaptions = true,
    hasFaces = true,
    onselectmoment,
    onselectmessage,
    ...options
  }: Props = $props();

  /** A page is read from nearer than a projector, so the slides' letters of 25 pixels become 15. */
  const SCALE = 0.6;

  let widthPx = $state(1_000);
  let heightPx = $state(400);
  const drawing = $derived(
    layOutDiagram(
      timePictureOf(timeline, { ...options, widthPx }),
      { width: widthPx / SCALE, height: heightPx / SCALE },
      castOf(timeline, hasFaces),
    ),
  );
  const { footnote, omittedNodeCount } = $derived(timeline);
</script>

<figure style:--rows={timeline.rows.length}>
  <ol class="flex-row wrap">
    {#each hasCaptions ? timeline.moments : [] as { says }, nth (nth)}
      <li>
        {#if onselectmoment}
          <button type="button" onclick={() => onselectmoment(nth)}><b class="number-badge">{nth + 1}</b>{says}</button>
        {:else}<b class="number-badge">{nth + 1}</b>{says}{/if}
      </li>
    {/each}
  </ol>
  <div bind:clientWidth={widthPx} bind:clientHeight={heightPx}>
    <svg viewBox="0 0 {drawing.width} {drawing.height}" aria-hidden="true">
      <Marks marks={drawing.marks} onselect={onselectmessage} />
    </svg>
  </div>
  {#if footnote ?? omittedNodeCount > 0}
    <figcaption class="muted small">
      {footnote ?? `${omittedNodeCount} more of you played; they aren’t shown.`}
    </figcaption>
  {/if}
</figure>

<style>
  figure {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
    min-height: 0;
  }

  ol {
    align-items: start;
    gap: 0 var(--gap-5);
  }

  li {
    flex: 1 1 14rem;
    margin-bottom: var(--gap-2);
    font-size: 1.15rem;
    line-height: 1.25;
  }

  button {
    text-align: start;
  }

  button:hover {
    text-decoration: underline 1px;
    text-underline-offset: 0.2em;
  }

  div {
    position: relative;
    min-height: calc(40px + 68px * var(--rows));
  }

  svg {
    position: absolute;
    width: 100%;
    height: 100%;
  }
</style>
