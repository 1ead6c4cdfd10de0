<script lang="ts">
  import { inSight } from '../../ui/dom/in-sight.ts';
  import { pointOn } from '../../ui/dom/zoom.ts';
  import { CanvasColors } from '../../ui/dom/canvas.ts';
  import { ticksOf } from './time-axis.ts';
  import { handleKey } from './keys.ts';
  import type { SpaceTimeProps, SpaceTimeView } from './space-time.svelte.ts';
  import { paint, strokesOf } from './paint.ts';
  import { reportToShow, shownTitle } from './event-text.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { getHidden } from '../hidden-words.ts';

  /**
   * Draws the space-time (Lamport) diagram on a canvas: a line for each node, and an arrow for each message. It turns
   * the wheel, drags, pinches and keys into calls of `view`, which holds the scroll position and the zoom.
   */
  interface Props extends SpaceTimeProps {
    view: SpaceTimeView;
    nameOf: (node: NodeId) => string;
    /** A screen reader reads this out whenever it changes. */
    announcement: string;
  }
  const { view, traceIndex, nodes, nameOf, now, selected, selectedNode, announcement, onselectnode }: Props = $props();
  const wordsHiddenByTeacher = getHidden();

  let pictureElement = $state<HTMLElement>();
  let isOverEvent = $state(false);
  /** `view.y(row)` is a row's centre line, so half a row further is its lower edge. */
  const rowsBottomPx = $derived(view.y(nodes.length - 0.5));
  /** The teacher's actions, such as a partition, are labelled below the rows. */
  const { teacherActions } = $derived(view.picture);
  const selectedRow = $derived(nodes.findIndex(({ id }) => id === selected?.node));
  const rings = $derived(selected && selectedRow !== -1 ? [{ x: view.x(selected.at), y: view.y(selectedRow) }] : []);
  const strokes = $derived(
    strokesOf(view.picture, { x: (at) => view.x(view.from + at), y: (row) => view.y(row) }, rings),
  );

  /** Paints the canvas, and paints it again whenever the strokes or the theme's colours change. */
  function draw(canvas: HTMLCanvasElement): () => void {
    const colors = new CanvasColors(canvas);
    const repaint = () => paint(canvas, colors, strokes);
    $effect(repaint);
    return colors.watch(repaint);
  }

  /** Turning the wheel this far zooms by a factor of e. */
  const WHEEL_ZOOM_PX = 200;

  function onWheel(event: WheelEvent & { readonly currentTarget: HTMLElement }): void {
    const { scrollHeight, clientHeight } = event.currentTarget;
    const scrollsRows = scrollHeight > clientHeight && !event.shiftKey;
    if (event.ctrlKey) view.zoomOutByFactor(Math.exp(event.deltaY / WHEEL_ZOOM_PX), pointOf(event).x);
    else if (event.deltaX !== 0) view.scrollBackByPx(-event.deltaX);
    else if (!scrollsRows) view.scrollBackByPx(-event.deltaY);
    else return;
    event.preventDefault();
  }

  const pointOf = (event: MouseEvent) => pointOn(pictureElement!, event);

  /** A press that moves further isn't a click. */
  const MAX_CLICK_PX = 4;
  /** If two fingers were closer than this, zooming would jump. */
  const MIN_PINCH_PX = 20;
  /** The x of each finger or of the pressed mouse, by pointer id. */
  const pressedXs = new Map<number, number>();
  let movedPx = 0;

  function onPointerDown(event: PointerEvent): void {
    // If the target is the frame itself, the press was on its scrollbar.
    if (event.button !== 0 || event.target === event.currentTarget) return;
    if (pressedXs.size === 0) movedPx = 0;
    pressedXs.set(event.pointerId, pointOf(event).x);
    pictureElement!.setPointerCapture(event.pointerId);
  }

  function onPointerMove(event: PointerEvent): void {
    const { x, y } = pointOf(event);
    const previousX = pressedXs.get(event.pointerId);
    if (previousX === undefined) {
      isOverEvent = view.eventAt({ x, y }) !== null;
      return;
    }
    pressedXs.set(event.pointerId, x);
    movedPx += Math.abs(x - previousX);
    if (movedPx <= MAX_CLICK_PX) return;
    const otherFingerX = [...pressedXs].find(([id]) => id !== event.pointerId)?.[1];
    if (otherFingerX === undefined) return view.scrollBackByPx(x - previousX);
    const [gapBefore, gapAfter] = [previousX, x].map((each) => Math.max(MIN_PINCH_PX, Math.abs(each - otherFingerX)));
    view.zoomOutByFactor(gapBefore! / gapAfter!, otherFingerX);
  }

  function onPointerUp(event: PointerEvent): void {
    if (!pressedXs.delete(event.pointerId) || movedPx > MAX_CLICK_PX) return;
    const point = pointOf(event);
    const node = nodes[view.rowAt(point.y)];
    // The nodes' names are to the left of the canvas.
    if (point.x < 0 && node) onselectnode?.(node.id);
    else view.select(view.eventAt(point));
  }

  function onKeydown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (handleKey(event.key, view, selected)) event.preventDefault();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (reason: its role and name say that its frame takes the keys) -->
<div
  class="frame"
  tabindex="0"
  role="application"
  aria-label="Space-time diagram. Arrow keys go from event to event. The button Events lists them."
  style:--pitch="{view.rowHeightPx}px"
  bind:clientHeight={view.height}
  onkeydown={onKeydown}
  onwheel={onWheel}
  onpointerdown={onPointerDown}
  onpointermove={onPointerMove}
  onpointerup={onPointerUp}
  onpointercancel={(event) => pressedXs.delete(event.pointerId)}
  {@attach inSight((isSeen) => (view.isVisible = isSeen))}
>
  <div class="names" style:padding-block="{view.y(-0.5)}px">
    {#each nodes as { id, name } (id)}
      <span class={['truncate', { chosen: id === selectedNode }]} data-by={id} title={name}>{name}</span>
    {/each}
  </div>
  <div
    class="picture"
    style:cursor={isOverEvent ? 'pointer' : 'grab'}
    style:--bottom="{rowsBottomPx}px"
    aria-hidden="true"
    bind:this={pictureElement}
    bind:clientWidth={view.width}
  >
    {#each ticksOf(view, view.recordedPeriod.from) as { x, label } (label)}
      <span class="truncate" title={label} style:left="{x}px">{label}</span>
    {/each}
    {#each teacherActions as action, i (i)}
      {const x = $derived(view.x(action.at))}
      {const report = $derived(reportToShow(wordsHiddenByTeacher(), traceIndex, action))}
      {const title = $derived(shownTitle(wordsHiddenByTeacher(), report, nameOf))}
      <div class="order" style:left="{x}px" style:width="{view.x(teacherActions[i + 1]?.at ?? view.to) - x}px">
        <p class="truncate" data-by={report.node} title="{title} (reported by {nameOf(report.node)})">{title}</p>
      </div>
    {/each}
    {#if now < view.to}<span class="now" style:left="{view.x(now)}px"></span>{/if}
    <canvas {@attach draw}></canvas>
  </div>
  <span class="visually-hidden" aria-live="polite">{announcement}</span>
</div>

<style>
  .frame {
    position: relative;
    flex: 1;
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    min-height: 120px;
    overflow: hidden auto;
    scrollbar-width: thin;
    user-select: none;
    outline-offset: -3px;
  }

  .names {
    display: grid;
    grid-auto-rows: var(--pitch);
    align-content: start;
    max-width: 174px;
  }

  .names span {
    padding-inline: var(--gap-3);
    font-weight: 600;
    line-height: var(--pitch);
    text-align: end;
  }

  /* The selected node's row is a band across the picture. */
  .chosen {
    background: var(--surface-sunken);
    box-shadow: 0 0 0 100vmax var(--surface-sunken);
    clip-path: inset(0 -100vmax);
  }

  .picture {
    position: relative;
    margin-inline-end: 12px;
    touch-action: pan-y;
  }

  /* The last events reach into the margin. */
  canvas {
    position: absolute;
    width: calc(100% + 12px);
    height: 100%;
  }

  .picture span,
  .order {
    position: absolute;
    inset: 0 -12px auto auto;
    height: var(--bottom);
    padding-inline-start: 5px;
    border-inline-start: 1px solid var(--border-subtle);
    color: var(--text-muted);
  }

  .picture .order {
    height: auto;
    padding-top: var(--bottom);
    border-inline-start: 1px dashed;
  }

  /* It lies over the canvas, so that the teacher can click on it and hide its author. */
  .order p {
    position: relative;
    z-index: 1;
    width: fit-content;
    max-width: 100%;
  }

  .picture .now {
    border-color: var(--accent);
  }

  @media (max-width: 599px) {
    .names {
      max-width: 96px;
    }
  }
</style>
