import { withoutExcessMarks } from '../../node/trace/combining-marks.ts';
import { MAX_NAME_LENGTH } from '../../node/wire/signaling-limits.ts';

/** People must be able to tell nodes' names apart, in any alphabet, and no student may be called ‘teacher’. */

/** The name for somebody whose own name isn't allowed. */
const FALLBACK_NAME = 'Student';

/** Characters that are drawn as nothing. Some of them count as letters. */
const INVISIBLE = /\p{Default_Ignorable_Code_Point}/gu;
const CONTROLS = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

/** What most keyboards can type in place of the letters of 'teacher': Cyrillic, Greek, and digits. */
const LOOK_ALIKES = [
  ['t', /[тτ7]/g],
  ['e', /[еε3]/g],
  ['a', /[аα4]/g],
  ['c', /[сς]/g],
  ['h', /[һнη]/g],
  ['r', /г/g],
] as const;

/** Removes what no name may have: control and format characters, half emoji, and marks that pile up on one letter. */
export function cleanName(typed: string): string {
  return withoutExcessMarks(typed.replace(CONTROLS, '')).trim();
}

/** @returns why a node can't have this name among these others, or null */
export function problemWithName(name: string, others: Iterable<string>): 'bad-name' | 'name-taken' | null {
  if (!/[\p{L}\p{N}]/u.test(name.replace(INVISIBLE, '')) || looksLikeTeacher(name)) return 'bad-name';
  if (withoutExcessMarks(name) !== name) return 'bad-name';
  const key = comparisonKeyOf(name);
  for (const other of others) if (comparisonKeyOf(other) === key) return 'name-taken';
  return null;
}

/** The wanted name, with a number if another node has it. */
export function freeName(wanted: string, others: readonly string[]): string {
  const problem = problemWithName(wanted, others);
  if (problem === null) return wanted;
  if (problem === 'bad-name') return freeName(FALLBACK_NAME, others);
  // Shortening a name to fit its number can turn it into ‘teacher’, which isn't allowed.
  return withNumber(wanted, others) ?? withNumber(FALLBACK_NAME, others)!;
}

/**
 * The wanted name with the lowest free number. Each other node takes one number at most, so this only returns undefined
 * if the numbered names aren't allowed at all.
 */
function withNumber(wanted: string, others: readonly string[]): string | undefined {
  const taken = new Set(others.map(comparisonKeyOf));
  const stem = [...wanted.replace(/ \d+$/, '')];
  for (let number = 2; number <= others.length + 2; number++) {
    while (`${stem.join('')} ${number}`.length > MAX_NAME_LENGTH) stem.pop();
    const name = `${stem.join('')} ${number}`;
    if (!taken.has(comparisonKeyOf(name)) && problemWithName(name, []) === null) return name;
  }
  return undefined;
}

/** Equal for names that look alike, whatever their case, their spaces, and the encoding of their accents. */
function comparisonKeyOf(name: string): string {
  return name.normalize('NFKC').replace(INVISIBLE, '').replace(/\s/g, '').toLowerCase();
}

function looksLikeTeacher(name: string): boolean {
  let plain = name.normalize('NFKD').replace(INVISIBLE, '').replace(/\p{M}/gu, '').toLowerCase();
  for (const [letter, lookAlikes] of LOOK_ALIKES) plain = plain.replace(lookAlikes, letter);
  const words = plain.replace(/[^a-z]+/g, ' ').trim();
  return /^((the|your|our|my) )?teacher\b/.test(words) || words.replaceAll(' ', '') === 'teacher';
}
