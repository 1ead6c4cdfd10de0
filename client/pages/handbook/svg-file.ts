import { PICTURE_FONTS, withFacesInside } from '../../views/slides/self-contained.ts';

const COLOURS = ['fill', 'stroke'];
const OTHER_STYLES = [
  'fill-opacity',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'font-weight',
];

/** A drawn picture as a file for other programs. They lack our style sheets, so its styles become attributes. */
export async function svgFileOf(svg: SVGSVGElement): Promise<Blob> {
  const copy = svg.cloneNode(true) as SVGSVGElement;
  const copies = copy.querySelectorAll('*');
  for (const [i, drawn] of svg.querySelectorAll('*').entries()) {
    const [element, style] = [copies[i]!, getComputedStyle(drawn)];
    for (const name of COLOURS) element.setAttribute(name, asRgb(style.getPropertyValue(name)));
    for (const name of OTHER_STYLES) element.setAttribute(name, style.getPropertyValue(name));
    for (const name of ['class', 'style']) element.removeAttribute(name);
  }
  copy.setAttribute('font-family', PICTURE_FONTS);
  return new Blob([await withFacesInside(new XMLSerializer().serializeToString(copy), svg)], { type: 'image/svg+xml' });
}

/** Browsers give a mixed colour as `color(srgb …)`, which SVG 1.1 doesn't have. */
function asRgb(colour: string): string {
  const shares = /^color\(srgb (.+)\)$/.exec(colour)?.[1]?.split(' ');
  return shares ? `rgb(${shares.map((share) => Math.round(255 * Number(share))).join(', ')})` : colour;
}
