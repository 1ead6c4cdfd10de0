import { afterAll, expect, test } from 'vitest';
import { LABS } from '#src/labs/contents.ts';
import { startingSettings } from '#src/labs/lab.ts';
import { Attack } from '#src/simulator/search.ts';

/**
 * A variant without a limit that holds `always` only has to end. Some have 14,000 faults, so each class gets as many
 * as it can play with this many messages.
 */
const MAX_MESSAGES = 15_000;

const table: { [lab: string]: { 'safe variants: all': number; 'other variants: tried': number; of: number } } = {};
afterAll(() => console.table(table));

test.for(LABS)('WRITE-8 $name survives every fair single fault', { timeout: 900_000 }, async ({ name, load }) => {
  const { default: lab } = await load();
  const attack = new Attack(lab, lab);
  const row = (table[name] = { 'safe variants: all': 0, 'other variants: tried': 0, of: 0 });
  const broken = attack.calmClasses().flatMap(({ round, nodes, faults, sent }) => {
    const settings = { ...startingSettings(lab), ...lab.variants[round] };
    const isSafe = Object.values(lab.measures).some(({ limits }) => limits?.(settings).always);
    const tried = isSafe ? faults : faults.slice(0, MAX_MESSAGES / sent);
    row[isSafe ? 'safe variants: all' : 'other variants: tried'] += tried.length;
    if (!isSafe) row.of += faults.length;
    return tried.flatMap((fault) =>
      attack
        .brokenBy({ round, nodes, faults: [fault], isUneven: false, seed: 0 })
        .map((says) => `${round}, ${nodes} nodes, ${JSON.stringify(fault)}: ${says}`),
    );
  });
  expect(broken).toEqual([]);
});
