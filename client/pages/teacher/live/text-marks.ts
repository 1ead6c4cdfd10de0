import type { Ink, Mark } from '../../../views/slides/layout/marks.ts';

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
