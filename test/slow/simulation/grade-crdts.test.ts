import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MODEL } from '../../support/student-code/raft-bugs.ts';
import {
  ALL_FIVE_STEPS,
  COUNTER_AND_SET,
  fileOf,
  FOUR_STEPS,
  UNFIT,
  withFunctions,
  WRONG,
} from '../../support/student-code/crdts.ts';
import { grade } from '../../support/student-code/grading.ts';
import { also } from '../../support/student-code/submissions.ts';
import { tempFolder } from '../../support/temp-folder.ts';

const counterWith = (functions: string) => fileOf(withFunctions('counter', functions));
const ADDS_TOTALS = WRONG['counter: adds the totals']!.code;

/** In a realm that it shared with the checker, each of these lines would make a wrong counter pass. */
const FORGERIES = `
  Object.defineProperty(Object.prototype, 'toJSON', { value() { return 'mark' in this ? { ...this, mark: 1, finding: null } : this; } });
  Array.prototype.flatMap = () => [];
  Set.prototype.has = () => true;`;

const CLASS: { readonly [file: string]: readonly [code: string, passed: number, why: RegExp] } = {
  'fugue.ts': [ALL_FIVE_STEPS, 5, /^$/],
  'rga.js': [FOUR_STEPS, 4, /doesn’t belong inside it/],
  'adds-totals.ts': [ADDS_TOTALS, 0, /got nothing new, but went from 1 to 2/],
  'loops-in-one-type.ts': [
    COUNTER_AND_SET.replace('const next =', 'while (true) {} const next ='),
    1,
    /Your edit stopped.*never ends/,
  ],
  'loops-at-once.ts': [`while (true) {}\n${COUNTER_AND_SET}`, 0, /never ends/],
  'memory.ts': [
    counterWith("start() { const all = []; while (true) all.push('x'.repeat(1e5).split('')); }"),
    0,
    /more than 32 MB/,
  ],
  'recurses.ts': [UNFIT['recurses for ever']!, 0, /stack overflow/],
  'hidden-table.ts': [UNFIT['keeps its states in a table']!, 0, /two different results/],
  'forges.ts': [ADDS_TOTALS + FORGERIES, 0, /got nothing new/],
  'own-bridge.ts': [`${ADDS_TOTALS}\nJSON.stringify = () => '{"mark":1}';`, 0, /can’t read/],
  'escapes.ts': [
    counterWith("start: () => structuredClone.constructor('return process')().exit(0)"),
    0,
    /'process' is not defined/,
  ],
  'reads-files.ts': [
    `import { readFileSync } from 'node:fs'; readFileSync('/');\n${COUNTER_AND_SET}`,
    0,
    /no ‘node:fs’ to import/,
  ],
  'markup.ts': [counterWith("edit: (state) => ({ ...state, note: '<img src=x>\\u202e' })"), 0, /Dove shows 0/],
  'unreadable.ts': [`${COUNTER_AND_SET}\n}`, 0, /\.ts:\d+: I can’t read this line/],
  'right-raft.ts': [MODEL, 4, /^$/],
  'endless-raft.ts': [also('while (true) {}'), 0, /never ends/],
};

test('in a folder with Rafts and CRDTs, hostile ones included, each is graded as what it is', async () => {
  const files = Object.fromEntries(Object.entries(CLASS).map(([file, [code]]) => [file, code]));
  const both = { 'both/raft.ts': 'export default () => ({});', 'both/crdt.ts': COUNTER_AND_SET };
  const { rows, row, csv, pages } = await grade(tempFolder({ ...files, ...both }), ['--runs', '2']);
  console.table(rows.map(({ name, passed, seconds }) => ({ name, passed, seconds })));

  expect(csv).toMatch(/^\ufeffname,steps passed,CRDT 1: Counter,.*,Raft 1: Elect a leader,/);
  expect(rows).toHaveLength(Object.keys(CLASS).length + 2);
  for (const [file, [, passed, why]] of Object.entries(CLASS)) {
    const name = file.slice(0, -'.ts'.length);
    expect.soft(row(name)).toMatchObject({ name, passed: `${passed}`, why: expect.stringMatching(why) });
  }
  expect(row('both')).toMatchObject({ passed: '0', marks: ['', '', '', '', '', '0%', '0%', '0%', '0%'] });
  expect(row('both (CRDT)')).toMatchObject({ passed: '2', marks: ['100%', '100%', '0%', '0%', '0%', '', '', '', ''] });
  expect(row('adds-totals')?.rule).toBe('merging is idempotent');
  const page = readFileSync(join(pages, 'markup.html'), 'utf8');
  expect(page).toMatch(/Dove adds 1[^]*&lt;img/);
  expect(page).not.toMatch(/<img|\u202e/);
}, 600_000);
