import type { Milliseconds } from '#src/node/vocabulary.ts';

/** The geometry of messages' arrows in space-time diagrams. Time goes to the right, and each node has a row. */

export interface DiagramPoint {
  readonly x: number;
  readonly y: number;
}

/** Maps times and rows to pixels. Rows are counted from the top. */
export interface DiagramLayout {
  /** `from` and `to` are the visible period. */
  readonly from: Milliseconds;
  readonly to: Milliseconds;
  x(at: Milliseconds): number;
  y(row: number): number;
  /** How far a box or a mark reaches from a row's centre line, in pixels. Arrows begin and end at that edge. */
  edgePx?(row: number, at: Milliseconds): number;
  /** The y at which a lost message's arrow ends, if a partition that is drawn there has stopped it. */
  stopY?(message: DiagramMessage): number | undefined;
}

/** How strongly a stroke is drawn. Strokes of a later weight cover those of an earlier one. */
export const WEIGHTS = ['faint', 'quiet', 'plain', 'bold'] as const;
export type StrokeWeight = (typeof WEIGHTS)[number];

/** Something to draw: `line` and `tip` are SVG path data. */
export interface Stroke {
  readonly line?: string;
  /** An arrowhead or a mark, which is filled. */
  readonly tip?: string;
  readonly weight: StrokeWeight;
  readonly color: string;
  readonly isDotted?: boolean;
}

export interface DiagramMessage extends Pick<Stroke, 'weight' | 'color'> {
  /** `from` and `to` are the rows of the sender and the receiver. */
  readonly from: number;
  readonly to: number;
  readonly sentAt: Milliseconds;
  /** Null if it was lost, or is still on its way. */
  readonly arrivesAt: Milliseconds | null;
  readonly isOnItsWay?: boolean;
}

export interface Arrow extends Stroke {
  readonly begin: DiagramPoint;
  readonly end: DiagramPoint;
  readonly isLost: boolean;
}

/** Where a lost message's arrow ends, as a share of the way to its receiver, unless `stopY` says otherwise. */
const LOST_ARROW_SHARE = 0.55;

/** Half of the angle of an arrowhead, in radians. */
const HEAD_ANGLE = 0.39;

/**
 * The arrows of these messages. A lost one ends in a cross, has the slope of the median latency, and goes at least
 * `minLostPx` to the right. `tipPx` is the size of arrowheads and crosses.
 */
export function arrowsOf<Message extends DiagramMessage>(
  messages: readonly Message[],
  layout: DiagramLayout,
  tipPx: number,
  minLostPx = 0,
): (Message & Arrow)[] {
  const latenciesMs = messages
    .flatMap(({ sentAt, arrivesAt }) => (arrivesAt === null ? [] : arrivesAt - sentAt))
    .sort((a, b) => a - b);
  const medianLatencyMs = latenciesMs[Math.floor(latenciesMs.length / 2)] ?? 0;
  const edgePoint = (row: number, at: Milliseconds, direction: number): DiagramPoint => {
    return { x: layout.x(at), y: layout.y(row) + direction * (layout.edgePx?.(row, at) ?? 0) };
  };
  return messages.map((message) => {
    const { from, to, sentAt, arrivesAt, isOnItsWay } = message;
    const isLost = arrivesAt === null && !isOnItsWay;
    const direction = Math.sign(to - from);
    const begin = edgePoint(from, sentAt, direction);
    let end = edgePoint(to, arrivesAt ?? sentAt + medianLatencyMs, -direction);
    if (arrivesAt === null) {
      const y = layout.stopY?.(message) ?? begin.y + LOST_ARROW_SHARE * (end.y - begin.y);
      const share = (y - begin.y) / (end.y - begin.y);
      end = { x: begin.x + Math.max(minLostPx, share * (end.x - begin.x)), y };
    }
    return {
      ...message,
      begin,
      end,
      isLost,
      isDotted: arrivesAt === null,
      color: isLost ? 'var(--alarm)' : message.color,
      line: `M${coordinates(begin)}L${coordinates(end)}`,
      tip: isLost ? `M${coordinates(end)}${crossPath(tipPx)}` : isOnItsWay ? '' : arrowheadPath(begin, end, tipPx),
    };
  });
}

const coordinates = ({ x, y }: DiagramPoint): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** Relative SVG path data for a cross of this size, centred on the current point. */
export function crossPath(px: number): string {
  const thickness = px / 5;
  const bar = `l${thickness} ${thickness}l${-px} ${px}l${-thickness} ${-thickness}z`;
  return `m${-3 * thickness} ${-2 * thickness}l${thickness} ${-thickness}l${px} ${px}l${-thickness} ${thickness}zm${px} ${-thickness}${bar}`;
}

function arrowheadPath(begin: DiagramPoint, end: DiagramPoint, px: number): string {
  const angle = Math.atan2(end.y - begin.y, end.x - begin.x);
  const corner = (angleOffset: number) =>
    coordinates({ x: end.x - px * Math.cos(angle + angleOffset), y: end.y - px * Math.sin(angle + angleOffset) });
  return `M${coordinates(end)}L${corner(HEAD_ANGLE)}L${corner(-HEAD_ANGLE)}z`;
}
