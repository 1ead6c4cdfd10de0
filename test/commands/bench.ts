import { readdirSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { Bar, Row, Section } from '../bench/section.ts';
import { runCommand, UsageError } from '#cli/usage.ts';

/** Every `*.bench.ts` is a section, and prints a table. The exit code is 1 if a bar was missed. */

const FOLDER = new URL('../bench/', import.meta.url);
const SUFFIX = '.bench.ts';
const SECTIONS = readdirSync(FOLDER).flatMap((file) => (file.endsWith(SUFFIX) ? file.slice(0, -SUFFIX.length) : []));

const USAGE = `npm run bench -- [SECTION…] [--json FILE]\n\nSections: ${SECTIONS.join(', ')}`;

await runCommand(async () => {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: { json: { type: 'string' }, help: { type: 'boolean' } },
  });
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  const unknown = positionals.find((name) => !SECTIONS.includes(name));
  if (unknown !== undefined) throw new UsageError(`There is no section ${unknown}.\n\n${USAGE}`);

  const results: { [section: string]: Row[] } = {};
  for (const name of positionals.length === 0 ? SECTIONS : positionals) {
    console.log(`\n${name} …`);
    const section = (await import(new URL(name + SUFFIX, FOLDER).href)) as Section;
    results[name] = await section.run(console.log);
    console.log(table(results[name]));
  }
  if (values.json !== undefined) writeFileSync(values.json, `${JSON.stringify(results, null, 2)}\n`);
  return Object.values(results).every((rows) => rows.every(({ met }) => met)) ? 0 : 1;
});

function table(rows: readonly Row[]): string {
  const lines = rows.map(({ figure, value, baseline, empty, unit, ratio, bar, met }) => [
    ...[figure, number(value), number(baseline), empty === null ? '' : number(empty), unit, ratio.toFixed(2)],
    ...(bar === null ? [] : [barText(bar, unit), met ? 'met' : 'MISSED']),
  ]);
  const all = [['figure', 'ours', 'baseline', 'empty page', 'unit', 'ratio', 'bar'], ...lines];
  const width = (i: number) => Math.max(...all.map((line) => line[i]?.length ?? 0));
  return all.map((line) => line.map((cell, i) => cell.padEnd(width(i))).join('  ')).join('\n');
}

function number(value: number): string {
  return value.toLocaleString('en', { maximumSignificantDigits: 4 });
}

function barText(bar: Bar, unit: string): string {
  if ('under' in bar) return `< ${number(bar.under)} ${unit}`;
  if ('within' in bar) return `1 ± ${bar.within}`;
  return 'atLeast' in bar ? `≥ ${bar.atLeast}` : `≤ ${bar.atMost}`;
}
