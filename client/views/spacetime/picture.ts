import { levelOf } from '#src/node/trace/batch-summary.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Flight, ReceiveEvent, SendEvent } from '#src/node/trace/messages.ts';
import type { TraceOrder, TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { isBackground, lookOfProtocol } from '../marks/protocol-looks.ts';
import { type Arrow, arrowsOf, cross, type DiagramLayout, type Stroke, type Weight } from './arrows.ts';

export interface SpaceTimeNode {
  readonly id: NodeId;
  readonly name: string;
  /** A CSS colour, such as `var(--ink)`. */
  readonly color?: string | null;
}

export interface DiagramInput {
  readonly traceIndex: TraceIndex;
  readonly nodes: readonly SpaceTimeNode[];
  /** The true time or, in a replay, the moment that's shown. */
  readonly now: Milliseconds;
  readonly selected: TraceEvent | null;
  /** Compared with the selected event: could one have caused the other? */
  readonly second?: TraceEvent | null;
}

export interface DiagramPicture {
  readonly strokes: readonly Stroke[];
  /** Two for a message that arrived twice. */
  readonly arrows: readonly Arrow[];
  /** How many messages are in the visible span, drawn or not. */
  readonly messages: number;
  /** What the teacher did, except to nodes that aren't shown. */
  readonly orders: readonly TraceOrder[];
}

const TIP_PX = 8;
const LOST_PX = 16;

export function pictureOf(
  layout: DiagramLayout,
  { traceIndex, nodes, now, selected, second = null }: DiagramInput,
): DiagramPicture {
  const { from, to } = layout;
  const cone = selected && traceIndex.causality.cone(selected);
  /** The selected event and its causal past are bold, its future is plain, and concurrent events are faint. */
  const weightOf = (event: TraceEvent): Weight => {
    const order = cone?.orderOf(event) ?? 'after';
    return order === 'concurrent' ? 'faint' : order === 'after' ? 'plain' : 'bold';
  };
  /** A message is in the past if its receipt is, and in the future if its sending is. */
  const weightOfMessage = (send: SendEvent, receive: ReceiveEvent | null): Weight => {
    if (receive !== null && weightOf(receive) === 'bold') return 'bold';
    return send === selected || weightOf(send) === 'plain' ? 'plain' : 'faint';
  };

  const rowOf = new Map(nodes.map(({ id }, row) => [id, row]));
  const end = Math.min(to, Math.max(now, traceIndex.span?.to ?? now));
  const lifelines = nodes.flatMap(({ id, color }, row) =>
    traceIndex.runStatesDuring(id, from, end).flatMap((period): Stroke[] => {
      if (period.state !== 'up' && period.state !== 'paused') return [];
      const line = `M${layout.x(period.from)} ${layout.y(row)}H${layout.x(period.to)}`;
      return [{ line, weight: 'quiet', color: color ?? 'var(--node)', isDotted: period.state === 'paused' }];
    }),
  );

  const flights = traceIndex
    .flightsDuring(from, to)
    .filter((flight) => rowOf.has(flight.from) && rowOf.has(flight.to) && !isBackground(flight.protocol));
  const messages = sampled(flights).flatMap(({ send, receipts, givenUpAt }) => {
    const isOnItsWay = receipts.length === 0 && givenUpAt > now;
    const route = { from: rowOf.get(send.node)!, to: rowOf.get(send.to)!, sentAt: send.at, isOnItsWay };
    return (receipts.length > 0 ? receipts : [null]).map((receive) => ({
      ...route,
      arrivesAt: receive?.at ?? null,
      weight: weightOfMessage(send, receive),
      color: lookOfProtocol(send.protocol).color,
    }));
  });
  const arrows = arrowsOf(messages, layout, TIP_PX, LOST_PX);

  const marks = traceIndex.between(from, to).flatMap((event): Stroke[] => {
    const row = rowOf.get(event.node);
    if (row === undefined || event.type === 'send' || event.type === 'receive' || !isShown(event)) return [];
    const [shape, color = 'var(--ink-2)'] = markOf(event);
    const tip = `M${Math.round(layout.x(event.at))} ${layout.y(row)}${shape}`;
    return [{ tip, weight: weightOf(event), color }];
  });
  const rings = [selected, second].flatMap((event): Stroke[] => {
    if (!event || !rowOf.has(event.node)) return [];
    const line = `M${layout.x(event.at) - 8} ${layout.y(rowOf.get(event.node)!)}a8 8 0 1 0 16 0a8 8 0 1 0-16 0`;
    return [{ line, weight: 'bold', color: INK }];
  });
  const orders = traceIndex
    .orders()
    .filter(({ at, version, node }) => at >= from && at <= to && (version !== null || rowOf.has(node)));
  return { strokes: [...lifelines, ...arrows, ...marks, ...rings], arrows, messages: flights.length, orders };
}

/** Hides background events except verdicts: a hundred heartbeats a second would hide the one message that matters. */
export function isShown(event: TraceEvent): boolean {
  if (!('protocol' in event) || !isBackground(event.protocol)) return true;
  return event.type === 'note' && event.kind === 'verdict';
}

/** 'Heron 31' is its 31st event; 'Heron 2.31' is the 31st of its second incarnation. */
export function labelOf({ node, incarnation, sequence }: TraceEvent, nameOf: (node: NodeId) => string): string {
  return `${nameOf(node)} ${incarnation === 1 ? '' : `${incarnation}.`}${sequence}`;
}

/** About one for each pixel of a laptop's width. With more, nobody could follow an arrow. */
export const MAX_DRAWN_MESSAGES = 1_000;

/**
 * Samples messages by hash. It always leaves out the same ones, so that arrows don't flicker while somebody scrolls.
 */
function sampled(flights: readonly Flight[]): readonly Flight[] {
  let kept = flights;
  for (let level = 1; kept.length > MAX_DRAWN_MESSAGES; level++)
    kept = kept.filter(({ from, message }) => levelOf(from, message) >= level);
  return kept;
}

const INK = 'var(--ink)';

/** A path from the event's point on its line, and its colour. */
type Mark = readonly [shape: string, color?: string];

const BAR: Mark = ['m-1-6h2v12h-2z'];
const WARNING: Mark = ['m-3 6l3-6 3 6z', 'var(--alarm)'];

const MARKS: { readonly [Type in TraceEvent['type']]?: Mark } = {
  start: BAR,
  stop: BAR,
  resume: BAR,
  pause: ['m-3-5h2v10h-2zm4 0h2v10h-2z'],
  crash: [cross(10), INK],
  order: ['m0-5l5 5-5 5-5-5z', INK],
  drop: WARNING,
  quarantine: WARNING,
};

function markOf(event: TraceEvent): Mark {
  if (event.type !== 'note') return MARKS[event.type] ?? ['m-.6 2h1.2v4h-1.2z'];
  const isEdit = event.protocol === 'board' && event.kind === 'edit';
  return [isEdit ? 'm0-1l4-7h-8z' : 'm-.6-7h1.2v5h-1.2z', lookOfProtocol(event.protocol).color];
}
