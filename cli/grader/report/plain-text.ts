/** Longer than any sentence of ours. */
const MAX_LENGTH = 400;

/** Control characters move a terminal's cursor or start its escapes. Format characters can reverse what follows. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** A text that a student may have chosen, as one short line that is safe to print. */
export function plainText(text: string): string {
  const short = text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
  return short.replace(INVISIBLE, ' ');
}
