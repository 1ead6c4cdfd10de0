import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { HandbookEntry } from '#src/course/handbook/entry.ts';
import { pageOf } from '#src/course/handbook/page.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { describeHang } from '#src/simulator/rounds/hang.ts';
import { playClass } from '#src/simulator/rounds/lab-statistics.ts';
import { bundleLab } from './bundle.ts';
import type { Verdict } from './folder.ts';
import { placeOf, runScript, type Script, shownPath } from './script.ts';
import { endlessLoopText, watchForEndlessLoops } from './endless-loops.ts';

/**
 * A program that bundles one lab and plays a simulated round of it: `lab-checker.js FOLDER VERDICT_FILE`. It has a
 * process of its own, so that the server keeps none of Vite's memory, and never runs a lecturer's code.
 */

const [folder, verdictFile] = process.argv.slice(2) as [string, string];
const labFile = shownPath(join(folder, 'lab.ts'));

const CLASS_SIZE = 12;
/** In the class with this seed, nobody leaves or reloads. */
const SEED = 3;

const ENTRY_FIELDS: readonly (keyof HandbookEntry)[] = [
  'goals',
  'before',
  'keywords',
  'temptations',
  'precisely',
  'objection',
  'discussion',
  'problem',
  'book',
];

function finish(verdict: Verdict): never {
  writeFileSync(verdictFile, JSON.stringify(verdict));
  process.exit(0);
}

function check(script: Script): Verdict {
  const { name } = script;
  let when = 'while it was imported';
  const at = (error: unknown) => placeOf(error, script) ?? labFile;
  watchForEndlessLoops((error) => finish({ mistake: `${at(error)}: ${endlessLoopText(when)}` }));
  try {
    const { lab: defined, handbook } = runScript(script);
    if (defined?.kind !== 'teams')
      return { mistake: `${labFile}: This file exports no lab. End it with ‘export default defineLab({ … })’.` };
    const missing = handbook === undefined ? [] : ENTRY_FIELDS.filter((field) => !handbook?.[field]);
    if (missing.length > 0)
      return {
        mistake: `${shownPath(join(folder, 'handbook.ts'))}: Its default export must be a HandbookEntry, but lacks ${missing.join(', ')}.`,
      };

    const title = defined.title || name[0]!.toUpperCase() + name.slice(1).replaceAll('-', ' ');
    const lab = { ...defined, name, title };
    when = 'when its question and steps were read';
    const { question } = pageOf(lab);
    when = 'in a simulated round';
    const ending = playClass(lab, defaultSettings(lab), CLASS_SIZE, SEED);
    const checked = { ...script, title, teaser: defined.teaser ?? question };
    if (!('hang' in ending)) return { lab: checked };
    const advice = 'You can teach the lab, but may have to end its round by hand.';
    return { lab: checked, warning: `${labFile}: ${describeHang(ending.hang)}\n${advice}` };
  } catch (error) {
    return { mistake: `${at(error)}: The lab threw an error ${when}: ${String(error)}` };
  }
}

const script = await bundleLab(basename(folder), folder);
finish(typeof script === 'string' ? { mistake: script } : check(script));
