<script lang="ts">
  import { untrack } from 'svelte';
  import type { TraceIndex } from '#src/node/trace/trace-index.ts';
  import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
  import type { LinkQueue } from '#src/lesson/observer/observed.ts';
  import { inSight } from '../../ui/dom/in-sight.ts';
  import { scrollable } from '../../ui/dom/scrollable.ts';
  import { bytes } from '../words/rule-words.ts';
  import {
    minuteBefore,
    pathOf,
    roundedUp,
    type TrafficSecond,
    slowestDirection,
    type DirectionLatency,
  } from './traffic.ts';
  import { duration } from '../words/time-words.ts';

  interface Props {
    traceIndex: TraceIndex;
    now: Milliseconds;
    /** Null in a replay: queues aren't recorded. */
    queues: readonly LinkQueue[] | null;
    nameOf: (node: NodeId) => string;
  }
  const { traceIndex, now, queues, nameOf }: Props = $props();

  let isVisible = $state(false);
  // The newest second isn't over, and reports about the previous one may still be on their way.
  const end = $derived(isVisible ? Math.floor(now / 1_000) - 1 : null);
  let minute = $state.raw<readonly TrafficSecond[]>([]);
  let slowest = $state.raw<DirectionLatency | null>(null);
  let fullest = $state.raw<LinkQueue | null>(null);
  $effect(() => {
    if (end !== null) untrack(() => refresh(end));
  });
  function refresh(end: number): void {
    const longestFirst = [...(queues ?? [])].sort((a, b) => b.bytes - a.bytes);
    fullest = longestFirst[0] ?? null;
    slowest = slowestDirection(end, traceIndex);
    const queuedBytes = queues && longestFirst.reduce((sum, { bytes }) => sum + bytes, 0);
    minute = minuteBefore(end, traceIndex, minute, queuedBytes);
  }
  const directionText = ({ from, to }: DirectionLatency | LinkQueue) => `${nameOf(from)} to ${nameOf(to)}`;
  const size = (count: number): string => bytes(Number(count.toPrecision(2)));
</script>

{#snippet line(
  title: string,
  sentence: string,
  values: readonly (number | null)[],
  format: (value: number) => string,
  minTop: number,
)}
  {@const top = roundedUp(Math.max(minTop, ...values.map((value) => value ?? 0)))}
  <section>
    <h3>{title}</h3>
    <b>{format(values.at(-1) ?? 0)}</b>
    <p class="dim">{sentence}</p>
  </section>
  <div class="line">
    <span class="dim">{format(top)}</span>
    <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
      <path d={pathOf(values, top)} />
    </svg>
  </div>
{/snippet}

<div class="traffic" {@attach inSight((seen) => (isVisible = seen))} {@attach scrollable}>
  {@render line(
    'Messages a second',
    slowest
      ? `Slowest link: ${directionText(slowest)}, ${duration(Math.max(0, slowest.meanMs))}`
      : 'No message has arrived lately.',
    minute.map(({ messages }) => messages),
    String,
    10,
  )}
  {#if queues !== null}
    {@render line(
      'Waiting in queues',
      fullest?.bytes ? `Longest queue: ${directionText(fullest)}, ${size(fullest.bytes)}` : 'Every link keeps up.',
      minute.map(({ queuedBytes }) => queuedBytes),
      size,
      1_000,
    )}
  {/if}
  <p class="times dim"><span>1 minute ago</span><span>30 seconds ago</span><span>now</span></p>
  {#if queues === null}
    <p class="dim">A recording doesn’t say what waited in queues. You can see that only live.</p>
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
    border-block: 1px solid var(--line);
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
