<script lang="ts">
  import type { TraceEvent } from '#src/node/trace/event.ts';
  import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
  import Button from '../../ui/Button.svelte';
  import { timeOfDay } from '../words/time-words.ts';
  import { clockLabel } from './clock.ts';
  import { labelOf } from './picture.ts';
  import { getHidden } from '../hidden-words.ts';
  import { shownEvent } from './shown-event.ts';

  interface Props {
    event: TraceEvent;
    /** The moment that seconds are counted from. */
    start: Milliseconds;
    nameOf: (node: NodeId) => string;
    onclose: () => void;
  }
  const { event, start, nameOf, onclose }: Props = $props();
  const hidden = getHidden();
  let open = $state(false);

  const clocks = $derived([
    ['Wall clock', timeOfDay(event.wall)],
    ['Off true time by', `${Math.round(event.wall - event.at)} ms`],
    // A write on a board has no monotonic time.
    ...(Number.isNaN(event.monotonic) ? [] : [['Since it started', `${(event.monotonic / 1000).toFixed(3)} s`]]),
  ]);
</script>

<section aria-label="The selected event">
  <div class="beside">
    <p>
      <b>{labelOf(event, nameOf)}</b>
      {shownEvent(hidden(), event, nameOf)}
      <span class="dim">at {clockLabel(event.at - start, 1)}</span>
    </p>
    <Button look="plain" aria-expanded={open} onclick={() => (open = !open)}>Clocks</Button>
    <Button look="plain" onclick={onclose}>Clear</Button>
  </div>
  {#if open}
    <dl>
      {#each clocks as [name, value] (name)}
        <div>
          <dt class="dim">{name}</dt>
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
    border-top: 1px solid var(--line);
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
