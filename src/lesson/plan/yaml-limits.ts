import { CST, Lexer, Parser, YAMLParseError } from 'yaml';
import { shortened } from '../../node/trace/shortened.ts';
import { MAX_ITEMS } from './check.ts';

/**
 * Bounds the structure of a lesson plan's YAML file before a document is built from it. Building compares every key of
 * a map with every other, recurses into every level, and describes every mistake, so even a short file can keep a page
 * busy for minutes.
 */

/** Tokens are values, punctuation, spaces, line breaks and comments. A plan's longest item takes fewer than 150. */
const MAX_TOKENS = 300 * MAX_ITEMS;

/**
 * The most entries in one list or map. It's above `MAX_ITEMS`, so that a plan with a few items too many gets the
 * clearer error of `checkedPlan`.
 */
const MAX_ENTRIES = 2 * MAX_ITEMS;

/** Twice the six levels of a plan: the document, the plan, its items, one item, its answers, and one answer. */
const MAX_DEPTH = 12;

export interface YamlFlaw {
  readonly offset: number;
  readonly message: string;
}

/** Reads the text once, and stops at the first limit that it exceeds. Null if a document may be built from it. */
export function flawInStructure(text: string): YamlFlaw | null {
  const parser = new Parser();
  const flawHere = (message: string) => ({ offset: parser.offset - 1, message });
  const parsedTokens: CST.Token[] = [];
  let tokenCount = 0;
  for (const lexeme of new Lexer().lex(text)) {
    parsedTokens.push(...parser.next(lexeme));
    tokenCount += 1;
    if (tokenCount > MAX_TOKENS)
      return flawHere('This file has more in it than a plan can have. Shorten it, or split it.');
    if (parser.stack.length > MAX_DEPTH)
      return flawHere('This is nested more deeply than anything in a plan. Check the indentation and the brackets.');
    if (parser.stack.some((token) => CST.isCollection(token) && token.items.length > MAX_ENTRIES))
      return flawHere(`This list is too long. A plan has ${MAX_ITEMS} steps at most, and each has a few fields.`);
  }
  return flawInValues([...parsedTokens, ...parser.end()]);
}

/** One value can have a mistake in every other character, so this stops at the first. */
function flawInValues(tokens: readonly CST.Token[]): YamlFlaw | null {
  try {
    for (const document of tokens.filter((token) => token.type === 'document'))
      CST.visit(document, ({ key, value }) => {
        for (const token of [key, value]) CST.resolveAsScalar(token);
      });
    return null;
  } catch (error) {
    if (error instanceof YAMLParseError) return flawOf(error);
    throw error;
  }
}

export const flawOf = ({ pos, message }: YAMLParseError): YamlFlaw => ({
  offset: pos[0],
  message: `${shortened(message)}. Check the indentation, and put a text that has a colon in quotation marks.`,
});
