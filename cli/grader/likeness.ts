/** A run of so many tokens in a row is no accident. */
const RUN = 14;

/** A comment may be open until the end. Otherwise, each of thousands of `/*` would be followed that far. */
const TOKEN = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|'[^'\n]*'|"[^"\n]*"|`[^`]*`|[A-Za-z_$][\w$]*|\d[\w.]*|[^\s\w]/g;

/** They say more than names that somebody chose. */
const WORDS = new Set(
  'await break case const continue default do else export for from function if import in let new null of return switch throw true false type undefined while vote append command ask after persist report answer'.split(
    ' ',
  ),
);

/** Each name is the same, so renaming hides nothing. */
export function runsOf(text: string): ReadonlySet<string> {
  const tokens = (text.match(TOKEN) ?? [])
    .filter((token) => !/^\/[/*]/.test(token))
    .map((token) => (/^[A-Za-z_$]/.test(token) && !WORDS.has(token) ? 'n' : /^['"`]/.test(token) ? 's' : token));
  return new Set(tokens.slice(RUN - 1).map((_, i) => tokens.slice(i, i + RUN).join(' ')));
}

/** @returns which share of the first one's runs the second one has, too. @param common what everybody was given */
export function likeness(of: ReadonlySet<string>, to: ReadonlySet<string>, common: ReadonlySet<string>): number {
  const own = [...of].filter((run) => !common.has(run));
  return own.length === 0 ? 0 : own.filter((run) => to.has(run)).length / own.length;
}
