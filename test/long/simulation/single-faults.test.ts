import { afterAll, expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { defaultSettings } from '#src/lesson/lab-kit/lab.ts';
import { CounterexampleSearch } from '#src/simulator/search/search.ts';
import { isChoice } from '#src/lesson/lab-kit/action.ts';
import { propertiesOf } from '#src/lesson/lab-kit/property.ts';
import type { AimedRun } from '#src/simulator/search/aimed-runs.ts';
import { sample } from '../../support/matrix.ts';

/**
 * A variant without a property that holds `always` only has to end. Some have 14,000 faults, so each class gets as many
 * as it can play with this many messages.
 */
const MAX_MESSAGES = 15_000;

/** Enough for all faults, except among ten generals with three traitors, who send 3,609 messages in each run. */
const MAX_MESSAGES_IF_SAFE = 1_500_000;

const table: { [lab: string]: { 'safe variants: all': number; 'other variants: tried': number; of: number } } = {};
afterAll(() => console.table(table));

test.for(sample(TEAM_LABS, { name: 'labs with single faults', oneIn: 12 }))(
  'WRITE-8 $name survives every fair single fault, and whatever people choose',
  { timeout: 900_000 },
  async ({ name, load }) => {
    const lab = withSystemModels((await load()).default);
    const search = new CounterexampleSearch(lab, lab);
    const problemsOf = (run: AimedRun) =>
      search
        .violationsOfAimedRun(run)
        .map((says) => `${run.variant}, ${run.nodes} nodes, ${JSON.stringify(run.actions)}: ${says}`);
    const row = (table[name] = { 'safe variants: all': 0, 'other variants: tried': 0, of: 0 });
    const broken = search.calmRuns().flatMap(({ variant, nodes, faults, choices, totalMessageCount }) => {
      const settings = { ...defaultSettings(lab), ...lab.variants[variant] };
      const isSafe = propertiesOf(lab, settings).some(({ kind, isRequired }) => kind === 'always' && isRequired);
      const affordable = faults.slice(0, (isSafe ? MAX_MESSAGES_IF_SAFE : MAX_MESSAGES) / totalMessageCount);
      const tried = sample(affordable, { name: `faults of ${name}`, oneIn: 25 });
      const isComplete = isSafe && tried.length === faults.length;
      row[isComplete ? 'safe variants: all' : 'other variants: tried'] += tried.length;
      if (!isComplete) row.of += faults.length;
      return [...tried, ...choices].flatMap((action) =>
        problemsOf({ variant, nodes, actions: [action], hasUnevenLinks: false, seed: 0 }),
      );
    });
    const withPeople = search.aimed.runs.filter(({ actions }) => actions.some(isChoice));
    broken.push(...sample(withPeople, { name: `people in ${name}`, oneIn: 25 }).flatMap(problemsOf));
    expect(broken).toEqual([]);
  },
);
