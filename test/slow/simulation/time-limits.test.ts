import { expect, test } from 'vitest';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import type { LabHost, AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { PlayerGroups } from '#src/lesson/lab-kit/players.ts';
import { ownResultsOf, factsOf } from '#src/lesson/lab-kit/telling.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { SIMULATED_LABS } from '../../support/simulated/lab-variants.ts';

const CLASS = { nodes: 7, reportLossShare: 0, isBrief: true };

/** This outlasts the protocols' own timers, but no step takes so long that the simulator calls it stuck. */
const SLOWDOWN = 4;
const MAX_CHOICE_MS = 80_000;

/** For labs in which only a variant has a timer that races against a choice. */
const SETTINGS_THAT_RACE: { readonly [lab: string]: object } = { 'two-generals': { loss: 0, isLate: true } };

type LimitOf = (question: string, usualMs: number) => number;

const labs = SIMULATED_LABS.filter(({ choices }) => choices);

/** The lab for students who leave every choice with a time limit to their nodes. */
function withIdleStudents(lab: TeamLab, limitOf: LimitOf): TeamLab {
  const create = (host: LabHost<AnyLabTypes>) => {
    const choose: typeof host.choose = (question, options, onChoice, limit) =>
      limit
        ? host.after(limitOf(String(question), limit.withinMs), () => onChoice(limit.otherwise()))
        : host.choose(question, options, onChoice);
    return lab.create({ ...host, choose });
  };
  return { ...lab, create };
}

test.for(labs)('$name shows the same if students take much longer, and can choose for them', (lab) => {
  const settings = { ...defaultSettings(lab), ...lab.simulatedWith?.briefly, ...SETTINGS_THAT_RACE[lab.name] };
  const outcomeWith = (limitOf: LimitOf) => {
    const { stuckStep, groups } = playRound(withIdleStudents(lab, limitOf), settings, 1, CLASS);
    expect(stuckStep).toBeNull();
    return factsOf(lab, groups as PlayerGroups<AnyLabTypes>, settings).outcome;
  };
  const extendedQuestions = new Set<string>();

  const slowOutcome = outcomeWith((question, usualMs) => {
    if (lab.choices[question]!.countdown === 'fixed') return usualMs;
    extendedQuestions.add(question);
    return Math.min(SLOWDOWN * usualMs, MAX_CHOICE_MS);
  });

  expect(slowOutcome).toBe(outcomeWith((_question, usualMs) => usualMs));
  // A hurried node only chooses if the lab has a `simulatedChoice`.
  expect([...extendedQuestions].filter((question) => !lab.choices[question]!.simulatedChoice)).toEqual([]);
});

test('no customer in ‘Eight fallacies’ spots a fault without guessing', () => {
  const lab = withIdleStudents(
    labs.find(({ name }) => name === 'eight-fallacies')!,
    (_question, usualMs) => usualMs,
  );
  const [players] = playRound(lab, defaultSettings(lab), 1, { ...CLASS, nodes: 3 }).groups;
  expect([...ownResultsOf(lab, [players!], defaultSettings(lab)).values()]).toEqual([
    [expect.stringMatching(/^With 50 items per request, the list took [\d.]+ seconds\.$/)],
  ]);
});
