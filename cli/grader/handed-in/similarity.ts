/** Finds copied code among students' files, by w-shingling: it compares the sets of their short token sequences. */

/** Two files rarely share so long a sequence by accident. */
const SHINGLE_TOKENS = 14;

/**
 * Matches a comment, a string, an identifier, a number or a punctuation mark. An unclosed comment matches to the end of
 * the file. Otherwise thousands of `/*` would take quadratic time.
 */
const TOKEN = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|'[^'\n]*'|"[^"\n]*"|`[^`]*`|[A-Za-z_$][\w$]*|\d[\w.]*|[^\s\w]/g;

/** JavaScript's keywords, and names from the interface that a student's Raft must use. Students can't rename these. */
const KEYWORDS = new Set(
  'await break case const continue default do else export for from function if import in let new null of return switch throw true false type undefined while vote append command ask after persist report answer'.split(
    ' ',
  ),
);

/** Splits code into tokens, and leaves out the comments. */
export function tokensOf(text: string): string[] {
  return (text.match(TOKEN) ?? []).filter((token) => !/^\/[/*]/.test(token));
}

/** Every identifier but the keywords becomes 'n' and every string 's', so renaming hides nothing. */
export function shinglesOf(text: string): ReadonlySet<string> {
  const tokens = tokensOf(text).map((token) =>
    /^[A-Za-z_$]/.test(token) && !KEYWORDS.has(token) ? 'n' : /^['"`]/.test(token) ? 's' : token,
  );
  return new Set(tokens.slice(SHINGLE_TOKENS - 1).map((_, i) => tokens.slice(i, i + SHINGLE_TOKENS).join(' ')));
}

/** The share of one file's shingles that the other has, too. Those of the starter code don't count. */
export function similarity(
  shingles: ReadonlySet<string>,
  otherShingles: ReadonlySet<string>,
  starterShingles: ReadonlySet<string>,
): number {
  const writtenShingles = [...shingles].filter((shingle) => !starterShingles.has(shingle));
  return writtenShingles.length === 0
    ? 0
    : writtenShingles.filter((shingle) => otherShingles.has(shingle)).length / writtenShingles.length;
}
