/** Files are compared by their shingles: all sequences of this many tokens. Sharing one is no accident. */
const SHINGLE_TOKENS = 14;

/** An unclosed comment matches to the end of the file. Otherwise thousands of `/*` would take quadratic time. */
const TOKEN = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|'[^'\n]*'|"[^"\n]*"|`[^`]*`|[A-Za-z_$][\w$]*|\d[\w.]*|[^\s\w]/g;

/** Keywords and the contract's names, which are kept as they are. Students can't rename them. */
const KEYWORDS = new Set(
  'await break case const continue default do else export for from function if import in let new null of return switch throw true false type undefined while vote append command ask after persist report answer'.split(
    ' ',
  ),
);

/** Without comments. */
export function tokensOf(text: string): string[] {
  return (text.match(TOKEN) ?? []).filter((token) => !/^\/[/*]/.test(token));
}

/** All identifiers count as the same token, so renaming hides nothing. */
export function shinglesOf(text: string): ReadonlySet<string> {
  const tokens = tokensOf(text).map((token) =>
    /^[A-Za-z_$]/.test(token) && !KEYWORDS.has(token) ? 'n' : /^['"`]/.test(token) ? 's' : token,
  );
  return new Set(tokens.slice(SHINGLE_TOKENS - 1).map((_, i) => tokens.slice(i, i + SHINGLE_TOKENS).join(' ')));
}

/**
 * The share of one file's shingles that the other has, too.
 *
 * @param common the shingles of the starter code, which don't count
 */
export function similarity(
  shingles: ReadonlySet<string>,
  others: ReadonlySet<string>,
  common: ReadonlySet<string>,
): number {
  const own = [...shingles].filter((shingle) => !common.has(shingle));
  return own.length === 0 ? 0 : own.filter((shingle) => others.has(shingle)).length / own.length;
}
