import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import type { PlayerGroups } from '../../lesson/lab-kit/players.ts';
import { playRound } from '../rounds/lab-round.ts';
import type { Imagine } from '../../lesson/lab-kit/facts.ts';

/** Plays the worlds of a lab's dashed panels: the same students and the same protocol, with one thing changed. */
export const imagineIn =
  (lab: TeamLab): Imagine<AnyLabTypes> =>
  ({ group, settings, secrets, steps, actions = [], seed = 0 }) => {
    // Such a round is hundreds of simulations, which would freeze the page.
    if (lab.uses?.simulator) return null;
    const changedLab = {
      ...lab,
      ...(secrets && { group: { ...lab.group, secrets: () => secrets } }),
      ...(steps && { steps: () => steps }),
    };
    const conditions = { nodes: group.length, group, actions, reportLossShare: 0, keepsTrace: true };
    const { groups, stuckStep, seenOf } = playRound(changedLab, settings, seed, conditions);
    return stuckStep === null && groups.length > 0 ? seenOf(groups as PlayerGroups<AnyLabTypes>) : null;
  };
