<script lang="ts">
  import type { TraceEvent } from '#src/node/trace/event.ts';
  import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
  import Button from '../../ui/Button.svelte';
  import { timeOfDay } from '../../platform/time-words.ts';
  import { formatElapsed } from './time-axis.ts';
  import { eventName } from './picture.ts';
  import { getHidden } from '../hidden-words.ts';
  import { eventText } from './event-text.ts';

  /** The event that is selected in the space-time diagram, in words, and on request what its node's clocks read. */
  interface Props {
    event: TraceEvent;
    /** The time at which the recording begins. The event's time is shown relative to it. */
    start: Milliseconds;
    nameOf: (node: NodeId) => string;
    onclose: () => void;
  }
  const { event, start, nameOf, onclose }: Props = $props();
  const wordsHiddenByTeacher = getHidden();
  let showsClocks = $state(false);

  const clocks = $derived([
    ['Wall clock', timeOfDay(event.wallClockMs)],
    // `event.at` is the true time, and `wallClockMs` what the node's own, possibly skewed, clock read.
    ['Off true time by', `${Math.round(event.wallClockMs - event.at)} ms`],
    // An edit of the shared board has no monotonic time.
    ...(Number.isNaN(event.monotonic) ? [] : [['Since it started', `${(event.monotonic / 1000).toFixed(3)} s`]]),
  ]);
</script>

<section aria-label="The selected event">
  <div class="flex-row">
    <p>
      <b>{eventName(event, nameOf)}</b>
      {eventText(wordsHiddenByTeacher(), event, nameOf)}
      <span class="muted">at {formatElapsed(event.at - start, 1)}</span>
    </p>
    <Button look="plain" aria-expanded={showsClocks} onclick={() => (showsClocks = !showsClocks)}>Clocks</Button>
    <Button look="plain" onclick={onclose}>Clear</Button>
  </div>
  {#if showsClocks}
    <dl>
      {#each clocks as [name, value] (name)}
        <div>
          <dt class="muted">{name}</dt>
          <dd class="mono">{value}</dd>
        </div>
      {/each}
    </dl>
  {/if}
</section>

<style>
  section {
    flex: none;
    max-height: 45%;
    overflow: auto;
    padding-inline: var(--gap-4);
    border-top: 1px solid var(--border-subtle);
  }

  p {
    flex: 1;
    min-width: 0;
  }

  dl {
    display: flex;
    flex-wrap: wrap;
    gap: 2px var(--gap-5);
    padding-bottom: var(--gap-2);
  }

  dl div {
    display: flex;
    gap: var(--gap-2);
  }
</style>
