<script lang="ts">
  import { inSight } from '../../ui/dom/in-sight.ts';
  import { pointOn } from '../../ui/dom/zoom.ts';
  import { CanvasColors } from '../../ui/dom/canvas.ts';
  import { ticksOf } from './clock.ts';
  import { handleKey } from './keys.ts';
  import type { SpaceTimeProps, SpaceTimeView } from './space-time.svelte.ts';
  import { paint } from './paint.ts';
  import { withShownNames } from '#src/room/hidden-text.ts';
  import { getHidden } from '../hidden-words.ts';

  interface Props extends SpaceTimeProps {
    view: SpaceTimeView;
    /** A screen reader reads this out whenever it changes. */
    announcement: string;
  }
  const { view, nodes, now, selected, selectedNode, announcement, onselectnode }: Props = $props();
  const hidden = getHidden();

  let box = $state<HTMLElement>();
  let isOverEvent = $state(false);
  const bottom = $derived(view.y(nodes.length - 0.5));
  const { strokes, orders } = $derived(view.picture);

  function draw(canvas: HTMLCanvasElement): () => void {
    const colors = new CanvasColors(canvas);
    const repaint = () => paint(canvas, colors, strokes);
    $effect(repaint);
    return colors.watch(repaint);
  }

  function onWheel(event: WheelEvent & { readonly currentTarget: HTMLElement }): void {
    const { scrollHeight, clientHeight } = event.currentTarget;
    const scrolls = scrollHeight > clientHeight && !event.shiftKey;
    if (event.ctrlKey) view.zoom(Math.exp(event.deltaY / 200), pointOf(event).x);
    else if (event.deltaX !== 0) view.scrollBy(-event.deltaX);
    else if (!scrolls) view.scrollBy(-event.deltaY);
    else return;
    event.preventDefault();
  }

  const pointOf = (event: MouseEvent) => pointOn(box!, event);

  /** A press that moves further isn't a click. */
  const CLICK_PX = 4;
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
    box!.setPointerCapture(event.pointerId);
  }

  function onPointerMove(event: PointerEvent): void {
    const { x, y } = pointOf(event);
    const before = pressedXs.get(event.pointerId);
    if (before === undefined) {
      isOverEvent = view.eventAt({ x, y }) !== null;
      return;
    }
    pressedXs.set(event.pointerId, x);
    movedPx += Math.abs(x - before);
    if (movedPx <= CLICK_PX) return;
    const other = [...pressedXs].find(([id]) => id !== event.pointerId)?.[1];
    if (other === undefined) return view.scrollBy(x - before);
    const [gapBefore, gapAfter] = [before, x].map((each) => Math.max(MIN_PINCH_PX, Math.abs(each - other)));
    view.zoom(gapBefore! / gapAfter!, other);
  }

  function onPointerUp(event: PointerEvent): void {
    if (!pressedXs.delete(event.pointerId) || movedPx > CLICK_PX) return;
    const at = pointOf(event);
    const node = nodes[view.rowAt(at.y)];
    if (at.x < 0 && node) onselectnode?.(node.id);
    else view.select(view.eventAt(at));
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
  style:--pitch="{view.pitch}px"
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
      <span class="clip" data-by={id} title={name} class:chosen={id === selectedNode}>{name}</span>
    {/each}
  </div>
  <div
    class="picture"
    style:cursor={isOverEvent ? 'pointer' : 'grab'}
    style:--bottom="{bottom}px"
    aria-hidden="true"
    bind:this={box}
    bind:clientWidth={view.width}
  >
    {#each ticksOf(view, view.recorded.from) as { x, label } (label)}
      <span class="clip" title={label} style:left="{x}px">{label}</span>
    {/each}
    {#each orders as order, i (i)}
      {@const x = view.x(order.at)}
      {@const title = withShownNames(hidden(), order.title)}
      <span class="order clip" {title} style:left="{x}px" style:width="{view.x(orders[i + 1]?.at ?? view.to) - x}px"
        >{title}</span
      >
    {/each}
    {#if now < view.to}<span class="now" style:left="{view.x(now)}px"></span>{/if}
    <canvas {@attach draw}></canvas>
  </div>
  <span class="unseen" aria-live="polite">{announcement}</span>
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

  /* A band across the picture. */
  .chosen {
    background: var(--sunk);
    box-shadow: 0 0 0 100vmax var(--sunk);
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

  .picture span {
    position: absolute;
    inset: 0 -12px auto auto;
    height: var(--bottom);
    padding-inline-start: 5px;
    border-inline-start: 1px solid var(--line);
    color: var(--ink-2);
  }

  .picture .order {
    height: auto;
    padding-top: var(--bottom);
    border-inline-start: 1px dashed;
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
