<script lang="ts">
  import type { StoryView } from '#src/room/lesson/story.ts';
  import { ticksOf } from '../spacetime/clock.ts';
  import Diamond from '../what-if/Diamond.svelte';
  import type { Mark } from '../what-if/marks.svelte.ts';
  import { leftOutOf } from './left-out.ts';
  import { layoutOf, MARK, NEAR_MS } from './story-layout.ts';

  /** Why it happened: a row for each node, time from left to right, and captions for the key moments. */
  interface Props {
    story: StoryView;
    /** How far along the time axis a time is, from 0 to 1. If left out, time passes evenly. */
    scale?: (at: number) => number;
    /** False if the page says elsewhere what the numbered moments are. */
    hasCaptions?: boolean;
    /** Only draws what has begun by this moment, and points at it. The picture then fills its place, without moving. */
    at?: number;
    /** Called with the index of a moment when somebody selects it. */
    onchoose?: (moment: number) => void;
    /** The number of the message that is selected. */
    chosen?: number | null;
    /** The messages that change the ending, by their numbers. */
    marks?: ReadonlyMap<number, Mark> | undefined;
    /** Called with a message's number when somebody selects its arrow. */
    onmessage?: (message: number) => void;
  }
  const {
    story,
    scale,
    hasCaptions = true,
    at: told = undefined,
    onchoose,
    chosen = null,
    marks,
    onmessage,
  }: Props = $props();

  let width = $state(1_000);
  let height = $state(400);
  const layout = $derived(layoutOf(story, width, height, chosen, scale));
  const viewBox = $derived(`0 0 ${width} ${height}`);
  const { half, captions, isNarrow } = $derived(layout);
  const first = $derived(captions[0]?.at.x ?? 0);

  const leftOut = $derived(leftOutOf(story));

  /** The story is told up to this time. What has begun by then is drawn on until the next moment. */
  const toldUntil = $derived(told !== undefined && story.moments[told + 1] ? story.moments[told]!.at : Infinity);
  const horizon = $derived(told === undefined ? Infinity : (story.moments[told + 1]?.at ?? Infinity));
  const hasBegun = (at: number) => at <= toldUntil + NEAR_MS;
  const soFar = <Is,>(all: readonly { is: Is; from: number; to: number }[]) =>
    all.filter(({ from }) => hasBegun(from)).map((each) => ({ ...each, to: Math.min(each.to, horizon) }));

  /** How far along its arrow a mark is, in pixels: before the label, and before the next row. */
  const MARKED_AFTER = 18;
  /** Arrows that begin together have their marks at one place, so the stronger ones are drawn last. */
  const diamonds = $derived(
    layout.arrows
      .flatMap(({ number, begin, end }) => {
        const mark = number === undefined ? undefined : marks?.get(number);
        const share = Math.min(0.4, MARKED_AFTER / Math.hypot(end.x - begin.x, end.y - begin.y));
        const at = { x: begin.x + share * (end.x - begin.x), y: begin.y + share * (end.y - begin.y) };
        return mark ? { mark, at } : [];
      })
      .sort((a, b) => Number(a.mark === 'message') - Number(b.mark === 'message')),
  );

  /** In every picture, orange is what went wrong, and grey what a node hasn't got. Other colours tell values apart. */
  const WRONG = /\b(dead|lost|overwritten|red|stuck)$|−/;
  const MISSING = /^(didn’t|no|none|not) /;
  const HUES = ['blue', 'pink', 'green', 'amber', 'olive'];
  /** States that end with the same word have the same colour, such as a leader and its followers. */
  const wordOf = (state: string) => state.slice(state.lastIndexOf(' ') + 1);
  const states = $derived(story.rows.flatMap((row) => row.states.map(({ is }) => is)));
  const words = $derived([...new Set(states.filter((is) => !MISSING.test(is) && !WRONG.test(is)).map(wordOf))]);
  const hueOf = (state: string) => {
    const word = wordOf(state);
    if (MISSING.test(state)) return 'var(--ink-2)';
    if (WRONG.test(state)) return 'var(--alarm)';
    return `var(--hue-${HUES.includes(word) ? word : HUES[words.indexOf(word) % HUES.length]})`;
  };
  /** When the animation reaches this x, as a share of its duration. It begins at the first moment. */
  const when = (x: number) => `${Math.max(0, (x - first) / (width - first)).toFixed(3)}`;
  /**
   * Pixels as a percentage of the width, because a saved lesson may be wider or narrower than the page that drew it.
   */
  const percent = (pixels: number) => `${((100 * pixels) / width).toFixed(2)}%`;
</script>

{#snippet texts()}
  <ol class:below={isNarrow}>
    {#each captions as { number, says, gap, width: wide, at } (number)}
      <li
        class="late"
        style:--when={when(at.x)}
        style:margin-inline-start={isNarrow ? null : percent(gap)}
        style:width={isNarrow ? null : percent(wide)}
      >
        {#if onchoose}
          <button type="button" onclick={() => onchoose(number - 1)}><b class="numbered">{number}</b>{says}</button>
        {:else}<b class="numbered">{number}</b>{says}{/if}
      </li>
    {/each}
  </ol>
{/snippet}

<figure class:fitted={told !== undefined} style:--rows={story.rows.length} style:--row="{isNarrow ? 80 : 52}px">
  {#if hasCaptions && !isNarrow}{@render texts()}{/if}
  <div class="picture" bind:clientWidth={width} bind:clientHeight={height}>
    <svg {viewBox} aria-hidden="true">
      {#each ticksOf(layout, 0) as { x, label }, i (i)}
        <path class="tick" d="M{x} 8V{height - 20}" />
        <text class="time" x={Math.max(isNarrow ? 16 : 0, Math.min(width - 4 * label.length, x))} y={height - 6}
          >{label}</text
        >
      {/each}
      {#each story.rows as { id }, row (id)}
        <path class="lifeline" d="M{layout.left} {layout.y(row)}H{width}" />
      {/each}
    </svg>
    <svg {viewBox} class="drawn" aria-hidden="true" style:--size="{half * 1.1}px" style:--shown={percent(first + MARK)}>
      {#each soFar(story.splits) as { is, from, to }, i (i)}
        {@const y = layout.splitY(is)}
        <path class="split" d="M{layout.x(from)} {y}H{layout.x(to)}" />
        <text class="cut" text-anchor="end" x={Math.max(52, layout.x(from) - 14)} y={y + 5}>cut off</text>
      {/each}
      {#if story.cut && layout.cutName && horizon === Infinity}
        <polyline class="snapshot" points={layout.cutPoints.map(({ x, y }) => `${x},${y}`).join(' ')} />
        <text class="snapshot-name" {...layout.cutName}>{story.cut.says}</text>
      {/if}
      {#each layout.arrows.filter( ({ sentAt }) => hasBegun(sentAt) ) as { line, tip, weight, color, number, role }, i (i)}
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (reason: buttons next to the picture do the same) -->
        <g
          class={['arrow', weight, role, { chosen: chosen !== null && number === chosen, select: onmessage }]}
          style:color
          onclick={() => number !== undefined && onmessage?.(number)}
        >
          {#if onmessage || (chosen !== null && number === chosen)}<path class="touch" d={line} />{/if}
          <path d={line} />
          <path class="tip" d={tip} />
        </g>
      {/each}
      {#each layout.messageNames.filter(({ sentAt }) => hasBegun(sentAt)) as { x, y, says, color }, i (i)}
        <text class="says" style:color {x} y={y + 5}>{says}</text>
      {/each}
      {#each story.rows as { id, states, rests }, row (id)}
        {@const y = layout.y(row)}
        {#each soFar(states) as { is, from, to }, i (i)}
          {@const x = layout.x(from)}
          <rect
            style:color={hueOf(is)}
            {x}
            y={y - half}
            width={Math.max(2, layout.x(to) - x)}
            height={2 * half}
            rx="4"
          />
        {/each}
        {#each layout.labels(row).filter(({ from }) => hasBegun(from)) as { x, is, isInside }, i (i)}
          <text
            class={['label', isInside ? 'inside' : 'beside']}
            style:color={hueOf(is)}
            {x}
            y={y + (isInside ? half * 0.4 : half + 14)}>{is}</text
          >
        {/each}
        {#each soFar(rests) as { is, from, to }, i (i)}
          {@const [begin, end] = [layout.x(from), layout.x(to)]}
          {#if is === 'down'}
            <path class="gone" d="M{begin} {y}H{end}" />
            <path class="rested" d="M{begin} {y}H{end}" />
            {@const at = layout.textX(row, begin, 'crashed')}
            <text class="cut" x={layout.within(at, 'crashed')} y={y - 6}>crashed</text>
          {:else}
            <path class="rested" d="M{begin} {y + half + 6}H{end}" />
            <text class="cut" x={layout.within(begin, 'paused')} y={y + half + 22}>paused</text>
          {/if}
        {/each}
      {/each}
      {#each diamonds as { mark, at }, i (i)}<Diamond {mark} {at} />{/each}
      {#each captions.slice(0, (told ?? Infinity) + 1) as { number, at } (number)}
        <g class="late" class:pointed-at={number - 1 === told} style:--when={when(at.x)}>
          {#if number - 1 === told}<circle class="halo" cx={at.x} cy={at.y} r={1.7 * MARK} />{/if}
          <circle class="moment" cx={at.x} cy={at.y} r={MARK} />
          <text class="number" x={at.x} y={at.y + 5}>{number}</text>
        </g>
      {/each}
    </svg>
    <svg {viewBox} aria-hidden="true">
      {#each story.rows as { id, name, part }, row (id)}
        {@const y = layout.y(row)}
        {#if isNarrow}
          <text class="name" data-by={id} x="0" y={y - half - 5}>{name}{part ? `, ${part}` : ''}</text>
        {:else}
          <text class="name" data-by={id} x="0" y={y + (part ? -2 : 6)}>{name}</text>
          {#if part}<text class="part" x="0" y={y + 16}>{part}</text>{/if}
        {/if}
      {/each}
    </svg>
  </div>
  {#if hasCaptions && isNarrow}{@render texts()}{/if}
  {#if told === undefined && leftOut}<figcaption class="dim small">{leftOut}</figcaption>{/if}
</figure>

<style>
  figure {
    --tells: 1.5s;

    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
    min-height: 0;
  }

  ol:not(.below) {
    display: flex;
    align-items: end;
  }

  li {
    font-size: 1.15rem;
    line-height: 1.25;
  }

  ol:not(.below) li {
    flex: none;
    text-wrap: balance;
  }

  .below {
    display: grid;
    gap: var(--gap-2);
    align-content: start;
    margin-top: var(--gap-3);
  }

  li button {
    text-align: start;
  }

  li button:hover {
    text-decoration: underline 1px;
    text-underline-offset: 0.2em;
  }

  .picture {
    position: relative;
    min-height: calc(60px + var(--row) * var(--rows));
    overflow: hidden;
  }

  svg {
    overflow: hidden;
  }

  .picture > svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    pointer-events: none;
  }

  /* Drawn once from left to right, in the order of events. What led to the first moment is there at once. */
  .drawn {
    animation: draw var(--tells) linear;
  }

  .late {
    animation: appear calc(0.25s + var(--tells) * var(--when)) linear;
  }

  .fitted {
    grid-template-rows: minmax(0, 1fr);
  }

  .fitted .picture {
    min-height: 0;
  }

  .fitted :is(.drawn, .late) {
    animation: none;
  }

  .halo {
    fill: var(--accent);
    opacity: 0.25;
  }

  .pointed-at .moment {
    fill: var(--accent);
  }

  @keyframes draw {
    from {
      clip-path: inset(0 calc(100% - var(--shown)) 0 0);
    }

    to {
      clip-path: inset(0);
    }
  }

  @keyframes appear {
    0%,
    96% {
      opacity: 0;
    }

    100% {
      opacity: 1;
    }
  }

  path {
    fill: none;
  }

  .arrow {
    stroke: currentcolor;
    stroke-width: 1.6;
  }

  .tip {
    fill: currentcolor;
    stroke: none;
  }

  .bold {
    stroke-width: 3;
  }

  .wrong {
    stroke-dasharray: 9 4;
  }

  .snapshot {
    fill: none;
    stroke: var(--hue-pink);
    stroke-width: 10;
    stroke-linejoin: round;
    opacity: 0.4;
  }

  .snapshot-name {
    fill: var(--hue-pink);
    font-size: 16px;
    font-weight: 700;
  }

  .quiet {
    opacity: 0.4;
  }

  .select {
    cursor: pointer;
    pointer-events: auto;
  }

  .touch {
    stroke: transparent;
    stroke-width: 22;
  }

  .select:hover .touch {
    stroke: var(--sunk);
  }

  .chosen .touch,
  .select.chosen:hover .touch {
    stroke: var(--hue-amber);
    stroke-opacity: 0.4;
  }

  .tick {
    stroke: var(--line);
  }

  text {
    fill: currentcolor;
    font-size: 14px;
  }

  .time,
  .part {
    fill: var(--ink-2);
  }

  .time,
  .number {
    text-anchor: middle;
  }

  .name,
  .label,
  .cut,
  .says,
  .number {
    font-weight: 700;
  }

  /* Arrows pass behind these. */
  .name,
  .beside,
  .cut,
  .says {
    stroke: var(--surface);
    stroke-width: 4;
    paint-order: stroke;
  }

  .name {
    font-size: 17px;
  }

  .lifeline {
    stroke: var(--mark);
    stroke-width: 2;
  }

  rect {
    fill: var(--surface);
    stroke: currentcolor;
    stroke-width: 1.5;
  }

  @supports (color: color-mix(in srgb, red, red)) {
    rect {
      fill: color-mix(in srgb, currentcolor 18%, var(--surface));
    }
  }

  .inside {
    font-size: max(14px, var(--size));
  }

  .gone {
    stroke: var(--surface);
    stroke-width: 6;
  }

  .rested {
    stroke: var(--alarm);
    stroke-width: 2;
    stroke-dasharray: 2 6;
  }

  .split {
    stroke: var(--wall);
    stroke-width: 4;
    stroke-dasharray: 13 7;
  }

  .cut {
    fill: var(--alarm);
  }

  .says {
    font-size: 16px;
  }

  .moment {
    fill: var(--ink);
    stroke: var(--surface);
    stroke-width: 2.5;
  }

  .number {
    fill: var(--surface);
    font-size: 15px;
  }
</style>
