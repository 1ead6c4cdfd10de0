import { afterAll, expect, test } from 'vitest';
import { whatIf } from '#src/simulator/what-if/what-if.ts';
import { EXERCISES } from '../../support/student-code/exercises.ts';
import { RANDOM_CLASSES, searchOn, WRONG_PROTOCOLS } from '../../support/student-code/try-it.ts';

/** No class that ‘Try it’ plays shows these. */
const NOT_FOUND = ['a ballot after a restart has the same number', 'it votes for a node that knows less'];

const table: { [kind: string]: { all: number; 'found by chance': number; 'found with aimed faults, too': number } } =
  {};
afterAll(() => console.table(table));

test.for(WRONG_PROTOCOLS)('$lab: trying finds $name', async (wrong) => {
  const row = (table[wrong.kind] ??= { all: 0, 'found by chance': 0, 'found with aimed faults, too': 0 });
  const { written, gamble, aim } = await searchOn(wrong);
  const byChance = gamble(RANDOM_CLASSES)?.builtInFailsToo === false;
  const found = byChance ? null : aim();
  row.all += 1;
  row['found by chance'] += Number(byChance);
  row['found with aimed faults, too'] += Number(byChance || found?.builtInFailsToo === false);
  if (byChance) return;
  if (NOT_FOUND.includes(wrong.name)) return expect(found?.builtInFailsToo).not.toBe(false);
  expect([wrong.kind, found?.builtInFailsToo]).toEqual(['subtle', false]);
  // ‘What if?’ begins with this very class, and shows its first fault.
  const { messages, story } = whatIf(written, found!.round);
  expect(messages).toHaveLength(found!.messageCount);
  const fault = found!.round.changes.find((change) => change.do !== 'deliver');
  expect(story!.arrows.map(({ number }) => number)).toContain(fault?.message ?? story!.arrows[0]!.number);
});

test.for(EXERCISES)(
  '$lab: a solution gets no false alarm in 2,000 classes, nor from aimed faults',
  { timeout: 600_000 },
  async ({ lab, begin, solution }) => {
    const { gamble, aim } = await searchOn({ lab, begin, changes: solution });
    // The page plays 200, and a mean of so few is further from theory.
    expect(gamble(200)).toBeNull();
    expect(gamble(2_000)).toBeNull();
    expect(aim()?.builtInFailsToo ?? true).toBe(true);
  },
);
