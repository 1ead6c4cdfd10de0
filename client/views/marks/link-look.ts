import type { LinkFaults } from '#src/node/network/link-rule.ts';
import type { LinkState, LinkPath } from '#src/node/wire/link-messages.ts';

/** A link's look is the state in which it's drawn. It's `split` if only one end reports the link as open. */
export type LinkLook = LinkState | 'relayed' | 'split';

export const LINK_WORDS: { readonly [Look in LinkLook]: string } = {
  open: 'open',
  relayed: 'relayed by the server, and gone with it',
  connecting: 'connecting',
  cut: 'cut',
  closed: 'closed',
  split: 'only one end says it is open',
};

/** The state that each end of a link reports. If one end reports nothing, the other's report counts for both. */
export interface LinkEnds {
  readonly a: LinkState;
  readonly b: LinkState;
  /** Whether the link is direct, or relayed by the server. */
  readonly path?: LinkPath | null;
}

export function lookOfLink({ a, b, path }: LinkEnds): LinkLook {
  if (a === b) return a === 'open' && path === 'relay' ? 'relayed' : a;
  if (a === 'open' || b === 'open') return 'split';
  if (a === 'cut' || b === 'cut') return 'cut';
  return a === 'connecting' || b === 'connecting' ? 'connecting' : 'closed';
}

/** One direction of a link is drawn by its worst injected fault. It's `clear` if it has none. */
export type DirectionLook = 'clear' | 'slow' | 'lossy' | 'garbled' | 'blackhole' | 'cut';

export const DIRECTION_WORDS: { readonly [Look in DirectionLook]: string } = {
  clear: 'as good as it is',
  slow: 'slow',
  lossy: 'lossy',
  garbled: 'doubles, swaps or damages',
  blackhole: 'a black hole: open, but nothing arrives',
  cut: 'cut by the teacher',
};

export function lookOfDirection(rule: LinkFaults): DirectionLook {
  const { cut, blackhole, loss = 0, duplicate = 0, reorder = 0, corrupt = 0, latencyMs = 0 } = rule;
  if (cut === true) return 'cut';
  if (blackhole === true) return 'blackhole';
  if (loss > 0) return 'lossy';
  if (duplicate + reorder + corrupt > 0) return 'garbled';
  return latencyMs > 0 || rule.bytesPerSecond !== undefined ? 'slow' : 'clear';
}
