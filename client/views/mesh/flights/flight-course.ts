import type { Flight } from '#src/node/trace/messages.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { type CanvasColors, clearCanvas } from '../../../ui/dom/canvas.ts';
import { isBackground, isReply, lookOfProtocol } from '../../marks/protocol-looks.ts';
import { type Disc, lineBetween, type Point } from '../layout/geometry.ts';

/** A shorter flight would only flicker, so it's drawn for this long. The legend says so. */
export const SHORTEST_FLIGHT_MS: Milliseconds = 250;

/** A lost message travels this part of its link and then falls, for this long. */
const LOST_AT_SHARE = 0.5;
export const FALL_MS: Milliseconds = 700;
const FALL_PX = 26;
/** Nobody knows how long a lost message would have taken, so this is a typical time. */
const LOST_TRAVEL_MS: Milliseconds = 500;

/** More marks than this only blur the picture. The legend says how many there are. */
export const MAX_FLIGHTS_DRAWN = 300;

interface FlightPosition {
  /** 0 at the sender, 1 at the receiver. */
  readonly along: number;
  readonly fallenPx: number;
  readonly lost: boolean;
  readonly isOver: boolean;
}

/** Without a known receipt, a message waits in the middle of its link until it's given up as lost, and then falls. */
export function positionOf(flight: Flight, now: Milliseconds): FlightPosition {
  const { sentAt, arrivesAt, givenUpAt } = flight;
  const elapsedMs = now - sentAt;
  if (arrivesAt !== null) {
    const along = elapsedMs / Math.max(SHORTEST_FLIGHT_MS, arrivesAt - sentAt);
    return { along: clamp(along), fallenPx: 0, lost: false, isOver: along >= 1 };
  }
  const along = LOST_AT_SHARE * clamp(elapsedMs / LOST_TRAVEL_MS);
  const falling = now - Math.max(givenUpAt, sentAt + LOST_TRAVEL_MS);
  return {
    along,
    fallenPx: FALL_PX * clamp(falling / FALL_MS) ** 2,
    lost: falling >= 0,
    isOver: falling >= FALL_MS,
  };
}

const clamp = (share: number): number => Math.max(0, Math.min(1, share));

/**
 * Short messages stay after their arrival, because they're drawn for longer than they took. If there are too many, the
 * oldest are left out.
 */
export class VisibleFlights {
  #known = new Map<string, Flight>();

  add(flights: readonly Flight[], now: Milliseconds): void {
    for (const flight of flights) this.#known.set(flight.key, flight);
    this.expire(now);
  }

  expire(now: Milliseconds): void {
    // If a replay jumps back, messages that haven't been sent yet disappear.
    for (const [key, flight] of this.#known)
      if (positionOf(flight, now).isOver || flight.sentAt > now) this.#known.delete(key);
  }

  get all(): number {
    return this.#known.size;
  }

  drawn(): readonly Flight[] {
    return [...this.#known.values()].slice(-MAX_FLIGHTS_DRAWN);
  }
}

const MARK_RADIUS = 4.5;
const CROSS_RADIUS = 4;

/** Background messages are smaller, so that the lesson's own stand out. */
const BACKGROUND_SCALE = 0.45;

/** Draws messages in flight on a canvas, because hundreds of moving SVG elements would be slow. */
export class FlightPainter {
  readonly #context: CanvasRenderingContext2D;
  readonly #colors: CanvasColors;
  readonly #reducedMotion: boolean;
  #blank = true;

  /** @param reducedMotion light up links instead of moving marks */
  constructor(canvas: HTMLCanvasElement, colors: CanvasColors, reducedMotion: boolean) {
    this.#context = canvas.getContext('2d')!;
    this.#colors = colors;
    this.#reducedMotion = reducedMotion;
  }

  draw(flights: readonly Flight[], now: Milliseconds, places: ReadonlyMap<string, Disc>): void {
    if (flights.length === 0 && this.#blank) return;
    clearCanvas(this.#context.canvas);
    this.#blank = flights.length === 0;
    for (const flight of flights) {
      const from = places.get(flight.from);
      const to = places.get(flight.to);
      if (from === undefined || to === undefined) continue;
      const position = positionOf(flight, now);
      const line = lineBetween(from, to);
      const scale = scaleOf(flight.protocol, from);
      if (position.lost) this.#cross(placeOn(line, position), scale);
      else if (this.#reducedMotion) this.#light(line, flight, scale);
      else this.#disc(placeOn(line, position), flight, scale);
    }
  }

  #disc({ x, y }: Point, { protocol, kind }: Flight, scale: number): void {
    const context = this.#context;
    const hue = this.#colors.get(lookOfProtocol(protocol).color);
    context.beginPath();
    context.arc(x, y, MARK_RADIUS * scale, 0, 2 * Math.PI);
    // Background marks are too small to be hollow.
    const isHollow = isReply(kind) && !isBackground(protocol);
    context.fillStyle = isHollow ? this.#colors.get('var(--surface)') : hue;
    context.fill();
    if (!isHollow) return;
    context.strokeStyle = hue;
    context.lineWidth = 1.8 * scale;
    context.stroke();
  }

  #cross({ x, y }: Point, scale: number): void {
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

  #light([from, to]: readonly [Point, Point], { protocol, kind }: Flight, scale: number): void {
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

/** Between the small discs of a lecture, marks of the usual size would look like nodes. */
function scaleOf(protocol: string, { radius }: Disc): number {
  return Math.min(isBackground(protocol) ? BACKGROUND_SCALE : 1, radius / (2 * MARK_RADIUS));
}

function placeOn([from, to]: readonly [Point, Point], { along, fallenPx }: FlightPosition): Point {
  return {
    x: from.x + (to.x - from.x) * along,
    y: from.y + (to.y - from.y) * along + fallenPx,
  };
}
