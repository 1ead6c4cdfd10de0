import { CST, Lexer, Parser, YAMLParseError } from 'yaml';
import { shortened } from '../../node/trace/shortened.ts';
import { MAX_STEPS } from './check.ts';

/**
 * Bounds a file's structure before a document is built from it. Building compares every key of a map with every other,
 * recurses into every level, and describes every mistake, so a short file can keep a page busy for minutes.
 */

/**
 * Tokens are values, punctuation, spaces, line breaks and comments. The longest step needs less than half of its 300.
 */
const MAX_TOKENS = 300 * MAX_STEPS;

/**
 * The most entries in one list or map. It's above `MAX_STEPS`, so that a plan with a few steps too many gets the
 * clearer error of `checkedPlan`.
 */
const MAX_ENTRIES = 2 * MAX_STEPS;

/** A plan has six levels: the document, the plan, its steps, one step, its answers, and one answer. */
const MAX_DEPTH = 12;

/** What is wrong with a file, and where. */
export interface Flaw {
  readonly offset: number;
  readonly message: string;
}

/** Reads the text once, and stops at the first limit that it exceeds. Null if a document may be built from it. */
export function flawInStructure(text: string): Flaw | null {
  const parser = new Parser();
  const excess = (message: string) => ({ offset: parser.offset - 1, message });
  const finished: CST.Token[] = [];
  let tokens = 0;
  for (const lexeme of new Lexer().lex(text)) {
    finished.push(...parser.next(lexeme));
    tokens += 1;
    if (tokens > MAX_TOKENS) return excess('This file has more in it than a plan can have. Shorten it, or split it.');
    if (parser.stack.length > MAX_DEPTH)
      return excess('This is nested more deeply than anything in a plan. Check the indentation and the brackets.');
    if (parser.stack.some((token) => CST.isCollection(token) && token.items.length > MAX_ENTRIES))
      return excess(`This list is too long. A plan has ${MAX_STEPS} steps at most, and each has a few fields.`);
  }
  return flawInValues([...finished, ...parser.end()]);
}

/** One value can have a mistake in every other character, so this stops at the first. */
function flawInValues(tokens: readonly CST.Token[]): Flaw | null {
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

export const flawOf = ({ pos, message }: YAMLParseError): Flaw => ({
  offset: pos[0],
  message: `${shortened(message)}. Check the indentation, and put a text that has a colon in quotation marks.`,
});
