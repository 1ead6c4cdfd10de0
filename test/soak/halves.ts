import { KillableClass } from '../support/tabs/killable-class.ts';
import { told, type Finding, type Soak, type SoakOptions } from './soak.ts';

export const CLASS = 8;

const HALVES = [
  [0, 1, 2, 3],
  [4, 5, 6, 7],
];

/** What to do to a class; returns what was found. */
type Trials = (room: KillableClass, options: SoakOptions, matesOf: MatesOf) => Promise<Finding[]>;

/** The other places with which this one can communicate. */
type MatesOf = (place: number) => number[];

/** Runs the trials in a whole class. With `split`, it runs them within its halves, and again after healing. */
export function alsoInHalves(trials: Trials): Soak {
  return async (options) => {
    const { split, tell } = options;
    const room = await KillableClass.open(CLASS);
    const matesIn =
      (groups: readonly (readonly number[])[]): MatesOf =>
      (place) =>
        groups.find((group) => group.includes(place))!.filter((other) => other !== place);
    const whole = matesIn([room.places()]);
    try {
      if (split === null) return await trials(room, options, whole);
      await room.split(HALVES, split);
      tell(`in two halves, by a ${split}`);
      const apart = await trials(room, options, matesIn(HALVES));
      const healedMs = await room.heal();
      tell('healed: each holds all others for alive');
      const after = await trials(room, options, whole);
      return [
        ...apart.map((finding) => ({ ...finding, figure: `in halves: ${finding.figure}` })),
        told('healed, all alive for all', healedMs, 'ms'),
        ...after.map((finding) => ({ ...finding, figure: `healed: ${finding.figure}` })),
      ];
    } finally {
      await room.close();
    }
  };
}
