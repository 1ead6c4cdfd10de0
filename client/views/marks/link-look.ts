import type { Rule } from '#src/node/network/link-rule.ts';
import type { LinkState, Path } from '#src/node/wire/link-messages.ts';

/** `split`: only one end reports it as open. */
export type LinkLook = LinkState | 'relayed' | 'split';

export const LINK_WORDS: { readonly [Look in LinkLook]: string } = {
  open: 'open',
  relayed: 'relayed by the server, and gone with it',
  connecting: 'connecting',
  cut: 'cut',
  closed: 'closed',
  split: 'only one end says it is open',
};

/** If one end is silent, the other's report counts for both. */
export interface LinkEnds {
  readonly a: LinkState;
  readonly b: LinkState;
  readonly path?: Path | null;
}

export function lookOfLink({ a, b, path }: LinkEnds): LinkLook {
  if (a === b) return a === 'open' && path === 'relay' ? 'relayed' : a;
  if (a === 'open' || b === 'open') return 'split';
  if (a === 'cut' || b === 'cut') return 'cut';
  return a === 'connecting' || b === 'connecting' ? 'connecting' : 'closed';
}

/** One direction of a link is drawn by its worst fault. */
export type DirectionLook = 'clear' | 'slow' | 'lossy' | 'garbled' | 'blackhole' | 'cut';

export const DIRECTION_WORDS: { readonly [Look in DirectionLook]: string } = {
  clear: 'as good as it is',
  slow: 'slow',
  lossy: 'lossy',
  garbled: 'doubles, swaps or damages',
  blackhole: 'a black hole: open, but nothing arrives',
  cut: 'cut by the teacher',
};

export function lookOfDirection(rule: Rule): DirectionLook {
  const { cut, blackhole, loss = 0, duplicate = 0, reorder = 0, corrupt = 0, latencyMs = 0 } = rule;
  if (cut === true) return 'cut';
  if (blackhole === true) return 'blackhole';
  if (loss > 0) return 'lossy';
  if (duplicate + reorder + corrupt > 0) return 'garbled';
  return latencyMs > 0 || rule.bytesPerSecond !== undefined ? 'slow' : 'clear';
}
