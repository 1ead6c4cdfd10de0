import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Time goes to the right, and each node has a row. */

export interface DiagramPoint {
  readonly x: number;
  readonly y: number;
}

/** Maps times and rows to pixels. Rows are counted from the top. */
export interface DiagramLayout {
  readonly from: Milliseconds;
  readonly to: Milliseconds;
  x(at: Milliseconds): number;
  y(row: number): number;
  /** How far something covers a row, from its centre line. Arrows begin and end there. */
  edge?(row: number, at: Milliseconds): number;
  /** The height at which a lost message was stopped, if that's known. */
  stopY?(message: DiagramMessage): number | undefined;
}

/** In drawing order: later ones cover earlier ones. */
export const WEIGHTS = ['faint', 'quiet', 'plain', 'bold'] as const;
export type Weight = (typeof WEIGHTS)[number];

/** Something to draw: `line` and `tip` are SVG path data. */
export interface Stroke {
  readonly line?: string;
  /** An arrowhead or a mark, which is filled. */
  readonly tip?: string;
  readonly weight: Weight;
  /** A CSS colour, such as `var(--ink)`. */
  readonly color: string;
  readonly isDotted?: boolean;
}

export interface DiagramMessage extends Pick<Stroke, 'weight' | 'color'> {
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

/** Where a lost message's arrow ends, as a share of its path. */
const LOST_AFTER = 0.55;

/** Half of the angle of an arrowhead. */
const HEAD_ANGLE = 0.39;

/**
 * The arrows of these messages. A lost one ends in a cross, with the slope of the median latency, and goes at least
 * `minLostPx` to the right.
 */
export function arrowsOf<Sent extends DiagramMessage>(
  messages: readonly Sent[],
  layout: DiagramLayout,
  tipPx: number,
  minLostPx = 0,
): (Sent & Arrow)[] {
  const times = messages
    .flatMap(({ sentAt, arrivesAt }) => (arrivesAt === null ? [] : arrivesAt - sentAt))
    .sort((a, b) => a - b);
  const usualMs = times[Math.floor(times.length / 2)] ?? 0;
  const point = (row: number, at: Milliseconds, direction: number): DiagramPoint => {
    return { x: layout.x(at), y: layout.y(row) + direction * (layout.edge?.(row, at) ?? 0) };
  };
  return messages.map((message) => {
    const { from, to, sentAt, arrivesAt, isOnItsWay } = message;
    const isLost = arrivesAt === null && !isOnItsWay;
    const direction = Math.sign(to - from);
    const begin = point(from, sentAt, direction);
    let end = point(to, arrivesAt ?? sentAt + usualMs, -direction);
    if (arrivesAt === null) {
      const y = layout.stopY?.(message) ?? begin.y + LOST_AFTER * (end.y - begin.y);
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
      tip: isLost ? `M${coordinates(end)}${cross(tipPx)}` : isOnItsWay ? '' : headAt(begin, end, tipPx),
    };
  });
}

const coordinates = ({ x, y }: DiagramPoint): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** Relative SVG path data for a cross of this size, centred on the current point. */
export function cross(px: number): string {
  const thick = px / 5;
  const bar = `l${thick} ${thick}l${-px} ${px}l${-thick} ${-thick}z`;
  return `m${-3 * thick} ${-2 * thick}l${thick} ${-thick}l${px} ${px}l${-thick} ${thick}zm${px} ${-thick}${bar}`;
}

function headAt(begin: DiagramPoint, end: DiagramPoint, px: number): string {
  const angle = Math.atan2(end.y - begin.y, end.x - begin.x);
  const side = (turned: number) =>
    coordinates({ x: end.x - px * Math.cos(angle + turned), y: end.y - px * Math.sin(angle + turned) });
  return `M${coordinates(end)}L${side(HEAD_ANGLE)}L${side(-HEAD_ANGLE)}z`;
}
