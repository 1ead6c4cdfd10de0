/**
 * SVG text has no ellipsis, so names are cut here. Widths are those of Atkinson Hyperlegible Next at weight 600, in em,
 * rounded up.
 */
export function fitText(text: string, widthPx: number, fontPx: number): string {
  const roomEms = widthPx / fontPx;
  if (textWidthPx(text, 1) <= roomEms) return text;
  let prefix = '';
  let usedEms = letterEms('…');
  for (const letter of text) {
    usedEms += letterEms(letter);
    if (usedEms > roomEms) break;
    prefix += letter;
  }
  return `${prefix.trimEnd()}…`;
}

/** An upper bound of the text's width. */
export function textWidthPx(text: string, fontPx: number): number {
  let ems = 0;
  for (const letter of text) ems += letterEms(letter);
  return ems * fontPx;
}

/** Layouts measure thousands of letters a second, and nearly all are ASCII. */
const ASCII_EMS = Array.from({ length: 128 }, (_, code) => estimateEms(String.fromCharCode(code)));

const letterEms = (letter: string): number => ASCII_EMS[letter.charCodeAt(0)] ?? estimateEms(letter);

function estimateEms(letter: string): number {
  if (/[ijl.,:;|'!\s]/.test(letter)) return 0.33;
  if (/[frt‘’]/.test(letter)) return 0.43;
  if (/[mwMW@%…]/.test(letter)) return 0.95;
  if (/[A-Z]/.test(letter)) return 0.7;
  // Beyond Latin, Greek and Cyrillic, letters are as wide as they are high, some wider.
  return letter.codePointAt(0)! > 0x1100 ? 1.15 : 0.6;
}
