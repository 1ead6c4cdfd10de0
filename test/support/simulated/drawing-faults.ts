import { textWidthPx } from '#src/room/slides/text-width.ts';
import type { Mark } from '#client/views/slides/layout/marks.ts';
import { type Drawing, layOutDiagram } from '#client/views/slides/layout/panels.ts';
import { castOf, timePictureOf } from '#client/views/timeline/time-picture.ts';
import type { Timeline } from '#src/room/activity/timeline.ts';

/** Without a browser, finds what overlaps, is cut off or is too small in a picture that was laid out. */

const MIN_FONT_PX = 23;

const flat = (marks: readonly Mark[]): Mark[] =>
  marks.flatMap((mark) => (mark.kind === 'travelling' ? flat(mark.marks) : mark));

/** Besides the layout's own count, this measures the texts and faces that came of it. */
export function faultsOf({ marks, width, height, clashCount }: Drawing): string[] {
  const boxes = flat(marks).flatMap((mark) => {
    if (mark.kind === 'face')
      return { name: 'a face', ...mark, fontPx: Infinity, halfWidth: mark.radius - 1, halfHeight: mark.radius - 1 };
    if (mark.kind !== 'text') return [];
    const halfWidth = textWidthPx(mark.text, mark.fontPx) / 2;
    const x = mark.anchor === 'start' ? mark.x + halfWidth : mark.x;
    return {
      name: `‘${mark.text}’`,
      x,
      y: mark.y,
      fontPx: mark.fontPx,
      halfWidth: halfWidth - 1,
      halfHeight: mark.fontPx / 2,
    };
  });
  const faults = boxes.flatMap(({ name, x, y, fontPx, halfWidth, halfHeight }, i) => {
    const isInside = x >= halfWidth && x + halfWidth <= width && y >= halfHeight && y + halfHeight <= height;
    const covered = boxes
      .slice(0, i)
      .filter(
        (other) =>
          Math.abs(other.x - x) < other.halfWidth + halfWidth && Math.abs(other.y - y) < other.halfHeight + halfHeight,
      );
    return [
      ...(isInside ? [] : [`${name} is cut off`]),
      ...(fontPx < MIN_FONT_PX ? [`${name} is too small`] : []),
      ...(/undefined|NaN|Infinity|Somebody/.test(name) ? [`${name} lacks a value`] : []),
      ...covered.map((other) => `${name} lies on ${other.name}`),
    ];
  });
  return clashCount > 0 ? [...faults, 'a piece has found no room'] : faults;
}

/** A phone and a laptop. */
const SCREENS = [
  [358, 460],
  [1_000, 440],
] as const;

/** As in `TimelinePicture.svelte`. */
const SCALE = 0.6;
const minHeightPxOf = ({ rows }: Timeline) => 40 + 68 * rows.length;

/** A simulated round's timeline, laid out for each screen. */
export const drawingsOf = (timeline: Timeline): Drawing[] =>
  SCREENS.map(([widthPx, heightPx]) =>
    layOutDiagram(
      timePictureOf(timeline, { widthPx }),
      { width: widthPx / SCALE, height: Math.max(heightPx, minHeightPxOf(timeline)) / SCALE },
      castOf(timeline, true),
    ),
  );
