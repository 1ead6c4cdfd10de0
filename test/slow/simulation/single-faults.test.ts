import { afterAll, expect, test } from 'vitest';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { CounterexampleSearch } from '#src/simulator/search/search.ts';
import { isChoice } from '#src/lesson/lab-kit/action.ts';
import type { AimedRun } from '#src/simulator/search/aimed-runs.ts';
import { sample } from '../../support/sample.ts';
import { servicesOf, SIMULATED_LABS } from '../../support/simulated/lab-variants.ts';

/**
 * A variant without a property that holds `always` only has to end. Some have 14,000 faults, so each class gets as many
 * as it can play with this many messages.
 */
const MAX_MESSAGES = 15_000;

/** Enough for all faults, except among ten generals with three traitors, who send 3,609 messages in each run. */
const MAX_MESSAGES_IF_SAFE = 1_500_000;

/** CI plays one of every 25 faults in a row, so that it reaches every part of a round. */
const stretchOf = (index: number) => Math.floor(index / 25);

const table: { [lab: string]: { 'safe variants: all': number; 'other variants: tried': number; of: number } } = {};
afterAll(() => console.table(table));

test.for(sample(SIMULATED_LABS, (lab) => [servicesOf(lab), lab.lane]))(
  'WRITE-8 $name survives every fair single fault, and whatever people choose',
  (lab) => {
    const search = new CounterexampleSearch(lab, lab);
    const problemsOf = (run: AimedRun) =>
      search
        .violationsOfAimedRun(run)
        .map((says) => `${run.variant}, ${run.nodes} nodes, ${JSON.stringify(run.actions)}: ${says}`);
    const row = (table[lab.name] = { 'safe variants: all': 0, 'other variants: tried': 0, of: 0 });
    const broken = search.calmRuns().flatMap(({ variant, nodes, faults, choices, totalMessageCount }) => {
      const settings = { ...defaultSettings(lab), ...lab.variants[variant] };
      const isSafe = lab
        .properties(settings)
        .some(({ kind, breaksOnPurpose }) => kind === 'always' && !breaksOnPurpose);
      const affordable = faults.slice(0, (isSafe ? MAX_MESSAGES_IF_SAFE : MAX_MESSAGES) / totalMessageCount);
      const tried = sample(affordable, (fault, index) => [fault.do, stretchOf(index)]);
      const isComplete = isSafe && tried.length === faults.length;
      row[isComplete ? 'safe variants: all' : 'other variants: tried'] += tried.length;
      if (!isComplete) row.of += faults.length;
      return [...tried, ...choices].flatMap((action) =>
        problemsOf({ variant, nodes, actions: [action], hasUnevenLinks: false, seed: 0 }),
      );
    });
    const withPeople = search.aimed.runs.filter(({ actions }) => actions.some(isChoice));
    broken.push(...sample(withPeople, ({ variant }, index) => [variant, stretchOf(index)]).flatMap(problemsOf));
    expect(broken).toEqual([]);
  },
);
