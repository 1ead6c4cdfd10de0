import type { Flight } from '#src/node/trace/messages.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { type CanvasColors, clearCanvas } from '../../../ui/dom/canvas.ts';
import { isBackground, isReply, lookOfProtocol } from '../../marks/protocol-looks.ts';
import { type Disc, distance, lineBetween, type Point } from '../layout/geometry.ts';

/** Animates messages in the picture of the class. A flight is one message's journey, drawn as a mark on its link. */

/** A shorter flight would only flicker, so it's drawn for this long. The legend says so. */
export const MIN_FLIGHT_MS: Milliseconds = 250;

/** A lost message travels this share of its link. Then it turns into a cross, and falls `FALL_PX` in `FALL_MS`. */
const LOST_AT_SHARE = 0.5;
export const FALL_MS: Milliseconds = 700;
const FALL_PX = 26;
/** Nobody knows how long a lost message would have taken, so this is a typical time. */
const LOST_TRAVEL_MS: Milliseconds = 500;

/** More marks than this only blur the picture. The legend then says how many of the messages are drawn. */
export const MAX_FLIGHTS_DRAWN = 300;

interface FlightPosition {
  /** 0 at the sender, 1 at the receiver. */
  readonly along: number;
  readonly fallenPx: number;
  readonly isLost: boolean;
  readonly isOver: boolean;
}

/**
 * If the trace shows no arrival (`arrivesAt` is null), the message waits in the middle of its link. At `givenUpAt` it
 * counts as lost, and falls.
 */
export function positionOf(flight: Flight, now: Milliseconds): FlightPosition {
  const { sentAt, arrivesAt, givenUpAt } = flight;
  const elapsedMs = now - sentAt;
  if (arrivesAt !== null) {
    const along = elapsedMs / Math.max(MIN_FLIGHT_MS, arrivesAt - sentAt);
    return { along: clamp(along), fallenPx: 0, isLost: false, isOver: along >= 1 };
  }
  const along = LOST_AT_SHARE * clamp(elapsedMs / LOST_TRAVEL_MS);
  const fallingMs = now - Math.max(givenUpAt, sentAt + LOST_TRAVEL_MS);
  return {
    along,
    fallenPx: FALL_PX * clamp(fallingMs / FALL_MS) ** 2,
    isLost: fallingMs >= 0,
    isOver: fallingMs >= FALL_MS,
  };
}

const clamp = (share: number): number => Math.max(0, Math.min(1, share));

/**
 * The flights whose animation is running. A quick message stays here after its arrival, because it's drawn for longer
 * than it took. If there are too many to draw, the oldest are left out.
 */
export class VisibleFlights {
  #flightsByKey = new Map<string, Flight>();

  add(flights: readonly Flight[], now: Milliseconds): void {
    for (const flight of flights) this.#flightsByKey.set(flight.key, flight);
    this.expire(now);
  }

  expire(now: Milliseconds): void {
    // If a replay jumps back, messages that haven't been sent yet disappear.
    for (const [key, flight] of this.#flightsByKey)
      if (positionOf(flight, now).isOver || flight.sentAt > now) this.#flightsByKey.delete(key);
  }

  get count(): number {
    return this.#flightsByKey.size;
  }

  flightsToDraw(): readonly Flight[] {
    return [...this.#flightsByKey.values()].slice(-MAX_FLIGHTS_DRAWN);
  }
}

const MARK_RADIUS = 4.5;
const CROSS_RADIUS = 4;
/** A mark's tail says where it comes from, also if its link isn't drawn. */
const TAIL_PX = 24;

/** The messages of protocols that always run, such as heartbeats, are smaller, so that the others stand out. */
const BACKGROUND_SCALE = 0.45;

/** Draws messages in flight on a canvas, because hundreds of moving SVG elements would be slow. */
export class FlightPainter {
  readonly #context: CanvasRenderingContext2D;
  readonly #colors: CanvasColors;
  readonly #reducedMotion: boolean;
  #isBlank = true;

  /** @param reducedMotion light up links instead of moving marks */
  constructor(canvas: HTMLCanvasElement, colors: CanvasColors, reducedMotion: boolean) {
    this.#context = canvas.getContext('2d')!;
    this.#colors = colors;
    this.#reducedMotion = reducedMotion;
  }

  draw(flights: readonly Flight[], now: Milliseconds, nodeDiscs: ReadonlyMap<string, Disc>): void {
    if (flights.length === 0 && this.#isBlank) return;
    clearCanvas(this.#context.canvas);
    this.#isBlank = flights.length === 0;
    for (const flight of flights) {
      const from = nodeDiscs.get(flight.from);
      const to = nodeDiscs.get(flight.to);
      if (from === undefined || to === undefined) continue;
      const position = positionOf(flight, now);
      const line = lineBetween(from, to);
      const scale = scaleOf(flight.protocol, from);
      if (position.isLost) this.#drawCross(pointOnLine(line, position), scale);
      else if (this.#reducedMotion) this.#highlightLink(line, flight, scale);
      else this.#drawDisc(pointOnLine(line, position), line[0], flight, scale);
    }
  }

  #drawDisc({ x, y }: Point, start: Point, { protocol, kind }: Flight, scale: number): void {
    const context = this.#context;
    const color = this.#colors.get(lookOfProtocol(protocol).color);
    context.strokeStyle = color;
    context.lineWidth = 1.8 * scale;
    if (!isBackground(protocol)) {
      const tailShare = Math.min(1, (TAIL_PX * scale) / distance({ x, y }, start));
      context.beginPath();
      context.moveTo(x, y);
      context.lineTo(x + (start.x - x) * tailShare, y + (start.y - y) * tailShare);
      context.stroke();
    }
    context.beginPath();
    context.arc(x, y, MARK_RADIUS * scale, 0, 2 * Math.PI);
    // Replies are hollow, except in background protocols, whose marks are too small for that.
    const isHollow = isReply(kind) && !isBackground(protocol);
    context.fillStyle = isHollow ? this.#colors.get('var(--surface)') : color;
    context.fill();
    if (isHollow) context.stroke();
  }

  #drawCross({ x, y }: Point, scale: number): void {
    const context = this.#context;
    const radius = CROSS_RADIUS * scale;
    context.beginPath();
    context.moveTo(x - radius, y - radius);
    context.lineTo(x + radius, y + radius);
    context.moveTo(x + radius, y - radius);
    context.lineTo(x - radius, y + radius);
    context.strokeStyle = this.#colors.get('var(--alarm)');
    context.lineWidth = 2 * scale;
    context.stroke();
  }

  #highlightLink([from, to]: readonly [Point, Point], { protocol, kind }: Flight, scale: number): void {
    const context = this.#context;
    context.beginPath();
    context.moveTo(from.x, from.y);
    context.lineTo(to.x, to.y);
    context.strokeStyle = this.#colors.get(lookOfProtocol(protocol).color);
    context.lineWidth = (isReply(kind) ? 2 : 4) * scale;
    context.globalAlpha = 0.55;
    context.stroke();
    context.globalAlpha = 1;
  }
}

/** A mark is at most half as large as a node's disc, so that it can't be taken for a node in a large class. */
function scaleOf(protocol: string, { radius }: Disc): number {
  return Math.min(isBackground(protocol) ? BACKGROUND_SCALE : 1, radius / (2 * MARK_RADIUS));
}

function pointOnLine([from, to]: readonly [Point, Point], { along, fallenPx }: FlightPosition): Point {
  return {
    x: from.x + (to.x - from.x) * along,
    y: from.y + (to.y - from.y) * along + fallenPx,
  };
}
