import type { LabPage } from './page.ts';

/** Case, hyphens, plurals and -ise or -ize make no difference. */
const wordsIn = (text: string): string[] =>
  (text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).map((word) => word.replaceAll('z', 's').replace(/(...)s$/, '$1'));

/** The page's terms in which a word begins like one of the query's. None, unless all of the query's words are found. */
export function matchingTerms({ title, topic, concept, variants, entry }: LabPage, query: string): string[] {
  const terms = [
    ...new Set([
      concept.name,
      ...variants.map((variant) => variant.concept.name),
      ...(entry?.keywords ?? []),
      title,
      topic,
    ]),
  ];
  const has = (term: string, wanted: string) => wordsIn(term).some((word) => word.startsWith(wanted));
  const found = wordsIn(query).map((wanted) => terms.filter((term) => has(term, wanted)));
  return found.every(({ length }) => length > 0) ? [...new Set(found.flat())] : [];
}
