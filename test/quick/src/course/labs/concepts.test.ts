import { expect, test } from 'vitest';
import { LABS } from '#src/course/contents.ts';
import { pageOf } from '#src/course/handbook/page.ts';

const WIKIPEDIA = 'https://en.wikipedia.org/wiki/';

/** These aren't on the web for everybody to read, so no link can open them. */
const BOOKS = /Designing Data-Intensive Applications|Release It!/;

test.each(LABS)('the links of $name are named after what they open', async ({ load }) => {
  const page = pageOf(await load());
  for (const { concept } of [page, ...page.variants]) {
    const { linkTitle, href } = concept;
    expect(linkTitle).not.toMatch(BOOKS);
    expect(href).toMatch(/^https:/);
    if (!href?.startsWith(WIKIPEDIA)) continue;
    const article = decodeURIComponent(href.slice(WIKIPEDIA.length)).replaceAll('_', ' ').replaceAll("'", '’');
    expect(linkTitle).toBe(article);
  }
});
