import * as v from 'valibot';
import type { LabProtocol, Reported } from '../../../lesson/lab-kit/lab.ts';
import type { WithSimulator } from '../../../lesson/lab-kit/services.ts';
import type { Assumptions, Ending } from '../../../lesson/lab-kit/system-models.ts';

const reports = {
  /** How many runs this node has played, how many of them were safe, and how many finished. */
  runs: v.number(),
  safe: v.number(),
  live: v.number(),
  /** The run that went wrong soonest, when it did, and the latest run that didn't finish. */
  unsafeRun: v.number(),
  unsafeMs: v.number(),
  endlessRun: v.number(),
};

export type LabTypes = {
  settings: Assumptions;
  services: WithSimulator<Assumptions, Ending>;
  reported: Reported<typeof reports>;
  messages: Record<never, never>;
};

/** How many runs there are. They're the same for every class, so there are no surprises. */
export const RUNS = 200;

/** The class shares the runs of the simulator: each of n devices takes every nth one. */
export const trials: LabProtocol<LabTypes> = {
  lane: 'stream',
  recovers: true,

  messages: {},
  reports,
  create: ({ self, group, settings, simulate, report }) => {
    let [runs, safe, live, soonestMs] = [0, 0, 0, Infinity];

    const go = (run: number) => {
      if (run > RUNS) return;
      simulate(settings, run, ({ unsafeAt, doneAt }) => {
        runs += 1;
        if (unsafeAt === null) safe += 1;
        if (doneAt !== null) live += 1;
        report({ runs, safe, live });
        if (doneAt === null) report({ endlessRun: run });
        if (unsafeAt !== null && unsafeAt < soonestMs) {
          soonestMs = unsafeAt;
          report({ unsafeRun: run, unsafeMs: unsafeAt });
        }
        go(run + group.length);
      });
    };

    return { start: () => go(group.indexOf(self) + 1) };
  },
};
