import type { NodeFaults } from '../words/rule-words.ts';

/** The injected faults of a node that get a small icon next to its disc. */
export const FAULT_ICONS = ['clock', 'slow', 'mute', 'deaf', 'links'] as const;
export type FaultIcon = (typeof FAULT_ICONS)[number];

export const FAULT_ICON_WORDS: { readonly [Icon in FaultIcon]: string } = {
  clock: 'its clock is wrong',
  slow: 'it works slowly',
  mute: 'some of what it sends is lost',
  deaf: 'some of what reaches it is lost',
  links: 'faulty links',
};

export function faultIconsOf(faults: NodeFaults): readonly FaultIcon[] {
  const { wallOffsetMs = 0, driftPpm = 0, slowMs = 0 } = faults;
  const { sendOmission = 0, receiveOmission = 0 } = faults;
  const hasFault: { readonly [Icon in FaultIcon]: boolean } = {
    clock: wallOffsetMs !== 0 || driftPpm !== 0,
    slow: slowMs > 0,
    mute: sendOmission > 0,
    deaf: receiveOmission > 0,
    // Only its links can say that: see `mesh/free-play.ts`.
    links: false,
  };
  return FAULT_ICONS.filter((icon) => hasFault[icon]);
}
