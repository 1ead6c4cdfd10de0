<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { LinkQueue } from '#src/lesson/observer/observed.ts';
  import Traffic from '#client/views/spacetime/Traffic.svelte';
  import type { TrafficFixture } from './traffic-fixtures.ts';

  /** The chart after it has watched a queue grow for half a minute. It only knows what it has seen. */
  interface Props {
    fixture: TrafficFixture;
  }
  const { fixture }: Props = $props();
  const WATCHED_S = 30;
  let watched = $state(0);
  const now = $derived(fixture.now - 1_000 * (WATCHED_S - watched));
  const queues = $derived.by((): LinkQueue[] | null => {
    if (!fixture.live) return null;
    const [a, b, c] = fixture.nodes;
    if (!a || !b || !c) return [];
    const bytes = Math.max(0, watched - 12) ** 2 * 200;
    return [
      { from: a.id, to: b.id, bytes },
      { from: b.id, to: c.id, bytes: bytes / 9 },
    ];
  });
  const nameOf = (id: string) => fixture.nodes.find((node) => node.id === id)?.name ?? id;

  $effect(() => untrack(() => void watch()));
  async function watch(): Promise<void> {
    // The chart only watches while it's visible, which it learns with the first frames.
    for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
    for (; watched < WATCHED_S; watched++) await tick();
  }
</script>

<main data-watched={watched === WATCHED_S}>
  <Traffic traceIndex={fixture.traceIndex} {now} {queues} {nameOf} />
</main>

<style>
  main {
    position: fixed;
    inset: auto 0 0;
    height: 280px;
    border-top: 1px solid var(--border-subtle);
  }
</style>
