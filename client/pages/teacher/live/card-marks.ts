import type { Ink, Mark } from '../../../views/slides/layout/marks.ts';
import type { Piece } from '../../../views/slides/layout/pieces.ts';
import { CLASS_FRAME } from './grid.ts';

/** What all panels of the lenses are made of: cards, and lines of text. */

export const PANEL_FRAME = { width: 352, height: CLASS_FRAME.height };
export const PADDING = 14;
export const CARD_GAP = 8;

export function card(width: number, top: number, height: number, ink?: Ink): Mark {
  const box = { left: 2, top: top + 2, right: width - 2, bottom: top + height - 2 };
  return { kind: 'box', box, radius: 14, fill: 'paper', stroke: ink ?? 'faint', strokeWidth: ink ? 4 : 2 };
}

interface TextLook {
  readonly ink?: Ink;
  readonly fontPx?: number;
  readonly anchor?: 'start' | 'middle' | 'end';
}

/** A line of a panel, by the height of its middle. */
export function text(
  words: string,
  x: number,
  y: number,
  { ink = 'text', fontPx = 24, anchor = 'middle' }: TextLook = {},
): Mark[] {
  return [{ kind: 'text', text: words, x, y, ink, fontPx, anchor }];
}

export const startingAt = (name: Piece, x: number, y: number): Mark[] =>
  name.at({ x: 0, y }).map((mark) => ({ ...mark, x, anchor: 'start' as const }));
