<script lang="ts">
  import type { ClocksDiagram } from '#src/room/activity/diagram.ts';
  import { clockLayoutOf } from './clock-layout.ts';
  import { revealClassOf } from './reveal.ts';

  /**
   * Events on two time axes: above, when they really happened (`truth`), and below, when their nodes' clocks say they
   * did (`belief`). Lines that cross are events in the wrong order, and `isWrong` marks the reading that is to blame.
   * The projector reveals a round in numbered steps (moments): events after `currentMoment` are hidden.
   */
  const { diagram, currentMoment }: { diagram: ClocksDiagram; currentMoment: number | undefined } = $props();
  /** The same events, sorted along each axis. Every x is a share of the width. */
  const { byTruth, byClock } = $derived(clockLayoutOf(diagram));

  const TRUTH_Y = 26;
  const BELIEF_Y = 146;
  const HEIGHT = 190;
  /** A bar shows a reading's uncertainty (`range`). The bars lie below each other, this many pixels apart. */
  const RANGE_STEP_PX = 9;

  const percent = (share: number) => `${(100 * share).toFixed(2)}%`;
  const colorOf = (isWrong: boolean) => (isWrong ? 'var(--alarm)' : 'var(--accent)');
</script>

<div class="axes">
  <p class="axis">What really happened <span aria-hidden="true">→</span></p>
  <ol class="truth">
    {#each byTruth as { event, truth, isWrong, moment }, nth (nth)}
      {@const isOnRight = truth.x > 0.6}
      <li
        class={[revealClassOf(moment, currentMoment), { 'on-right': isOnRight }]}
        style:color={colorOf(isWrong)}
        style:--from-edge={percent(isOnRight ? 1 - truth.x : truth.x)}
        style:--lines-below={byTruth.length - 1 - nth}
      >
        <b>{event}</b>
      </li>
    {/each}
  </ol>
  <svg height={HEIGHT} aria-hidden="true">
    <line class="time" x1="0" x2="100%" y1={TRUTH_Y} y2={TRUTH_Y} />
    <line class="time" x1="0" x2="100%" y1={BELIEF_Y} y2={BELIEF_Y} />
    {#each byTruth as { truth, belief, range, isWrong, moment }, nth (nth)}
      {@const rangeY = BELIEF_Y + RANGE_STEP_PX * (nth + 1.5)}
      <g class={revealClassOf(moment, currentMoment)} style:color={colorOf(isWrong)}>
        <line class="pointer" x1={percent(truth.x)} y1="0" x2={percent(truth.x)} y2={TRUTH_Y} />
        <line class="pointer" x1={percent(belief.textX)} y1={HEIGHT} x2={percent(belief.x)} y2={BELIEF_Y} />
        {#if range}<line class="range" x1={percent(range.from)} x2={percent(range.to)} y1={rangeY} y2={rangeY} />{/if}
        <line class="reading" x1={percent(truth.x)} y1={TRUTH_Y} x2={percent(belief.x)} y2={BELIEF_Y} />
        <circle cx={percent(truth.x)} cy={TRUTH_Y} r="8" />
        <circle cx={percent(belief.x)} cy={BELIEF_Y} r="8" />
      </g>
    {/each}
  </svg>
  <p class="axis second">{diagram.clockAxisLabel} <span aria-hidden="true">→</span></p>
  <ol class="belief">
    {#each byClock as { event, timeOfDay, note, isWrong, moment }, nth (nth)}
      <li class={revealClassOf(moment, currentMoment)}>
        <b style:color={colorOf(isWrong)}>{event}</b>
        <span>{timeOfDay}</span>
        <span class="muted">{note}</span>
      </li>
    {/each}
  </ol>
</div>

<style>
  .axes {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }

  .axis {
    color: var(--text-muted);
  }

  .belief {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, 1fr);
    text-align: center;
  }

  /* Each event has a line of its own, like a flag whose pole stands on its point. */
  .truth li {
    position: relative;
    margin-inline-start: var(--from-edge);
    padding-inline: 0.3em;
    line-height: 1.3;
  }

  .truth li::before {
    content: '';
    position: absolute;
    inset: 0 auto calc(-1.3em * var(--lines-below)) -1px;
    border-inline-start: 2px solid;
  }

  .truth .on-right {
    margin-inline: 0 var(--from-edge);
    text-align: end;
  }

  .truth .on-right::before {
    inset-inline: auto -1px;
  }

  .belief li {
    display: grid;
    align-content: start;
    padding: 2px var(--gap-1);
  }

  .second {
    order: 1;
  }

  svg {
    width: 100%;
    stroke: currentcolor;
  }

  g {
    stroke: currentcolor;
  }

  circle {
    fill: currentcolor;
  }

  .time {
    stroke: var(--border-strong);
    stroke-width: 2;
  }

  .reading {
    stroke-width: 3;
  }

  .pointed-at .reading {
    stroke-width: 7;
  }

  .pointer {
    stroke-width: 2;
  }

  .range {
    stroke-width: 6;
    opacity: 0.45;
  }

  /* The names of the axes stand at their left ends. */
  @container (min-width: 760px) {
    .axes {
      grid-template: '. truth' 'first lines' 1fr 'second lines' 1fr '. belief' / 7em minmax(0, 1fr);
    }

    .axis {
      grid-area: first;
      color: var(--text);
      font-weight: 700;
    }

    .second {
      grid-area: second;
      align-self: center;
    }

    .truth {
      grid-area: truth;
    }

    svg {
      grid-area: lines;
    }

    .belief {
      grid-area: belief;
    }
  }
</style>
