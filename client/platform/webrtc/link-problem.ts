import type { Link, LostReason } from './link.ts';

/**
 * A sentence that tells students why a link doesn't open. Null if there's nothing to worry about: the link is open, not
 * wanted, or still on its first attempt.
 */
export function linkProblemOf(
  link: Pick<Link, 'open' | 'phase' | 'failures' | 'lastLostReason' | 'hasRelay'>,
  name: string,
): string | null {
  if (link.open || link.phase === 'idle' || link.failures === 0) return null;
  return link.lastLostReason === null ? noAnswerText(name) : textFor(link.lastLostReason, name, link.hasRelay);
}

function textFor(reason: LostReason, name: string, hasRelay: boolean): string {
  switch (reason) {
    case 'timeout':
    case 'unreachable':
      return hasRelay
        ? `${name} answers, but no path leads there, not even through the relay. Try a hotspot or a cable.`
        : `${name} answers, but no path leads there. Try a hotspot or a cable.`;
    case 'no-route':
      return `The server is away, and none of my neighbours reaches ${name}. I keep trying.`;
    case 'closed-there':
      return `${name} went away. I call again as soon as it is back.`;
    case 'garbage':
      return `${name} sends what I cannot read. Both of us should reload the page.`;
    case 'failed':
      return `The browser could not make a connection to ${name}. I try again.`;
    case 'no-answer':
    case 'closed-here':
    case 'replaced':
    case 'unwanted':
    case 'unplugged':
    case 'cut':
      return noAnswerText(name);
  }
}

function noAnswerText(name: string): string {
  return `${name} has not answered yet. It may be asleep, or gone.`;
}
