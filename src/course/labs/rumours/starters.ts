import type { Starters } from '../../../lesson/lab-kit/starters.ts';

/** Starting points for students who write gossip themselves. */
export default {
  // In the broadcast tree, the exponent is off by one, so some nodes are never told.
  plantedBug: {
    file: 'gossip.ts',
    original: 'return group[group.indexOf(self) + 2 ** (round - 1)];',
    replacement: 'return group[group.indexOf(self) + 2 ** round];',
  },
  stubBodies: {
    'gossip.ts': {
      whomToTell: `
    // You know the rumour, and 'round' is the number of this round. Whom do you tell? If nobody, return undefined.
    // 1. randomPeer() picks one of the others by chance. You heard the rumour in round heardInRound, and stop
    //    SPREAD_ROUNDS[settings.way] rounds later.
    // 2. If settings.way is 'tree', there's a plan, so that nobody is told twice. All of you have the
    //    same list, group, and group[0] knows the rumour first.
    return undefined;
  `,
      call: `
    // A new round begins. knowsBefore(round) says whether you know the rumour.
    // 3. If you do, tell somebody: host.send(to, 'tell', { rumour, round }).
    //    If you don't, and settings.way is 'compare', ask anybody: host.send(to, 'ask', { round }).
    // 4. Count your calls: add 1 to 'callCount', and set lastCallRound = round.
  `,
    },
  },
} satisfies Starters;
