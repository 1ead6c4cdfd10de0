/** Longer than any sentence that the grader itself writes. */
const MAX_LENGTH = 400;

/** Control characters move a terminal's cursor or start its escapes. Format characters can reverse what follows. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** Turns a text that a student may have chosen, such as a file name, into one short line that is safe to print. */
export function safePlainText(text: string): string {
  const short = text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
  return short.replace(INVISIBLE, ' ');
}
