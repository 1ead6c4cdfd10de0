import { expect, test } from 'vitest';
import { LABS } from '#src/course/contents.ts';
import { ddiaChapter } from '#src/lesson/lab-kit/sources.ts';
import { pageOf } from '#src/course/handbook/page.ts';

const WIKIPEDIA = 'https://en.wikipedia.org/wiki/';

/** These aren't on the web for everybody to read, so no link can open them. */
const BOOKS = /Designing Data-Intensive Applications|Release It!/;

const CHAPTERS = ([5, 8, 9] as const).map(ddiaChapter);

test('a chapter is cited with its number in both editions', () => {
  expect(ddiaChapter(5)).toMatchInlineSnapshot(
    `"Kleppmann, Designing Data-Intensive Applications, chapter 5 of the first edition, 6 of the second"`,
  );
});

test.each(LABS)('the links of $name are named after what they open', async ({ load }) => {
  const page = pageOf(await load());
  for (const { concept } of [page, ...page.variants]) {
    const { linkTitle, href, citation = '' } = concept;
    expect(linkTitle).not.toMatch(BOOKS);
    if (citation.includes('Data-Intensive'))
      expect(CHAPTERS.filter((chapter) => citation.includes(chapter))).not.toEqual([]);
    expect(href).toMatch(/^https:/);
    if (!href?.startsWith(WIKIPEDIA)) continue;
    const article = decodeURIComponent(href.slice(WIKIPEDIA.length)).replaceAll('_', ' ').replaceAll("'", '’');
    expect(linkTitle).toBe(article);
  }
});
