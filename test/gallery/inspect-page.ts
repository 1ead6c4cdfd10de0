/** WCAG 2.2's smallest target, and one that a finger hits. */
const MIN_TARGET_PX = 24;
const TOUCH_TARGET_PX = 44;
const PHONE_PX = 600;

/** Controls that people need all the time on a phone. */
const PRIMARY = 'nav button, .main, [role="switch"], .do a, form button, .row button, p.beside button, .steps button';

/** Faults that a machine can see in the page it runs in, as sentences. */
export function inspectPage(): readonly string[] {
  const root = document.querySelector('dialog[open]') ?? document.body;
  const all = [...root.querySelectorAll('*')].filter(isSeen);
  const faults = [
    ...(document.documentElement.scrollWidth > innerWidth ? ['the page scrolls sideways'] : []),
    ...all.filter(hasOwnText).flatMap(textFaults),
    ...[...root.querySelectorAll('.picture > svg')].filter(isSeen).flatMap(pictureFaults),
    ...all
      .filter((element) =>
        element.matches('button, input:not([aria-hidden]), [role="button"], [role="switch"], nav a, .do a'),
      )
      .flatMap(controlFaults),
  ];
  return [...new Set(faults)];
}

function isSeen(element: Element): boolean {
  return element.checkVisibility({ visibilityProperty: true }) && !element.closest('.unseen');
}

function hasOwnText(element: Element): boolean {
  return (
    element.tagName !== 'title' &&
    [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && (node.textContent ?? '').trim() !== '')
  );
}

function brief(element: Element): string {
  const text = (element.textContent ?? '').trim().replace(/\s+/g, ' ');
  return `<${element.tagName.toLowerCase()}> ${text.slice(0, 40)}`;
}

function textFaults(element: Element): string[] {
  // A wide table scrolls in its own frame.
  if (element.closest('.scroll')) return [];
  const faults: string[] = [];
  const box = element.getBoundingClientRect();
  if (box.left < -1 || box.right > innerWidth + 1) faults.push(`text leaves the page: ${brief(element)}`);
  const style = getComputedStyle(element);
  const clips = style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none';
  const cut =
    element instanceof HTMLElement && style.display !== 'inline' && element.scrollWidth > element.clientWidth + 1;
  if (cut && !clips) faults.push(`text leaves its box: ${brief(element)}`);
  if (cut && clips && element.closest('[title]') === null)
    faults.push(`text is cut and has no title: ${brief(element)}`);
  return faults;
}

/** Names must stay inside the picture, and mustn't cover each other or the discs. */
function pictureFaults(svg: Element): string[] {
  const frame = svg.getBoundingClientRect();
  const labels = [...svg.querySelectorAll('text')].map((label) => ({
    label,
    box: label.getBoundingClientRect(),
    upright: label.matches('.more') || /rotate\(0(\.0)?\)/.test(label.getAttribute('transform') ?? ''),
  }));
  const discs = [...svg.querySelectorAll('.ring')].map((disc) => disc.getBoundingClientRect());
  return labels.flatMap(({ label, box, upright }, i) => {
    const faults: string[] = [];
    const outside =
      box.left < frame.left - 1 ||
      box.right > frame.right + 1 ||
      box.top < frame.top - 1 ||
      box.bottom > frame.bottom + 1;
    if (outside) faults.push(`a name leaves the picture: ${brief(label)}`);
    if (!upright) return faults;
    for (const other of labels.slice(i + 1))
      if (other.upright && other.label.parentNode !== label.parentNode && overlap(box, other.box))
        faults.push(`names overlap: ${brief(label)}, ${brief(other.label)}`);
    if (discs.some((disc) => overlap(box, disc))) faults.push(`a name lies on a disc: ${brief(label)}`);
    return faults;
  });
}

/** Boxes around circles and lines of text have a few empty pixels at their edges. */
function overlap(a: DOMRect, b: DOMRect): boolean {
  const slack = 3;
  return a.left + slack < b.right && b.left + slack < a.right && a.top + slack < b.bottom && b.top + slack < a.bottom;
}

function controlFaults(control: Element): string[] {
  const faults: string[] = [];
  const target = (control.closest('label') ?? control).getBoundingClientRect();
  const size = `${Math.round(target.width)}×${Math.round(target.height)}`;
  if (Math.min(target.width, target.height) < MIN_TARGET_PX)
    faults.push(`too small to hit (${size}): ${brief(control)}`);
  if (innerWidth < PHONE_PX && control.matches(PRIMARY) && target.height < TOUCH_TARGET_PX)
    faults.push(`too small for a finger (${size}): ${brief(control)}`);
  if (nameOf(control) === '') faults.push(`has no name: ${control.outerHTML.slice(0, 80)}`);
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
