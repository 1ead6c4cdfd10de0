import type { VectorsPicture } from '#src/room/slides/slide.ts';
import { centreOf, heightOf, widthOf } from '../../marks/geometry.ts';
import {
  actorPiece,
  column,
  framed,
  GAP_PX,
  LINE_PX,
  namePiece,
  paragraphPiece,
  type Piece,
  shownText,
  type Size,
  textPiece,
} from './pieces.ts';
import type { LayoutContext, Sheet } from './sheet.ts';

/** Lays out vectors. */

const MAX_WIDTH_PX = 1_000;
const MAX_ROW_PX = 110;
const LABEL_SHARE = 0.36;

export function drawVectors(
  sheet: Sheet,
  { counting, writers, rows, isCompared }: VectorsPicture,
  { cast }: LayoutContext,
): void {
  const { box } = sheet;
  const width = Math.min(MAX_WIDTH_PX, widthOf(box));
  const labelPx = LABEL_SHARE * width;
  const columnPx = (width - labelPx) / writers.length;
  const radius = heightOf(box) / 13;
  const headPx = 2 * radius + LINE_PX + 2 * GAP_PX;
  const footPx = isCompared ? LINE_PX + GAP_PX : 0;
  const rowPx = Math.min(MAX_ROW_PX, (heightOf(box) - headPx - footPx) / rows.length);
  const left = centreOf(box).x - width / 2;
  const top = centreOf(box).y - (headPx + rows.length * rowPx + footPx) / 2;
  const putRow = (label: Piece, cells: readonly Piece[], y: number) => {
    sheet.put(label, { x: left + labelPx - 2 * GAP_PX - label.width / 2, y });
    cells.forEach((cell, i) => sheet.put(cell, { x: left + labelPx + (i + 0.5) * columnPx, y }));
  };

  const heads = writers.map((writer) =>
    column([
      actorPiece(writer, cast, radius),
      namePiece(writer, cast, columnPx - GAP_PX) ?? textPiece(shownText(writer.role ?? [], cast)),
    ]),
  );
  putRow(textPiece(shownText(counting, cast), { ink: 'muted' }), heads, top + headPx / 2);
  rows.forEach(({ label, entries, isResult }, i) => {
    const rowTop = top + headPx + i * rowPx;
    const vector = { left: left + labelPx, right: left + width, top: rowTop + 8, bottom: rowTop + rowPx - 8 };
    sheet.ground.push({
      kind: 'box',
      box: vector,
      radius: 14,
      fill: 'paper',
      stroke: isResult ? 'text' : 'faint',
      strokeWidth: isResult ? 6 : 2,
    });
    const size = { width: columnPx - 2 * GAP_PX, height: heightOf(vector) - 2 * GAP_PX };
    putRow(
      paragraphPiece(label, cast, labelPx - 2 * GAP_PX),
      entries.map((entry) => entryPiece(entry, size)),
      rowTop + rowPx / 2,
    );
  });
  const [upper, lower] = rows;
  if (!isCompared || !upper || !lower) return;
  const differences = lower.entries.map(({ count }, i) => (count ?? 0) - (upper.entries[i]?.count ?? 0));
  putRow(
    textPiece('lower row is', { ink: 'muted' }),
    differences.map((by) =>
      textPiece(by > 0 ? 'larger' : by < 0 ? 'smaller' : 'equal', { ink: by === 0 ? 'muted' : 'text' }),
    ),
    top + headPx + rows.length * rowPx + footPx / 2,
  );
}

function entryPiece({ count, tone }: VectorsPicture['rows'][number]['entries'][number], size: Size): Piece {
  const ink = tone ? 'paper' : 'text';
  const number = textPiece(`${count ?? '?'}`, { ink, fontPx: Math.min(0.8 * size.height, 0.5 * size.width) });
  return framed(number, size, 10, { fill: tone });
}
