<script lang="ts">
  import { untrack } from 'svelte';
  import type { TraceIndex } from '#src/node/trace/trace-index.ts';
  import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
  import type { LinkQueue } from '#src/lesson/observer/observed.ts';
  import { inSight } from '../../ui/dom/in-sight.ts';
  import { scrollable } from '../../ui/dom/scrollable.ts';
  import { formatBytes } from '../words/rule-words.ts';
  import {
    trafficInMinuteBefore,
    chartPathOf,
    roundUpForAxis,
    type TrafficSecond,
    slowestDirection,
    type DirectionLatency,
  } from './traffic.ts';
  import { roundedDuration } from '../../platform/time-words.ts';

  /** Two line charts of the last minute: the messages sent each second, and the bytes that waited in links' queues. */
  interface Props {
    traceIndex: TraceIndex;
    now: Milliseconds;
    /** Null in a replay: queues aren't recorded. */
    queues: readonly LinkQueue[] | null;
    nameOf: (node: NodeId) => string;
  }
  const { traceIndex, now, queues, nameOf }: Props = $props();

  let isVisible = $state(false);
  // Where the charts end, in seconds since 1970. That's one second early, because nodes may not have reported their
  // latest events yet. Null while the charts are out of sight, so that nothing is computed.
  const endSecond = $derived(isVisible ? Math.floor(now / 1_000) - 1 : null);
  let lastMinute = $state.raw<readonly TrafficSecond[]>([]);
  let slowestLink = $state.raw<DirectionLatency | null>(null);
  let longestQueue = $state.raw<LinkQueue | null>(null);
  $effect(() => {
    if (endSecond !== null) untrack(() => refresh(endSecond));
  });
  function refresh(endSecond: number): void {
    const longestFirst = [...(queues ?? [])].sort((a, b) => b.bytes - a.bytes);
    longestQueue = longestFirst[0] ?? null;
    slowestLink = slowestDirection(endSecond, traceIndex);
    const queuedBytes = queues && longestFirst.reduce((sum, { bytes }) => sum + bytes, 0);
    lastMinute = trafficInMinuteBefore(endSecond, traceIndex, lastMinute, queuedBytes);
  }
  const directionText = ({ from, to }: DirectionLatency | LinkQueue) => `${nameOf(from)} to ${nameOf(to)}`;
  const sizeText = (bytes: number): string => formatBytes(Number(bytes.toPrecision(2)));
</script>

{#snippet chart(
  title: string,
  sentence: string,
  values: readonly (number | null)[],
  format: (value: number) => string,
  minAxisMax: number,
)}
  {const axisMax = $derived(roundUpForAxis(Math.max(minAxisMax, ...values.map((value) => value ?? 0))))}
  <section>
    <h3>{title}</h3>
    <b>{format(values.at(-1) ?? 0)}</b>
    <p class="muted">{sentence}</p>
  </section>
  <div class="line">
    <span class="muted">{format(axisMax)}</span>
    <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
      <path d={chartPathOf(values, axisMax)} />
    </svg>
  </div>
{/snippet}

<div class="traffic" {@attach inSight((isSeen) => (isVisible = isSeen))} {@attach scrollable}>
  {@render chart(
    'Messages a second',
    slowestLink
      ? `Slowest link: ${directionText(slowestLink)}, ${roundedDuration(Math.max(0, slowestLink.meanMs))}`
      : 'No message has arrived lately.',
    lastMinute.map(({ messages }) => messages),
    /* format */ String,
    /* minAxisMax */ 10,
  )}
  {#if queues !== null}
    {@render chart(
      'Waiting in queues',
      longestQueue?.bytes
        ? `Longest queue: ${directionText(longestQueue)}, ${sizeText(longestQueue.bytes)}`
        : 'Every link keeps up.',
      lastMinute.map(({ queuedBytes }) => queuedBytes),
      sizeText,
      /* minAxisMax */ 1_000,
    )}
  {/if}
  <p class="times muted"><span>1 minute ago</span><span>30 seconds ago</span><span>now</span></p>
  {#if queues === null}
    <p class="muted">A recording doesn’t say what waited in queues. You can see that only live.</p>
  {/if}
</div>

<style>
  .traffic {
    height: 100%;
    overflow: hidden auto;
    padding: var(--gap-2) var(--gap-4);
  }

  h3 {
    font-size: var(--size-text);
  }

  b {
    font-size: var(--size-title);
    line-height: 1.2;
  }

  .line {
    position: relative;
    min-height: 3rem;
    border-block: 1px solid var(--border-subtle);
  }

  .line > * {
    position: absolute;
  }

  svg {
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  path {
    fill: none;
    stroke: var(--accent);
    stroke-width: 3px;
    stroke-linecap: round;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }

  .times {
    display: grid;
    grid-template-columns: 1fr auto 1fr;
  }

  .times :last-child {
    text-align: end;
  }

  @media (min-width: 900px) {
    .traffic {
      display: grid;
      grid-template-columns: 19rem minmax(0, 1fr);
      align-content: start;
      gap: var(--gap-3) var(--gap-5);
    }

    .times {
      grid-column: 2;
    }

    .times + p {
      grid-column: 1 / -1;
    }
  }
</style>
