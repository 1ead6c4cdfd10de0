import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { LiveClass, LiveLink } from './live-class.ts';

/** What a node makes of its links in the live class. This is the only part of it in a student's first download. */

/** A slow link takes this much longer: about as long as the way round the whole class. */
export const SLOW_LINK_MS: Milliseconds = 3_000;

/** The nodes that this one may talk to, and how long a message to each is held back. */
export function hopsOf(
  { links, hopMs }: Pick<LiveClass, 'links' | 'hopMs'>,
  self: NodeId,
): ReadonlyMap<NodeId, Milliseconds> {
  const own = links.filter(({ ends, state }) => state !== 'cut' && ends.includes(self));
  return new Map(own.map((link) => [otherEnd(link, self), hopMs + (link.isSlow ? SLOW_LINK_MS : 0)]));
}

export const otherEnd = ({ ends: [a, b] }: LiveLink, self: NodeId): NodeId => (a === self ? b : a);
