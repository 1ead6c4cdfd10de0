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

/** Resolves CSS colours for a canvas, which doesn't understand custom properties. */
export class CanvasColors {
  readonly #probe: HTMLElement;
  readonly #cache = new Map<string, string>();

  /** @param probe an element without text, used to compute the colours */
  constructor(probe: HTMLElement) {
    this.#probe = probe;
  }

  /** @param color as in a stylesheet, for example `var(--text)` */
  get(color: string): string {
    let resolved = this.#cache.get(color);
    if (resolved === undefined) {
      this.#probe.style.color = color;
      this.#cache.set(color, (resolved = getComputedStyle(this.#probe).color));
    }
    return resolved;
  }

  /** Clears the cache and calls back whenever the theme changes. Returns a function that unsubscribes. */
  watch(onChange: () => void): () => void {
    const onThemeChange = () => {
      this.#cache.clear();
      onChange();
    };
    const listeners = new AbortController();
    for (const query of ['(prefers-color-scheme: dark)', '(forced-colors: active)'])
      matchMedia(query).addEventListener('change', onThemeChange, { signal: listeners.signal });
    const themeObserver = new MutationObserver(onThemeChange);
    themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      listeners.abort();
      themeObserver.disconnect();
    };
  }
}
