import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { DiagramLayout } from './arrows.ts';
import { isShown, type DiagramInput, type DiagramPicture, pictureOf } from './picture.ts';

export interface SpaceTimeProps extends DiagramInput {
  /** `TraceIndex.changes` at the page's last update. Later changes aren't drawn yet. */
  readonly version: number;
  readonly selectedNode?: NodeId | null;
  readonly onselect: (event: TraceEvent | null) => void;
  readonly onselectnode?: (node: NodeId) => void;
}

/** The margin for the time labels above the rows, and for the teacher's actions below them. */
const MARGIN_PX = 24;

/** The smallest distance between two rows, so that their names don't touch. */
const MIN_PITCH_PX = 18;

/** In a tall window, two rows still look like neighbours. */
const MAX_PITCH_PX = 64;

/** The margin before the first event, and after the last one. */
const LEAD_PX = 10;

/** The initial zoom: about seven seconds fit a laptop, and messages over slow links are visibly slanted. */
const FIRST_MS_PER_PX = 6;

/** At this zoom, a message over a LAN is as wide as the screen, and no message is faster. */
const MIN_MS_PER_PX = 0.01;

/** At this zoom, a lesson of 90 minutes fits the screen. */
const MAX_MS_PER_PX = 5_000;

const ZOOM = 1.5;

/** How close to an event a tap must be: about the precision of a finger. */
const REACH_PX = 14;

const NOTHING: DiagramPicture = { strokes: [], arrows: [], messages: 0, orders: [] };

/**
 * The visible span of the space-time diagram: scrolls, zooms, and steps from event to event. The page owns the
 * selection.
 */
export class SpaceTimeView implements DiagramLayout {
  /** The width of the picture, without the column of names. */
  width = $state(0);
  height = $state(0);
  isVisible = $state(true);
  /** The moment at the right edge; null while the picture follows the present. */
  #to = $state<Milliseconds | null>(null);
  /** Null until somebody zooms. Until then, a short recording fills the picture. */
  #msPerPx = $state<number | null>(null);
  readonly #props: () => SpaceTimeProps;

  constructor(props: () => SpaceTimeProps) {
    this.#props = props;
  }

  readonly following = $derived(this.#to === null);

  readonly recorded = $derived.by(() => {
    const { traceIndex, version, now } = this.#props();
    const span = version > 0 ? traceIndex.span : null;
    return { from: span?.from ?? now, to: Math.max(now, span?.to ?? now) };
  });

  /** The distance between rows, in pixels. If they don't fit, the picture is higher than its frame, which scrolls. */
  readonly pitch = $derived.by(() => {
    const pitch = (this.height - 2 * MARGIN_PX) / Math.max(1, this.#props().nodes.length);
    return Math.min(MAX_PITCH_PX, Math.max(MIN_PITCH_PX, pitch));
  });

  readonly msPerPx = $derived.by(() => {
    const { from, to } = this.recorded;
    const filled = Math.max(1, to - from) / Math.max(1, this.width - 2 * LEAD_PX);
    return this.#msPerPx ?? Math.min(FIRST_MS_PER_PX, filled);
  });

  /** The time at the right edge. It's never so early that a short recording wouldn't start at the left edge. */
  readonly to = $derived.by(() => {
    const first = this.recorded.from + (this.width - LEAD_PX) * this.msPerPx;
    return Math.max(this.#to ?? this.#props().now, first);
  });

  readonly from = $derived(this.timeAt(0));

  x(at: Milliseconds): number {
    return this.width + (at - this.to) / this.msPerPx;
  }

  timeAt(x: number): Milliseconds {
    return this.to + (x - this.width) * this.msPerPx;
  }

  y(row: number): number {
    return MARGIN_PX + this.pitch * (row + 0.5);
  }

  rowAt(y: number): number {
    return Math.floor((y - MARGIN_PX) / this.pitch);
  }

  readonly picture = $derived.by(() => {
    const { version } = this.#props();
    return version > 0 && this.width > 0 && this.isVisible ? pictureOf(this, this.#props()) : NOTHING;
  });

  readonly events = $derived.by(() => {
    const { traceIndex, version, nodes } = this.#props();
    return traceIndex
      .between(this.from, this.to)
      .filter((event) => version > 0 && isShown(event) && nodes.some(({ id }) => id === event.node));
  });

  follow(follows: boolean): void {
    this.#to = follows ? null : this.to;
  }

  scrollBy(px: number): void {
    this.#lookAt(this.to - px * this.msPerPx);
  }

  /** Keeps the moment at `x` in place or, while following the present, the right edge. */
  zoom(factor: number, x = this.width / 2): void {
    const at = this.timeAt(x);
    const msPerPx = Math.min(MAX_MS_PER_PX, Math.max(MIN_MS_PER_PX, this.msPerPx * factor));
    if (!this.following) this.#lookAt(at + (this.width - x) * msPerPx);
    this.#msPerPx = msPerPx;
  }

  zoomBy(steps: 1 | -1): void {
    this.zoom(ZOOM ** -steps);
  }

  show(events: readonly TraceEvent[]): void {
    const times = events.map(({ at }) => at);
    const [first, last] = [Math.min(...times), Math.max(...times)];
    if (first >= this.from && last <= this.to) return this.follow(false);
    const msPerPx = Math.max(this.msPerPx, (last - first) / (this.width - 2 * LEAD_PX));
    this.#lookAt((first + last + this.width * msPerPx) / 2);
    this.#msPerPx = msPerPx;
  }

  /**
   * Selects the next or previous event. With no event selected, it starts from the edge of the picture. Events of the
   * same moment come row by row, so that none is skipped.
   */
  step(direction: 1 | -1, nodes = this.#props().nodes.map(({ id }) => id)): void {
    const events = nodes.flatMap((node) => this.#eventsOf(node)).sort((a, b) => a.at - b.at);
    const here = events.indexOf(this.#props().selected!);
    const edge =
      direction > 0 ? events.findIndex(({ at }) => at >= this.from) : events.findLastIndex(({ at }) => at <= this.to);
    this.select(events[here < 0 ? edge : here + direction]);
  }

  /** Selects the event that is nearest in time on the row above or below. Empty rows are skipped. */
  stepAcross(direction: 1 | -1): void {
    const { nodes, selected } = this.#props();
    if (selected === null) return;
    const here = nodes.findIndex(({ id }) => id === selected.node);
    const others = direction > 0 ? nodes.slice(here + 1) : nodes.slice(0, here).reverse();
    this.select(others.map(({ id }) => this.#nearest(id, selected.at)).find((event) => event !== undefined));
  }

  /** The event on that row that is nearest in time, if it's within reach of the pointer. */
  eventAt({ x, y }: { readonly x: number; readonly y: number }): TraceEvent | null {
    const node = this.#props().nodes[this.rowAt(y)];
    const found = node && this.#nearest(node.id, this.timeAt(x));
    return found && Math.abs(this.x(found.at) - x) <= REACH_PX ? found : null;
  }

  /** Selects an event, or nothing for null. Undefined means that a step found no event, so the selection stays. */
  select(event: TraceEvent | null | undefined): void {
    if (event !== undefined) this.#props().onselect(event);
  }

  #eventsOf(node: NodeId): TraceEvent[] {
    return this.#props().traceIndex.causality.eventsOf(node).filter(isShown);
  }

  #nearest(node: NodeId, time: Milliseconds): TraceEvent | undefined {
    return this.#eventsOf(node).sort((a, b) => Math.abs(a.at - time) - Math.abs(b.at - time))[0];
  }

  #lookAt(to: Milliseconds): void {
    const { recorded } = this;
    this.#to = Math.min(recorded.to, Math.max(recorded.from, to));
  }
}
