import { samplingLevelOf } from '#src/node/trace/batch-summary.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Flight, ReceiveEvent, SendEvent } from '#src/node/trace/messages.ts';
import type { TraceOrder, TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { isBackground, lookOfProtocol } from '../marks/protocol-looks.ts';
import { type Arrow, arrowsOf, crossPath, type DiagramLayout, type Stroke, type StrokeWeight } from './arrows.ts';

/**
 * Turns the visible period of a class's trace into the strokes of a space-time (Lamport) diagram: a lifeline for each
 * node, an arrow for each message, and a mark for each other event.
 */

export interface SpaceTimeNode {
  readonly id: NodeId;
  readonly name: string;
  /** A CSS colour, such as `var(--text)`. */
  readonly color?: string | null;
}

export interface DiagramInput {
  readonly traceIndex: TraceIndex;
  readonly nodes: readonly SpaceTimeNode[];
  /** The current time or, in a replay, the moment that's shown. */
  readonly now: Milliseconds;
  readonly selected: TraceEvent | null;
  /** A second selected event, to see whether one of the two could have caused the other. */
  readonly secondSelected?: TraceEvent | null;
}

export interface DiagramPicture {
  readonly strokes: readonly Stroke[];
  /** The strokes that are arrows. A message that arrived twice has two. */
  readonly arrows: readonly Arrow[];
  /** How many messages are in the visible period, drawn or not. */
  readonly messageCount: number;
  /** The teacher's actions, such as a partition or a crash, except those aimed at a node that isn't shown. */
  readonly teacherActions: readonly TraceOrder[];
}

const ARROWHEAD_PX = 8;
const MIN_LOST_ARROW_PX = 16;

export function pictureOf(
  layout: DiagramLayout,
  { traceIndex, nodes, now, selected, secondSelected = null }: DiagramInput,
): DiagramPicture {
  const { from, to } = layout;
  /** The selected event's light cone: what happened before it, and what after it. */
  const cone = selected && traceIndex.causality.cone(selected);
  /** The selected event and its causal past are bold, its future is plain, and concurrent events are faint. */
  const weightOf = (event: TraceEvent): StrokeWeight => {
    const order = cone?.orderOf(event) ?? 'after';
    return order === 'concurrent' ? 'faint' : order === 'after' ? 'plain' : 'bold';
  };
  /** A message is in the past if its receipt is, and in the future if its sending is. */
  const weightOfMessage = (send: SendEvent, receive: ReceiveEvent | null): StrokeWeight => {
    if (receive !== null && weightOf(receive) === 'bold') return 'bold';
    return send === selected || weightOf(send) === 'plain' ? 'plain' : 'faint';
  };

  const rowByNode = new Map(nodes.map(({ id }, row) => [id, row]));
  const end = Math.min(to, Math.max(now, traceIndex.timeRange?.to ?? now));
  const lifelines = nodes.flatMap(({ id, color }, row) =>
    traceIndex.runStatesDuring(id, from, end).flatMap((period): Stroke[] => {
      if (period.state !== 'up' && period.state !== 'paused') return [];
      const line = `M${layout.x(period.from)} ${layout.y(row)}H${layout.x(period.to)}`;
      return [{ line, weight: 'quiet', color: color ?? 'var(--node-color)', isDotted: period.state === 'paused' }];
    }),
  );

  /** A flight is a message's send event with its receipts. */
  const flights = traceIndex
    .flightsDuring(from, to)
    .filter((flight) => rowByNode.has(flight.from) && rowByNode.has(flight.to) && !isBackground(flight.protocol));
  const messages = sampled(flights).flatMap(({ send, receipts, givenUpAt: countsAsLostAt }) => {
    const isOnItsWay = receipts.length === 0 && countsAsLostAt > now;
    const route = { from: rowByNode.get(send.node)!, to: rowByNode.get(send.to)!, sentAt: send.at, isOnItsWay };
    return (receipts.length > 0 ? receipts : [null]).map((receive) => ({
      ...route,
      arrivesAt: receive?.at ?? null,
      weight: weightOfMessage(send, receive),
      color: lookOfProtocol(send.protocol).color,
    }));
  });
  const arrows = arrowsOf(messages, layout, ARROWHEAD_PX, MIN_LOST_ARROW_PX);

  const marks = traceIndex.between(from, to).flatMap((event): Stroke[] => {
    const row = rowByNode.get(event.node);
    if (row === undefined || event.type === 'send' || event.type === 'receive' || !isEventShown(event)) return [];
    const [shape, color = 'var(--text-muted)'] = markOf(event);
    const tip = `M${Math.round(layout.x(event.at))} ${layout.y(row)}${shape}`;
    return [{ tip, weight: weightOf(event), color }];
  });
  const selectionRings = [selected, secondSelected].flatMap((event): Stroke[] => {
    if (!event || !rowByNode.has(event.node)) return [];
    // Two half circles with a radius of 8 px.
    const line = `M${layout.x(event.at) - 8} ${layout.y(rowByNode.get(event.node)!)}a8 8 0 1 0 16 0a8 8 0 1 0-16 0`;
    return [{ line, weight: 'bold', color: TEXT_COLOR }];
  });
  const teacherActions = traceIndex
    .orders()
    // Only an action that concerns the whole class, such as a partition, has a `version`.
    .filter(({ at, version, node }) => at >= from && at <= to && (version !== null || rowByNode.has(node)));
  return {
    strokes: [...lifelines, ...arrows, ...marks, ...selectionRings],
    arrows,
    messageCount: flights.length,
    teacherActions,
  };
}

/**
 * Whether the diagram shows an event. Of background protocols, such as the failure detector, it only shows verdicts
 * (that a node is alive, suspect or dead): a hundred heartbeats a second would hide the one message that matters.
 */
export function isEventShown(event: TraceEvent): boolean {
  if (!('protocol' in event) || !isBackground(event.protocol)) return true;
  return event.type === 'annotation' && event.kind === 'verdict';
}

/** 'Heron 31' is the 31st event of the node Heron, and 'Heron 2.31' is the 31st of its second incarnation. */
export function eventName({ node, incarnation, sequence }: TraceEvent, nameOf: (node: NodeId) => string): string {
  return `${nameOf(node)} ${incarnation === 1 ? '' : `${incarnation}.`}${sequence}`;
}

/** About one for each pixel of a laptop's width. With more, nobody could follow an arrow. */
export const MAX_DRAWN_MESSAGES = 1_000;

/**
 * Halves the messages, by their hashes, until few enough are left. It always leaves out the same ones, so that arrows
 * don't flicker while somebody scrolls.
 */
function sampled(flights: readonly Flight[]): readonly Flight[] {
  let sample = flights;
  for (let level = 1; sample.length > MAX_DRAWN_MESSAGES; level++)
    sample = sample.filter(({ from, message }) => samplingLevelOf(from, message) >= level);
  return sample;
}

const TEXT_COLOR = 'var(--text)';

/** An event's symbol: SVG path data that is relative to the event's point on its lifeline, and its colour. */
type EventMark = readonly [shape: string, color?: string];

const BAR: EventMark = ['m-1-6h2v12h-2z'];
const TWO_BARS: EventMark = ['m-3-5h2v10h-2zm4 0h2v10h-2z'];
const DIAMOND: EventMark = ['m0-5l5 5-5 5-5-5z', TEXT_COLOR];
const WARNING: EventMark = ['m-3 6l3-6 3 6z', 'var(--alarm)'];
const TICK_BELOW = 'm-.6 2h1.2v4h-1.2z';
const TICK_ABOVE = 'm-.6-7h1.2v5h-1.2z';
const TRIANGLE_ABOVE = 'm0-1l4-7h-8z';

const MARKS: { readonly [Type in TraceEvent['type']]?: EventMark } = {
  start: BAR,
  stop: BAR,
  resume: BAR,
  pause: TWO_BARS,
  crash: [crossPath(10), TEXT_COLOR],
  // The teacher's command to a node.
  order: DIAMOND,
  drop: WARNING,
  // The node ignores a peer that keeps sending invalid messages.
  quarantine: WARNING,
};

/** An annotation is an event that a protocol records itself, such as an edit of the class's shared board. */
function markOf(event: TraceEvent): EventMark {
  if (event.type !== 'annotation') return MARKS[event.type] ?? [TICK_BELOW];
  const isEdit = event.protocol === 'board' && event.kind === 'edit';
  return [isEdit ? TRIANGLE_ABOVE : TICK_ABOVE, lookOfProtocol(event.protocol).color];
}
