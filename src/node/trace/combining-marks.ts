/**
 * A defence against 'Zalgo' text. Browsers stack Unicode's combining marks without end, so a short text can paint over
 * a whole page, and takes long to lay out.
 */

/** The limit for one letter. Burmese and Tibetan need nearly this many, and the flag of Scotland exactly as many. */
export const MAX_MARKS_SHOWN = 6;

/** All that clings to the letter before it: combining marks, joiners, skin tones, and the Thai and Lao vowel am. */
const MARK = String.raw`[\p{M}\p{Cf}\p{Emoji_Modifier}\u0e33\u0eb3]`;
const TOO_MANY_MARKS = new RegExp(`(${MARK}{${MAX_MARKS_SHOWN}})(${MARK}+)`, 'gu');

/** Removes the marks beyond the limit. `replacement` takes the place of each UTF-16 unit that is removed. */
export function withoutExcessMarks(text: string, replacement = ''): string {
  return text.replace(
    TOO_MANY_MARKS,
    (_, allowed: string, excess: string) => allowed + replacement.repeat(excess.length),
  );
}
