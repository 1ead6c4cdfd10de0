import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { type RoundConditions, playRound } from '#src/simulator/rounds/lab-round.ts';
import { type RecordedRound, extractRound } from '#src/simulator/rounds/recorded-round.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import { fixedSizesOf, hasFixedSize } from '#src/lesson/lab-kit/group-size.ts';

/** Plays a simulated round, and records it as the teacher's page would record a class. */
export function recordRound(
  lab: TeamLab,
  settings: object,
  seed: number,
  conditions: Partial<RoundConditions> = {},
  reported: (event: TraceEvent) => TraceEvent = (event) => event,
): RecordedRound | null {
  const trace = new TraceIndex();
  let endedAt = 0;
  // One group of each size, if there are any.
  const nodes = hasFixedSize(lab) ? Math.max(4, sumOf(fixedSizesOf(lab, settings))) : 5;
  const { groups } = playRound(lab, settings, seed, {
    nodes,
    reportLossShare: 0,
    isBrief: !lab.uses?.simulator && !lab.simulatedWith?.briefly,
    loss: 0.05,
    ...conditions,
    onEvent: (event) => {
      const told = reported(event);
      trace.add(told);
      endedAt = told.at;
    },
  });
  const secrets = groups.flat().flatMap(({ id, secret }) => (secret ? [[id, secret as Json]] : []));
  const round = {
    number: 2,
    settings,
    groups: groups.map(([{ group }]) => group),
    gone: [],

    secrets: Object.fromEntries(secrets),
  };
  return extractRound(lab, round, trace, endedAt, (id) => `Student ${id}`);
}
