import { type Hidden, shownName, isHidden, PLACEHOLDER, hiddenPhrasesIn, indexesOfPhrases } from '../hidden.ts';
import { type Cast, isQuote } from './words.ts';

/**
 * Puts names into a page's view of a round. A result holds ids, and only its cast has names. So a name that the teacher
 * hides later is hidden everywhere.
 */

/** Within these, each `name` and all `names` are ids, until they're shown. */
const FIELDS_WITH_NAMES = ['endings', 'names', 'recorded'];

const FIELDS_WITH_QUOTES = ['slides', 'liveSlide', 'endings', 'teamSlides', 'classPanels'];

/** Also replaces the students' words that are hidden. */
export function withShownNames<Round extends { readonly cast: Cast }>(hidden: Hidden, round: Round): Round {
  const cast = cachedCopy(round.cast, hidden, () =>
    round.cast.map((member) => ({ ...member, name: shownName(hidden, member.id, member.name) })),
  );
  const fields = Object.entries(round).map(([key, value]) => {
    const shown = FIELDS_WITH_QUOTES.includes(key) ? withShownQuotes(hidden, value) : value;
    return [key, FIELDS_WITH_NAMES.includes(key) && cast.length > 0 ? named(shown, key, cast) : shown];
  });
  return { ...Object.fromEntries(fields), cast };
}

/** Replaces each hidden quotation in a sentence, a picture or a list of slides. */
export function withShownQuotes<Value>(hidden: Hidden, value: Value): Value {
  if (typeof value !== 'object' || value === null || hidden.words.length + hidden.authors.length === 0) return value;
  if (isQuote(value)) {
    if (!isHidden(hidden, value.by, value.text)) return value;
    const hiddenIndexes = indexesOfPhrases(hidden, hiddenPhrasesIn(hidden, value.by, value.text));
    return { ...value, text: PLACEHOLDER, hiddenIndexes };
  }
  return cachedCopy(value, hidden, () => mapValues(value, (each) => withShownQuotes(hidden, each)));
}

const mapValues = <Value extends object>(value: Value, map: (each: unknown, key: string | number) => unknown) =>
  (Array.isArray(value)
    ? value.map(map)
    : Object.fromEntries(Object.entries(value).map(([key, each]) => [key, map(each, key)]))) as Value;

function named(value: unknown, field: string | number, cast: Cast): unknown {
  if (field === 'name') return cast.find(({ id }) => id === value)?.name ?? value;
  if (typeof value !== 'object' || value === null) return value;
  return cachedCopy(value, cast, () =>
    mapValues(value, (each, key) => named(each, field === 'names' ? 'name' : key, cast)),
  );
}

/** Pages ask several times a second, and redraw whatever is a new object, so copies are reused. */
const COPIES = new WeakMap<object, { readonly madeFor: object; readonly copy: unknown }>();

function cachedCopy<Copy>(original: object, madeFor: object, make: () => Copy): Copy {
  if (COPIES.get(original)?.madeFor !== madeFor) COPIES.set(original, { madeFor, copy: make() });
  return COPIES.get(original)!.copy as Copy;
}
