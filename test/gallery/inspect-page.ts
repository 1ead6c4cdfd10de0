/** WCAG 2.2's smallest target, and one that a finger hits. */
const MIN_TARGET_PX = 24;
const TOUCH_TARGET_PX = 44;
const PHONE_PX = 600;

/** Controls that people need all the time on a phone. */
const PRIMARY = 'nav button, .main, [role="switch"], .do a, form button, .row button, p.flex-row button, .steps button';

/** The last row can't read smaller text on a projector with this many lines. */
const MIN_PROJECTED_TEXT = { px: 24, ofLines: 1080 };

/** `--size-tiny`, the smallest size that the pages mean to use. */
const MIN_PHONE_TEXT_PX = 13;

/** Boxes around circles and lines of text have a few empty pixels at their edges. */
const SLACK_PX = 3;

/** A fault that many texts share quotes this many of them. */
const MAX_QUOTED = 3;

export interface Fault {
  readonly kind: 'cut off' | 'overlap' | 'too small' | 'no name';
  readonly text: string;
}

export type Screen = 'projector' | 'phone';

const fault = (kind: Fault['kind'], text: string): Fault => ({ kind, text });

/** Faults that a machine can see in the page it runs in, as sentences. */
export function inspectPage(): readonly string[] {
  return [...new Set(pageFaults().map(({ text }) => text))];
}

/**
 * Those faults, and the ones that depend on where the page is shown: a projector is read from the last row, and nobody
 * scrolls it with a clicker. Text on a canvas isn't seen.
 */
export function inspectScreen(screen: Screen): readonly Fault[] {
  const texts = textsOn(screen);
  const inSight = texts.filter(({ lines }) => lines.length > 0);
  return [
    ...pageFaults(),
    ...cutTexts(texts),
    ...shortenedNames(inSight),
    ...overlappingTexts(inSight),
    ...coveredTexts(inSight, screen),
    ...smallTexts(inSight, screen),
  ];
}

const rootOfPage = () => document.querySelector('dialog[open]') ?? document.body;

function pageFaults(): Fault[] {
  const root = rootOfPage();
  const all = [...root.querySelectorAll('*')].filter(isSeen);
  return [
    ...(document.documentElement.scrollWidth > innerWidth ? [fault('cut off', 'the page scrolls sideways')] : []),
    ...all.filter(hasOwnText).flatMap(textFaults),
    ...[...root.querySelectorAll('.picture > svg')].filter(isSeen).flatMap(pictureFaults),
    ...all
      .filter((element) =>
        element.matches('button, input:not([aria-hidden]), [role="button"], [role="switch"], nav a, .do a'),
      )
      .flatMap(controlFaults),
  ];
}

function isSeen(element: Element): boolean {
  // This is how a text is left to screen readers.
  if (getComputedStyle(element).clipPath === 'inset(50%)') return false;
  return (
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !element.closest('.visually-hidden')
  );
}

function hasOwnText(element: Element): boolean {
  return (
    element.tagName !== 'title' &&
    [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && (node.textContent ?? '').trim() !== '')
  );
}

function brief(element: Element): string {
  return `<${element.tagName.toLowerCase()}> ${drawnTextOf(element).slice(0, 40)}`;
}

/** Without the `title` that an SVG text has for its tooltip. */
function drawnTextOf(element: Element): string {
  const parts = [...element.childNodes].filter(({ nodeName }) => nodeName !== 'title' && nodeName !== '#comment');
  return parts
    .map(({ textContent }) => textContent)
    .join('')
    .trim()
    .replace(/\s+/g, ' ');
}

function textFaults(element: Element): Fault[] {
  // A wide table scrolls in its own frame.
  if (element.closest('.scroll-x')) return [];
  const faults: Fault[] = [];
  const box = element.getBoundingClientRect();
  if (box.left < -1 || box.right > innerWidth + 1)
    faults.push(fault('cut off', `text leaves the page: ${brief(element)}`));
  const style = getComputedStyle(element);
  const clips = style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none';
  const cut =
    element instanceof HTMLElement && style.display !== 'inline' && element.scrollWidth > element.clientWidth + 1;
  if (cut && !clips) faults.push(fault('cut off', `text leaves its box: ${brief(element)}`));
  if (cut && clips && element.closest('[title]') === null)
    faults.push(fault('cut off', `text is cut and has no title: ${brief(element)}`));
  return faults;
}

/** Names must stay inside the picture, and mustn't cover each other or the discs. */
function pictureFaults(svg: Element): Fault[] {
  const frame = svg.getBoundingClientRect();
  const labels = [...svg.querySelectorAll('text')].map((label) => ({
    label,
    box: label.getBoundingClientRect(),
    upright: label.matches('.more') || /rotate\(0(\.0)?\)/.test(label.getAttribute('transform') ?? ''),
  }));
  const discs = [...svg.querySelectorAll('.ring')].map((disc) => disc.getBoundingClientRect());
  return labels.flatMap(({ label, box, upright }, i) => {
    const faults: Fault[] = [];
    const outside =
      box.left < frame.left - 1 ||
      box.right > frame.right + 1 ||
      box.top < frame.top - 1 ||
      box.bottom > frame.bottom + 1;
    if (outside) faults.push(fault('cut off', `a name leaves the picture: ${brief(label)}`));
    if (!upright) return faults;
    for (const other of labels.slice(i + 1))
      if (other.upright && other.label.parentNode !== label.parentNode && overlap(box, other.box))
        faults.push(fault('overlap', `names overlap: ${brief(label)}, ${brief(other.label)}`));
    if (discs.some((disc) => overlap(box, disc)))
      faults.push(fault('overlap', `a name lies on a disc: ${brief(label)}`));
    return faults;
  });
}

function overlap(a: DOMRect, b: DOMRect): boolean {
  return (
    a.left + SLACK_PX < b.right &&
    b.left + SLACK_PX < a.right &&
    a.top + SLACK_PX < b.bottom &&
    b.top + SLACK_PX < a.bottom
  );
}

function controlFaults(control: Element): Fault[] {
  const faults: Fault[] = [];
  const target = (control.closest('label') ?? control).getBoundingClientRect();
  const size = `${Math.round(target.width)}×${Math.round(target.height)}`;
  if (Math.min(target.width, target.height) < MIN_TARGET_PX)
    faults.push(fault('too small', `too small to hit (${size}): ${brief(control)}`));
  if (innerWidth < PHONE_PX && control.matches(PRIMARY) && target.height < TOUCH_TARGET_PX)
    faults.push(fault('too small', `too small for a finger (${size}): ${brief(control)}`));
  if (nameOf(control) === '') faults.push(fault('no name', `has no name: ${control.outerHTML.slice(0, 80)}`));
  return faults;
}

function nameOf(control: Element): string {
  const by = control.getAttribute('aria-labelledby');
  const labels = control instanceof HTMLInputElement ? [...(control.labels ?? [])] : [];
  return [
    control.getAttribute('aria-label'),
    by === null ? null : document.getElementById(by)?.textContent,
    ...labels.map((label) => label.textContent),
    control.textContent,
  ]
    .join('')
    .trim();
}

/** An element's own text, as it's drawn. */
interface DrawnText {
  readonly element: Element;
  readonly sizePx: number;
  readonly isUpright: boolean;
  /** The parts of its lines that can be seen. */
  readonly lines: readonly DOMRect[];
  /** The box that hides some of it, if any does. */
  readonly cutBy: Element | null;
}

function textsOn(screen: Screen): DrawnText[] {
  const elements = [...rootOfPage().querySelectorAll('*')].filter(hasOwnText).filter(isSeen);
  return elements.map((element) => {
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
    const scale = matrix ? Math.hypot(matrix.a, matrix.b) : element.currentCSSZoom;
    const sizePx = scale * parseFloat(getComputedStyle(element).fontSize);
    const isUpright = matrix === null || Math.abs(matrix.b) < Number.EPSILON;
    // A line's box is higher than its letters, and those of a tightly set heading reach into each other.
    let lines = linesOf(element).map((line) =>
      isUpright ? new DOMRect(line.x, line.y + (line.height - sizePx) / 2, line.width, sizePx) : line,
    );
    let cutBy: Element | null = null;
    for (const { frame, box, scrolls } of framesAround(element)) {
      if (lines.some((line) => !contains(box, line)) && (screen === 'projector' || !scrolls)) cutBy ??= frame;
      lines = lines.flatMap((line) => intersection(line, box) ?? []);
    }
    return { element, sizePx, isUpright, lines, cutBy };
  });
}

function linesOf(element: Element): DOMRect[] {
  return [...element.childNodes].flatMap((node) => {
    if (node.nodeType !== Node.TEXT_NODE || (node.textContent ?? '').trim() === '') return [];
    const range = document.createRange();
    range.selectNodeContents(node);
    return [...range.getClientRects()];
  });
}

/** The boxes that hide what leaves them, from the element's own to the window. */
function* framesAround(element: Element): Generator<{ frame: Element; box: DOMRect; scrolls: boolean }> {
  for (let frame: Element | null = element; frame && frame !== document.body; frame = frame.parentElement) {
    const { overflow, position } = getComputedStyle(frame);
    if (overflow !== 'visible')
      yield { frame, box: frame.getBoundingClientRect(), scrolls: /auto|scroll/.test(overflow) };
    if (position === 'fixed') break;
  }
  yield { frame: document.body, box: new DOMRect(0, 0, innerWidth, innerHeight), scrolls: true };
}

function contains(outer: DOMRect, inner: DOMRect): boolean {
  const { left, right, top, bottom } = inner;
  return (
    left + SLACK_PX >= outer.left &&
    right - SLACK_PX <= outer.right &&
    top + SLACK_PX >= outer.top &&
    bottom - SLACK_PX <= outer.bottom
  );
}

function intersection(a: DOMRect, b: DOMRect): DOMRect | null {
  const [left, top] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
  const [width, height] = [Math.min(a.right, b.right) - left, Math.min(a.bottom, b.bottom) - top];
  return width > 0 && height > 0 ? new DOMRect(left, top, width, height) : null;
}

/** One fault for each box that hides texts. */
function cutTexts(texts: readonly DrawnText[]): Fault[] {
  return [...new Set(texts.flatMap(({ cutBy }) => cutBy ?? []))].map((frame) =>
    fault('cut off', `partly or wholly out of sight: ${quoted(texts.filter(({ cutBy }) => cutBy === frame))}`),
  );
}

/** A picture shortens the names that it has no room for. */
function shortenedNames(texts: readonly DrawnText[]): Fault[] {
  const names = texts.filter(({ element }) => element.matches('.picture text') && drawnTextOf(element).endsWith('…'));
  return names.length === 0 ? [] : [fault('cut off', `names are shortened: ${quoted(names)}`)];
}

function overlappingTexts(texts: readonly DrawnText[]): Fault[] {
  const upright = texts.filter(({ isUpright }) => isUpright);
  return upright.flatMap((one, i) =>
    upright
      .slice(i + 1)
      .filter((other) => one.lines.some((line) => other.lines.some((otherLine) => overlap(line, otherLine))))
      .filter((other) => barOf(one.element) === barOf(other.element))
      .map((other) => fault('overlap', `texts overlap: ${brief(one.element)}, ${brief(other.element)}`)),
  );
}

/** One fault for all texts that have a bar, a disc or the like drawn over them. */
function coveredTexts(texts: readonly DrawnText[], screen: Screen): Fault[] {
  const isCovered = ({ element, lines }: DrawnText) =>
    lines.flatMap(pointsOn).some(([x, y]) => {
      const stack = document.elementsFromPoint(x, y);
      const above = stack.slice(0, Math.max(0, stack.indexOf(element))).filter((each) => !element.contains(each));
      return above.some((each) => isOpaque(each) && (screen === 'projector' || barOf(each) === barOf(element)));
    });
  // The browser only lists elements that a pointer can hit.
  const hittable = new CSSStyleSheet();
  hittable.replaceSync('* { pointer-events: auto !important; }');
  document.adoptedStyleSheets.push(hittable);
  const covered = texts.filter(({ isUpright }) => isUpright).filter(isCovered);
  document.adoptedStyleSheets.pop();
  return covered.length === 0 ? [] : [fault('overlap', `something is drawn over: ${quoted(covered)}`)];
}

/** Near both ends of a line and in its middle, at two heights. */
function pointsOn({ left, right, top, bottom }: DOMRect): (readonly [x: number, y: number])[] {
  const across = [left + SLACK_PX, (left + right) / 2, right - SLACK_PX];
  return across.flatMap((x) => [top + SLACK_PX, bottom - SLACK_PX].map((y) => [x, y] as const));
}

function isOpaque(element: Element): boolean {
  const { backgroundColor, fill, fillOpacity, opacity } = getComputedStyle(element);
  const paint = element instanceof SVGGeometryElement ? fill : backgroundColor;
  // A computed colour only names its alpha if that is below 1.
  return isSeen(element) && opacity === '1' && fillOpacity === '1' && !/^none|^rgba|\//.test(paint);
}

/** The bar that stays in place with this element in it, if any. The rest of the page is meant to pass under it. */
function barOf(element: Element | null): Element | null {
  if (element === null) return null;
  return /fixed|sticky/.test(getComputedStyle(element).position) ? element : barOf(element.parentElement);
}

/** One fault for each size. */
function smallTexts(texts: readonly DrawnText[], screen: Screen): Fault[] {
  const { px, ofLines } = MIN_PROJECTED_TEXT;
  const minPx = screen === 'phone' ? MIN_PHONE_TEXT_PX : Math.round((px * innerHeight) / ofLines);
  const sizeOf = ({ sizePx }: DrawnText) => Math.round(sizePx);
  const sizes = [...new Set(texts.map(sizeOf))].filter((size) => size < minPx).sort((a, b) => a - b);
  return sizes.map((size) =>
    fault('too small', `text of ${size} px, below ${minPx}: ${quoted(texts.filter((text) => sizeOf(text) === size))}`),
  );
}

function quoted(texts: readonly DrawnText[]): string {
  const first = texts.slice(0, MAX_QUOTED).map(({ element }) => brief(element));
  return texts.length > MAX_QUOTED ? `${first.join(', ')} and ${texts.length - MAX_QUOTED} more` : first.join(', ');
}
