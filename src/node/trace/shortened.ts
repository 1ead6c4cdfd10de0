import { withoutExcessMarks } from './combining-marks.ts';

/** Without a limit, a browser would need half a minute to lay out the longest text that a node can send. */
const DEFAULT_MAX_LENGTH = 300;

/** Makes a text that somebody else wrote fit to be shown: not too long, and without tall stacks of combining marks. */
export function shortened(text: string, maxLength = DEFAULT_MAX_LENGTH): string {
  const truncated = text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
  // Nearly all texts are ids and names of protocols, and a search for marks is slow.
  return /[^ -~]/.test(truncated) ? withoutExcessMarks(truncated) : truncated;
}
