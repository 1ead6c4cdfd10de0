import { pageZoom } from './zoom.ts';

/** Clears the canvas, and gives it as many pixels as it covers on the screen. The context draws in CSS pixels. */
export function clearCanvas(canvas: HTMLCanvasElement): CanvasRenderingContext2D {
  const { clientWidth, clientHeight } = canvas;
  const context = canvas.getContext('2d')!;
  const scale = devicePixelRatio * pageZoom();
  const [width, height] = [Math.round(clientWidth * scale), Math.round(clientHeight * scale)];
  if (canvas.width !== width) canvas.width = width;
  if (canvas.height !== height) canvas.height = height;
  context.setTransform(scale, 0, 0, scale, 0, 0);
  context.clearRect(0, 0, clientWidth, clientHeight);
  return context;
}

/** A canvas doesn't understand CSS custom properties. They change with the theme; `watch` says when. */
export class CanvasColors {
  private readonly probe: HTMLElement;
  private readonly known = new Map<string, string>();

  /** @param probe an element without text, used to compute the colours */
  constructor(probe: HTMLElement) {
    this.probe = probe;
  }

  /** @param color as in a stylesheet, for example `var(--ink)` */
  get(color: string): string {
    let found = this.known.get(color);
    if (found === undefined) {
      this.probe.style.color = color;
      this.known.set(color, (found = getComputedStyle(this.probe).color));
    }
    return found;
  }

  watch(changed: () => void): () => void {
    const forget = () => {
      this.known.clear();
      changed();
    };
    const watching = new AbortController();
    for (const query of ['(prefers-color-scheme: dark)', '(forced-colors: active)'])
      matchMedia(query).addEventListener('change', forget, { signal: watching.signal });
    const themes = new MutationObserver(forget);
    themes.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      watching.abort();
      themes.disconnect();
    };
  }
}
