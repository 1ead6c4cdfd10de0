import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // The plan is off by one, so some are never told.
  bug: {
    file: 'gossip.ts',
    was: 'return group[group.indexOf(self) + 2 ** (number - 1)];',
    is: 'return group[group.indexOf(self) + 2 ** number];',
  },
  empty: {
    'gossip.ts': {
      whomToTell: `
    // You know the rumour, and it's round 'number'. Whom do you tell? If nobody, return undefined.
    // 1. anybody() picks one of the others by chance. You heard the rumour in round heardIn, and stop
    //    CALLS[settings.way] rounds later.
    // 2. If settings.way is 'tree', there's a plan, so that nobody is told twice. All of you have the
    //    same list, group, and group[0] knows the rumour first.
    return undefined;
  `,
      call: `
    // A new round begins. knowsBy(number) says whether you know the rumour.
    // 3. If you do, tell somebody: host.send(to, 'tell', { rumour, number }).
    //    If you don't, and settings.way is 'compare', ask anybody: host.send(to, 'ask', { number }).
    // 4. Count your calls: add 1 to 'calls', and set calledIn = number.
  `,
    },
  },
} satisfies Starters;
