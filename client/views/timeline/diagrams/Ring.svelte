<script lang="ts">
  import type { RingDiagram } from '#src/room/activity/diagram.ts';
  import { RADIUS, ringLayoutOf } from './ring-layout.ts';

  /**
   * Draws the ring of consistent hashing before and after a node leaves. Small dots are keys, large ones are nodes, and
   * arcs are the leaver's ranges. The first ring highlights the leaver, and the second may highlight its successors.
   */
  const { diagram, showsSecondRing }: { diagram: RingDiagram; showsSecondRing: boolean } = $props();
  const rings = $derived([
    { title: diagram.captionBefore, ...ringLayoutOf(diagram, /* hasLeft */ false) },
    { title: diagram.captionAfter, ...ringLayoutOf(diagram, /* hasLeft */ true) },
  ]);
  /** A place is a node's position on the ring. With virtual nodes, a node has several, so the dots are smaller. */
  const placeRadius = $derived(diagram.nodePositions.length > diagram.nodeNames.length ? 2.5 : 6);
  /** Half of the picture's height: enough for the ring and all names. */
  const halfHeight = $derived(
    Math.max(RADIUS + 10, ...rings.flatMap(({ names }) => names.map(({ y }) => Math.abs(y) + 10))),
  );
</script>

<div class="rings">
  {#each rings as { title, arcs, keys, places, names }, nth (nth)}
    <div class:to-come={nth > 0 && !showsSecondRing}>
      <p>{title}</p>
      <svg viewBox="-200 {-halfHeight} 400 {2 * halfHeight}" aria-hidden="true">
        <circle class="circle" r={RADIUS} />
        <path class="clockwise" d="M-22 -26A34 34 0 0 1 22 -26m-9 -1l9 1l-3 -9" />
        <text class="middle">clockwise</text>
        {#each arcs as d, arc (arc)}<path class="arc" {d} />{/each}
        {#each keys as { x, y, isMoved }, key (key)}<circle
            class="key"
            class:marked={isMoved}
            cx={x}
            cy={y}
            r="3"
          />{/each}
        {#each places as { x, y, isMarked }, place (place)}
          <circle class:marked={isMarked} cx={x} cy={y} r={placeRadius} />
        {/each}
        {#each names as { x, y, text, isMarked }, name (name)}
          <text class:marked={isMarked} text-anchor={x < 0 ? 'end' : 'start'} {x} y={y + 5}>{text}</text>
        {/each}
      </svg>
    </div>
  {/each}
</div>

<style>
  .rings {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
    gap: var(--gap-3);
  }

  p {
    text-align: center;
  }

  svg {
    display: block;
    width: 100%;
    max-height: max(14rem, 13em);
    fill: var(--text);
  }

  text {
    font-size: 17px;
  }

  .circle,
  .clockwise {
    fill: none;
    stroke: var(--border-strong);
    stroke-width: 2;
  }

  .middle {
    fill: var(--text-muted);
    text-anchor: middle;
  }

  .arc {
    fill: none;
    stroke: var(--alarm);
    stroke-width: 5;
  }

  .key {
    fill: var(--border-strong);
  }

  .marked {
    fill: var(--alarm);
    font-weight: 700;
  }
</style>
