import { type CanvasColors, clearCanvas } from '../../ui/dom/canvas.ts';
import { type Stroke, WEIGHTS } from './arrows.ts';

const LINE_WIDTHS_PX = { faint: 1, quiet: 1, plain: 1.5, bold: 2.4 };
const ALPHAS = { faint: 0.16, quiet: 0.55, plain: 0.85, bold: 1 };

/** A long path is slower than several short ones, because a canvas computes where its lines cross. */
const MAX_LINES_PER_PATH = 64;

/**
 * Paints the space-time diagram. A stroke has two SVG paths: its `line` is outlined, and its `tip`, such as an
 * arrowhead, is filled. Strokes that look alike are drawn together for speed, and bold ones last.
 */
export function paint(canvas: HTMLCanvasElement, colors: CanvasColors, strokes: readonly Stroke[]): void {
  const context = clearCanvas(canvas);
  const strokesByLook = new Map<string, Stroke[]>();
  for (const stroke of WEIGHTS.flatMap((weight) => strokes.filter((each) => each.weight === weight))) {
    const look = `${stroke.weight} ${stroke.color} ${stroke.isDotted}`;
    if (!strokesByLook.has(look)) strokesByLook.set(look, []);
    strokesByLook.get(look)!.push(stroke);
  }
  for (const alikeStrokes of strokesByLook.values()) {
    const { weight, color, isDotted } = alikeStrokes[0]!;
    context.strokeStyle = context.fillStyle = colors.get(color);
    context.lineWidth = LINE_WIDTHS_PX[weight];
    context.globalAlpha = ALPHAS[weight];
    context.setLineDash(isDotted ? [3, 3] : []);
    for (let i = 0; i < alikeStrokes.length; i += MAX_LINES_PER_PATH) {
      const chunk = alikeStrokes.slice(i, i + MAX_LINES_PER_PATH);
      context.stroke(new Path2D(chunk.map(({ line }) => line).join('')));
    }
    context.fill(new Path2D(alikeStrokes.map(({ tip }) => tip).join('')));
  }
}
