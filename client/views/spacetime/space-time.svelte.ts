import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { isEventShown, type DiagramInput, pictureOf, type TracePicture } from './picture.ts';
import type { TimeAxis } from './time-axis.ts';

export interface SpaceTimeProps extends DiagramInput {
  /**
   * `TraceIndex.changeCount` at the page's last update, so 0 while the trace is empty. The index isn't reactive, so
   * reading this is what makes the picture follow it.
   */
  readonly traceVersion: number;
  readonly selectedNode?: NodeId | null;
  readonly onselect: (event: TraceEvent | null) => void;
  readonly onselectnode?: (node: NodeId) => void;
}

/** The margin for the time labels above the rows, and for the teacher's actions below them. */
const VERTICAL_MARGIN_PX = 24;

/** The rows' names mustn't touch, and the rows mustn't drift apart in a tall window. */
const MIN_ROW_HEIGHT_PX = 18;
const MAX_ROW_HEIGHT_PX = 64;

/** The margin before the first event, and after the last one. */
const SIDE_MARGIN_PX = 10;

/** The initial zoom: about seven seconds fit a laptop, and messages over slow links are visibly slanted. */
const INITIAL_MS_PER_PX = 6;

/** At the closest zoom, the arrow of a message over a LAN is about as wide as the screen. */
const MIN_MS_PER_PX = 0.01;

/** At this zoom, a lesson of 90 minutes fits the screen. */
const MAX_MS_PER_PX = 5_000;

/** One step of the zoom buttons and keys. */
const ZOOM_FACTOR = 1.5;

/** How close to an event a tap must be: about the precision of a finger. */
const REACH_PX = 14;

const EMPTY_PICTURE: TracePicture = {
  kind: 'time',
  until: 0,
  lanes: [],
  arrows: [],
  messageCount: 0,
  teacherActions: [],
};

/**
 * The visible period of the space-time diagram, which has a row for each node and time along x. It scrolls, zooms, and
 * steps from event to event. The selected event is a prop, so this only asks the parent to change it.
 */
export class SpaceTimeView implements TimeAxis {
  /** The width of the picture, without the column of names. */
  width = $state(0);
  height = $state(0);
  isVisible = $state(true);
  /** The moment at the right edge; null while the picture follows the present. */
  #rightEdge = $state<Milliseconds | null>(null);
  /** Null until somebody zooms. Until then, a short recording fills the picture. */
  #msPerPx = $state<number | null>(null);
  readonly #props: () => SpaceTimeProps;

  constructor(props: () => SpaceTimeProps) {
    this.#props = props;
  }

  readonly isFollowingPresent = $derived(this.#rightEdge === null);

  /** The period that the trace covers, up to now. */
  readonly recordedPeriod = $derived.by(() => {
    const { traceIndex, traceVersion, now } = this.#props();
    const timeRange = traceVersion > 0 ? traceIndex.timeRange : null;
    return { from: timeRange?.from ?? now, to: Math.max(now, timeRange?.to ?? now) };
  });

  /** If the rows don't fit, the picture is higher than its frame, which scrolls. */
  readonly rowHeightPx = $derived.by(() => {
    const rowHeightPx = (this.height - 2 * VERTICAL_MARGIN_PX) / Math.max(1, this.#props().nodes.length);
    return Math.min(MAX_ROW_HEIGHT_PX, Math.max(MIN_ROW_HEIGHT_PX, rowHeightPx));
  });

  readonly msPerPx = $derived.by(() => {
    const { from, to } = this.recordedPeriod;
    const fittingMsPerPx = Math.max(1, to - from) / Math.max(1, this.width - 2 * SIDE_MARGIN_PX);
    return this.#msPerPx ?? Math.min(INITIAL_MS_PER_PX, fittingMsPerPx);
  });

  /** The time at the right edge. It's never so early that a short recording wouldn't start at the left edge. */
  readonly to = $derived.by(() => {
    const earliestTo = this.recordedPeriod.from + (this.width - SIDE_MARGIN_PX) * this.msPerPx;
    return Math.max(this.#rightEdge ?? this.#props().now, earliestTo);
  });

  readonly from = $derived(this.timeAt(0));

  x(at: Milliseconds): number {
    return this.width + (at - this.to) / this.msPerPx;
  }

  timeAt(x: number): Milliseconds {
    return this.to + (x - this.width) * this.msPerPx;
  }

  y(row: number): number {
    return VERTICAL_MARGIN_PX + this.rowHeightPx * (row + 0.5);
  }

  rowAt(y: number): number {
    return Math.floor((y - VERTICAL_MARGIN_PX) / this.rowHeightPx);
  }

  readonly picture = $derived.by(() => {
    const { traceVersion } = this.#props();
    return traceVersion > 0 && this.width > 0 && this.isVisible ? pictureOf(this, this.#props()) : EMPTY_PICTURE;
  });

  readonly events = $derived.by(() => {
    const { traceIndex, traceVersion, nodes } = this.#props();
    return traceIndex
      .between(this.from, this.to)
      .filter((event) => traceVersion > 0 && isEventShown(event) && nodes.some(({ id }) => id === event.node));
  });

  /** Lets the right edge follow the present, or freezes it where it is. */
  followPresent(shouldFollow: boolean): void {
    this.#rightEdge = shouldFollow ? null : this.to;
  }

  scrollBackByPx(px: number): void {
    this.#setRightEdge(this.to - px * this.msPerPx);
  }

  /** The time at `x` stays in place. While the picture follows the present, the right edge does instead. */
  zoomOutByFactor(factor: number, x = this.width / 2): void {
    const at = this.timeAt(x);
    const msPerPx = Math.min(MAX_MS_PER_PX, Math.max(MIN_MS_PER_PX, this.msPerPx * factor));
    if (!this.isFollowingPresent) this.#setRightEdge(at + (this.width - x) * msPerPx);
    this.#msPerPx = msPerPx;
  }

  /** 1 zooms in, and -1 out. */
  zoomInBySteps(steps: 1 | -1): void {
    this.zoomOutByFactor(ZOOM_FACTOR ** -steps);
  }

  /** Scrolls until this event is in the picture. It stops following the present. */
  bringIntoView({ at }: TraceEvent): void {
    if (at >= this.from && at <= this.to) this.followPresent(false);
    else this.#setRightEdge(at + (this.width * this.msPerPx) / 2);
  }

  /**
   * Selects the next or previous event. With no event selected, it starts from the edge of the picture. Events of the
   * same moment come row by row, so that none is skipped.
   */
  stepToEvent(direction: 1 | -1, nodes = this.#props().nodes.map(({ id }) => id)): void {
    const events = nodes.flatMap((node) => this.#eventsOf(node)).sort((a, b) => a.at - b.at);
    const selectedIndex = events.indexOf(this.#props().selected!);
    const edgeIndex =
      direction > 0 ? events.findIndex(({ at }) => at >= this.from) : events.findLastIndex(({ at }) => at <= this.to);
    this.select(events[selectedIndex < 0 ? edgeIndex : selectedIndex + direction]);
  }

  /** Selects the event that is nearest in time on the row above or below. Empty rows are skipped. */
  stepToRow(direction: 1 | -1): void {
    const { nodes, selected } = this.#props();
    if (selected === null) return;
    const selectedIndex = nodes.findIndex(({ id }) => id === selected.node);
    const others = direction > 0 ? nodes.slice(selectedIndex + 1) : nodes.slice(0, selectedIndex).reverse();
    this.select(others.map(({ id }) => this.#nearest(id, selected.at)).find((event) => event !== undefined));
  }

  /** The event on the pointer's row that is nearest in time, if it's within reach of the pointer. */
  eventAt({ x, y }: { readonly x: number; readonly y: number }): TraceEvent | null {
    const node = this.#props().nodes[this.rowAt(y)];
    const nearest = node && this.#nearest(node.id, this.timeAt(x));
    return nearest && Math.abs(this.x(nearest.at) - x) <= REACH_PX ? nearest : null;
  }

  /** Selects an event, or nothing for null. Undefined means that a step found no event, so the selection stays. */
  select(event: TraceEvent | null | undefined): void {
    if (event !== undefined) this.#props().onselect(event);
  }

  #eventsOf(node: NodeId): TraceEvent[] {
    return this.#props().traceIndex.causality.eventsOf(node).filter(isEventShown);
  }

  #nearest(node: NodeId, time: Milliseconds): TraceEvent | undefined {
    return this.#eventsOf(node).sort((a, b) => Math.abs(a.at - time) - Math.abs(b.at - time))[0];
  }

  #setRightEdge(to: Milliseconds): void {
    const { recordedPeriod } = this;
    this.#rightEdge = Math.min(recordedPeriod.to, Math.max(recordedPeriod.from, to));
  }
}
