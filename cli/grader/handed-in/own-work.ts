import type { ProtocolCode } from '#client/sandbox/requests.ts';
import { tokensOf } from './similarity.ts';

/**
 * Recognises a submission that has none of its student's work. It mustn't be played: the lab's own files fill in for
 * those that are missing, and often pass.
 */

const NO_CODE_MESSAGE = 'There is no code in it, so it gets no marks.';
const UNCHANGED_MESSAGE =
  'This is the code that was handed out, with no change but comments and layout, so it gets no marks.';

/** Two texts that only differ in comments, or in what a formatter changes, give the same. */
function essenceOf(text: string): string {
  const tokens = tokensOf(text).filter((token) => token !== ';' && token !== ',');
  return tokens.join(' ').replaceAll('"', "'");
}

/**
 * A sentence if these files have no work in them, or else null.
 *
 * @param starters each version that students can begin with. Other files than theirs don't count, because only a change
 * to one of theirs could import those
 */
export function whyNoOwnWork(code: ProtocolCode, starters: readonly ProtocolCode[]): string | null {
  const files = Object.entries(code)
    .filter(([file]) => starters.some((starter) => Object.hasOwn(starter, file)))
    .map(([file, text]) => ({ file, essence: essenceOf(text) }))
    .filter(({ essence }) => essence !== '');
  if (files.length === 0) return NO_CODE_MESSAGE;
  const isUnchanged = files.every(({ file, essence }) =>
    starters.some((starter) => essenceOf(starter[file] ?? '') === essence),
  );
  return isUnchanged ? UNCHANGED_MESSAGE : null;
}
