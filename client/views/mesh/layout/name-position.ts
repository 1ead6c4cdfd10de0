import { type Box, centreOf, type Point } from './geometry.ts';
import type { NodePlace } from './ring.ts';

export interface LabelledNode {
  readonly id: string;
  readonly name: string;
  /** A second line, shown if the name is below its disc and there's room. */
  readonly caption?: string | null;
  readonly role?: { readonly role: string } | null;
}

/** A name's position, relative to the centre of its disc. */
export interface PlacedName extends Point {
  readonly anchor: 'start' | 'middle' | 'end';
  /** Degrees, clockwise. */
  readonly rotation: number;
  readonly fontPx: number;
  /** Cut to fit. */
  readonly text: string;
  readonly caption: string | null;
}

/** Sides of a disc, in radians clockwise from the right. */
export const [RIGHT, BELOW, LEFT, ABOVE] = [0, Math.PI / 2, Math.PI, -Math.PI / 2];
/** Wider names are cut. Most have six letters. */
const MAX_WIDTH_PX = 150;
const RAY_WIDTH_PX = 100;
const GAP_PX = 8;
/** Space for a leader's crown above a disc. */
const CROWN_PX = 12;
/** From a name to the line below it. */
export const LINE_PX = 18;

/** The last row can read names of this size. */
export const LARGE_FONT_PX = 16;
/** Small discs get small names. */
export const fontPxFor = ({ radius }: NodePlace): number => (radius < 14 ? 13 : LARGE_FONT_PX);

/** Places a name in a student's picture: on the outer side of its disc, off the link to the node in the middle. */
export function nameAround(node: LabelledNode, place: NodePlace, box: Box): PlacedName {
  const side = place.ray ?? (place.y < centreOf(box).y ? ABOVE : BELOW);
  return nameAt(side, node, place, box, fontPxFor(place), Math.min(MAX_WIDTH_PX, place.spacing - GAP_PX));
}

export function nameAt(
  side: number,
  { name, caption, role }: LabelledNode,
  { x, y, radius, ray }: NodePlace,
  box: Box,
  fontPx: number,
  maxWidthPx = MAX_WIDTH_PX,
): PlacedName {
  const [dx, dy] = [Math.cos(side), Math.sin(side)];
  const isLeft = dx < -1e-9;
  const isCentred = ray === null && Math.abs(dx) < 0.5;
  const away = radius + GAP_PX + (isCentred ? fontPx * 0.4 + (dy < 0 ? CROWN_PX : 0) : 0);
  // How far it is to the edge of the picture. Behind the disc, the distance is negative.
  const across = Math.max((box.right - x) / dx, (box.left - x) / dx);
  const down = Math.max((box.bottom - y) / dy, (box.top - y) / dy);
  const room = isCentred ? 2 * Math.min(x - box.left, box.right - x) : Math.min(across, down) - away - GAP_PX;
  const widthPx = Math.min(ray === null ? maxWidthPx : RAY_WIDTH_PX, room);
  // A name that points upwards steps over the crown, into the gap at the picture's edge.
  const offset = away + (ray !== null && dy < -0.8 && role?.role === 'leader' ? CROWN_PX : 0);
  return {
    x: offset * dx,
    y: offset * dy,
    fontPx,
    anchor: isCentred ? 'middle' : isLeft ? 'end' : 'start',
    // Names on the left are turned around, so that they aren't upside down.
    rotation: ray === null ? 0 : (side * 180) / Math.PI + (isLeft ? 180 : 0),
    text: fitText(name, widthPx, fontPx),
    caption: isCentred && dy > 0 && caption ? fitText(caption, widthPx, fontPx) : null,
  };
}

/**
 * SVG text has no ellipsis, so names are cut here. Widths are those of Atkinson Hyperlegible Next at weight 600, in em,
 * rounded up.
 */
export function fitText(text: string, widthPx: number, fontPx: number): string {
  const room = widthPx / fontPx;
  if (textWidthPx(text, 1) <= room) return text;
  let kept = '';
  let used = 0.9;
  for (const letter of text) {
    used += letterEms(letter);
    if (used > room) break;
    kept += letter;
  }
  return `${kept.trimEnd()}…`;
}

/** An upper bound of the text's width. */
export function textWidthPx(text: string, fontPx: number): number {
  let ems = 0;
  for (const letter of text) ems += letterEms(letter);
  return ems * fontPx;
}

function letterEms(letter: string): number {
  if (/[ijl.,:;|'!\s]/.test(letter)) return 0.33;
  if (/[mwMW@%]/.test(letter)) return 0.95;
  if (/[A-Z]/.test(letter)) return 0.7;
  // Beyond Latin, Greek and Cyrillic, letters are as wide as they are high, some wider.
  return letter.codePointAt(0)! > 0x1100 ? 1.15 : 0.6;
}
