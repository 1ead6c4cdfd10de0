import { type CanvasColors, clearCanvas } from '../../ui/dom/canvas.ts';
import { type Stroke, WEIGHTS } from './arrows.ts';

const WIDTHS = { faint: 1, quiet: 1, plain: 1.5, bold: 2.4 };
const ALPHAS = { faint: 0.16, quiet: 0.55, plain: 0.85, bold: 1 };

/** A long path is slower than several short ones, because a canvas computes where its lines cross. */
const LINES_AT_ONCE = 64;

/** Strokes that look alike are drawn at once, bold ones last. */
export function paint(canvas: HTMLCanvasElement, colors: CanvasColors, strokes: readonly Stroke[]): void {
  const context = clearCanvas(canvas);
  const looks = new Map<string, Stroke[]>();
  for (const stroke of WEIGHTS.flatMap((weight) => strokes.filter((each) => each.weight === weight))) {
    const look = `${stroke.weight} ${stroke.color} ${stroke.isDotted}`;
    if (!looks.has(look)) looks.set(look, []);
    looks.get(look)!.push(stroke);
  }
  for (const alike of looks.values()) {
    const { weight, color, isDotted } = alike[0]!;
    context.strokeStyle = context.fillStyle = colors.get(color);
    context.lineWidth = WIDTHS[weight];
    context.globalAlpha = ALPHAS[weight];
    context.setLineDash(isDotted ? [3, 3] : []);
    for (let i = 0; i < alike.length; i += LINES_AT_ONCE) {
      const batch = alike.slice(i, i + LINES_AT_ONCE);
      context.stroke(new Path2D(batch.map(({ line }) => line).join('')));
    }
    context.fill(new Path2D(alike.map(({ tip }) => tip).join('')));
  }
}
