import { expect, test } from 'vitest';
import { LABS } from '#src/course/contents.ts';
import { type AnyLab, startingSettings } from '#src/lab-kit/lab.ts';

const WIKIPEDIA = 'https://en.wikipedia.org/wiki/';

/** These aren't on the web for everybody to read, so no link can open them. */
const BOOKS = /Designing Data-Intensive Applications|Release It!/;

test.each(LABS)('the links of $name are named after what they open', async ({ load }) => {
  const lab: AnyLab = (await load()).default;
  for (const variant of [{}, ...Object.values(lab.variants)]) {
    const { read, href, source = '' } = lab.concept!({ ...startingSettings(lab), ...variant });
    expect(read).not.toMatch(BOOKS);
    if (source.includes('Data-Intensive'))
      expect(source).toMatch(/chapter \d+ of the first edition, \d+ of the second/);
    if (!href.startsWith(WIKIPEDIA)) continue;
    const article = decodeURIComponent(href.slice(WIKIPEDIA.length)).replaceAll('_', ' ').replaceAll("'", '’');
    expect(read).toBe(article);
  }
});
