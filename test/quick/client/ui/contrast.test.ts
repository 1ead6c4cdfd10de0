import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const css = readFileSync(new URL('../../../../client/ui/tokens.css', import.meta.url), 'utf8');

/** The colours of a theme, by the names of their tokens. */
function colorsOf(theme: 'light' | 'dark'): Map<string, string> {
  const both = css.matchAll(/--([\w-]+):\s*light-dark\((#[0-9a-f]{6}),\s*(#[0-9a-f]{6})\)/g);
  return new Map([...both].map(([, name, light, dark]) => [name!, theme === 'light' ? light! : dark!]));
}

/** As WCAG 2.2 defines it. */
function luminance(hex: string): number {
  const [r, g, b] = [1, 3, 5].map((at) => {
    const part = parseInt(hex.slice(at, at + 2), 16) / 255;
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * r! + 0.7152 * g! + 0.0722 * b!;
}

function contrast(a: string, b: string): number {
  const [dark, light] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return (light! + 0.05) / (dark! + 0.05);
}

const GROUNDS = ['surface', 'surface-raised', 'surface-sunken'];

test.each(['light', 'dark'] as const)('in the %s theme all is clear on every ground', (theme) => {
  const colors = colorsOf(theme);
  const unclear = (names: readonly string[], grounds: readonly string[], least: number) =>
    grounds.flatMap((ground) => names.filter((name) => contrast(colors.get(name)!, colors.get(ground)!) < least));
  // WCAG 2.2: 1.4.3 for text, 1.4.11 for graphics.
  expect(unclear(['text', 'text-muted', 'accent', 'alarm', 'good'], GROUNDS, 4.5)).toEqual([]);
  const hues = ['blue', 'green', 'pink', 'amber', 'olive'].map((hue) => `hue-${hue}`);
  expect(unclear(['border-strong', ...hues], GROUNDS, 3)).toEqual([]);
});

test('a QR code is dark on light in any theme', () => {
  const value = (name: string): string => new RegExp(`--${name}: (#[0-9a-f]{6});`).exec(css)![1]!;
  expect(contrast(value('qr-light'), value('qr-dark'))).toBeGreaterThanOrEqual(15);
  expect(luminance(value('qr-light'))).toBeGreaterThan(luminance(value('qr-dark')));
});
