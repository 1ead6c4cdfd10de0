import { expect, test } from 'vitest';
import { fitText } from '#src/room/slides/text-width.ts';

test('a name that is too long for its room ends with an ellipsis, and half of no letter', () => {
  expect(fitText('Heron', 118, 15)).toBe('Heron');
  expect(fitText('Wilhelmina Mammoth-Wwwww', 118, 15)).toMatch(/^Wilhelm.*…$/);
  expect(fitText('𝒜𝒜𝒜𝒜𝒜𝒜𝒜𝒜', 60, 15)).toMatch(/^𝒜+…$/u);
});
